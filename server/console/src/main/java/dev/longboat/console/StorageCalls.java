package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.FileUse;
import dev.longboat.api.StoreStatistics;
import dev.longboat.calls.Measurement;
import dev.longboat.engine.internal.shared.RuleWait;
import java.util.List;
import java.util.Optional;

/// Answers what fills the disk. Safe for concurrent use.
record StorageCalls(Measurement measurement, GuardedStore whole) {
    private static final String JOURNAL = "journal/";

    /// What is on the disk.
    ///
    /// @param measuring true as long as nobody knows what the files hold
    /// @param measuredMs when that was found out
    /// @param used the size of the store's live files
    /// @param free how much the disk still takes; empty if it cannot tell
    /// @param quota the most that the store may take; empty if there is no limit
    private record Storage(
            Optional<Boolean> measuring,
            Optional<Long> measuredMs,
            long used,
            Optional<Long> free,
            Optional<Long> quota,
            long journalBytes,
            long tableBytes,
            List<File> segments,
            List<File> tables,
            Optional<List<Wait>> retentionWaits) {}

    /// A rule for a prefix that waits for a Compact of etcd.
    ///
    /// @param compacted the revision of the last Compact; 0 if there has been none
    private record Wait(@JsonUnwrapped PrefixName name, long compacted, long untilMs) {
        static Wait of(RuleWait it) {
            return new Wait(
                    PrefixName.of(it.rule().prefix().bytes()),
                    it.compactedRevision(),
                    it.until().toEpochMilli());
        }
    }

    /// A file. What is neither live, nor history, nor garbage is overhead.
    ///
    /// @param merging true if a merge was reading it
    private record File(String name, long bytes, long live, long history, long garbage, Optional<Boolean> merging) {
        static File of(FileUse use) {
            return new File(
                    use.name(),
                    use.bytes(),
                    use.liveBytes(),
                    use.historyBytes(),
                    use.garbageBytes(),
                    Json.ifTrue(use.isMerging()));
        }
    }

    Object storage(Question question) {
        StoreStatistics figures = question.store().statistics();
        Optional<Measurement.Measured> measured = measurement.newest();
        List<FileUse> files = measured.map(Measurement.Measured::files).orElse(List.of());
        return new Storage(
                Json.ifTrue(measured.isEmpty()),
                measured.map(Measurement.Measured::millis),
                figures.space().usedBytes(),
                Json.ifKnown(figures.space().freeBytes()),
                Json.ifNotZero(figures.space().quotaBytes()),
                figures.journalBytes(),
                figures.tableBytes(),
                files(files, true),
                files(files, false),
                Json.ifAny(whole.space().ruleWaits().stream().map(Wait::of)));
    }

    private static List<File> files(List<FileUse> files, boolean areSegments) {
        return files.stream()
                .filter(file -> file.name().startsWith(JOURNAL) == areSegments)
                .map(File::of)
                .toList();
    }
}
