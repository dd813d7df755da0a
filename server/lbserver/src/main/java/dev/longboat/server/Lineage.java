package dev.longboat.server;

import dev.longboat.backup.ObjectStore;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.Lines;
import dev.longboat.engine.StoreImages;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.UUID;

/// Decides whether a store may add to the backups of a place, and what its line replaces. The store
/// must have passed a barrier since the place was listed. Confined to one thread.
final class Lineage {
    private final BackupOrigin origin;
    private final StoreImages images;
    private final ObjectStore place;
    private final BackupLog log;

    /// The last backup that the store was compared with. The verdict stays, also when the store
    /// trims the past that has led to it.
    private Optional<IndexHeader> compared = Optional.empty();

    private boolean hasCompared;
    private long reportedRival;

    Lineage(BackupOrigin origin, StoreImages images, ObjectStore place, BackupLog log) {
        this.origin = origin;
        this.images = images;
        this.place = place;
        this.log = log;
    }

    /// Returns why this store must not write; empty if it may.
    Optional<String> objection(Lines lines) throws IOException {
        UUID id = origin.store().id();
        if (!lines.headers().isEmpty() && !lines.headers().getLast().store().equals(id)) {
            return Optional.of(place + " holds backups of store "
                    + lines.headers().getLast().store() + ", not of " + id + ": restore them, or name another place");
        }
        Optional<IndexHeader> own = lines.newestOf(origin.series());
        Optional<IndexHeader> continued = own.isPresent() ? own : original(lines);
        if (continued.isPresent() && !has(continued.get())) {
            return Optional.of(
                    refusal(continued.get(), "has changes that this store lacks, which is a copy or was rolled back"));
        }
        long first = own.map(lines::first).orElse(Long.MAX_VALUE);
        return lines.ends().stream()
                .filter(end -> lines.first(end) < first && end.number() > first)
                .findFirst()
                .map(end -> refusal(end, "shows that the original of this store has gone on beside it"));
    }

    private String refusal(IndexHeader other, String fault) {
        return "in " + place + ", " + other.describe() + " " + fault
                + ". Give this store another --backup-to. Or, if that line is not wanted, stop its writer and run: "
                + deletion(other);
    }

    private String deletion(IndexHeader other) {
        return "lbclient backups " + place + " --delete-line " + other.series();
    }

    /// Returns the newest backup of the directory of which this one is a plain copy.
    private Optional<IndexHeader> original(Lines lines) throws IOException {
        String stem = origin.series().replaceFirst("^(server-[0-9a-f]+)-.*", "$1");
        return lines.ends().reversed().stream()
                .filter(end -> end.series().startsWith(stem))
                .findFirst();
    }

    private boolean has(IndexHeader backup) throws IOException {
        if (!compared.equals(Optional.of(backup))) {
            Optional<RunsFile> runs = origin.runs();
            hasCompared = backup.provenance()
                    .map(from -> images.hadReached(backup.revision(), from.commitMillis())
                            && (runs.isEmpty() || runs.get().has(from.run(), backup.revision())))
                    .orElseGet(() -> origin.store().revision() >= backup.revision());
            compared = Optional.of(backup);
        }
        return hasCompared;
    }

    /// Notes a backup that was taken from this store.
    void published(IndexHeader backup) {
        compared = Optional.of(backup);
        hasCompared = true;
    }

    /// Reports a copy that has written since the last backup of this line.
    ///
    /// @return whether there is one. The next backup then shows it that its original lives
    boolean reportRival(Lines lines, IndexHeader own) {
        IndexHeader newest = lines.ends().getLast();
        if (newest.number() > Math.max(own.number(), reportedRival)) {
            reportedRival = newest.number();
            log.failure(
                    Level.ERROR,
                    "a copy of this store has put " + newest.describe() + " into " + place
                            + ", so a restore now needs a choice. Give the copy another --backup-to, and run: "
                            + deletion(newest));
        }
        return newest.number() > own.number();
    }

    /// Returns the number up to which a new line replaces others. It replaces none that went on
    /// after this store was made.
    long follows(Lines lines, long first) throws IOException {
        Optional<IndexHeader> original = original(lines);
        for (IndexHeader end : lines.current()) {
            boolean isReplaced = end.isManual()
                    || (original.isPresent()
                            ? original.get().equals(end)
                            : images.replaces(end.revision(), end.takenMillis()));
            if (!isReplaced) {
                log.failure(
                        Level.ERROR,
                        "in " + place + ", " + end.describe()
                                + " has changes from after this store was restored, so a restore needs a choice."
                                + " If this is a copy, give it another --backup-to. If that line is not wanted, run: "
                                + deletion(end));
                return lines.replacedUpTo();
            }
        }
        return first - 1;
    }
}
