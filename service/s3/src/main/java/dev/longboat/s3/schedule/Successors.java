package dev.longboat.s3.schedule;

import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.Lines;
import dev.longboat.disk.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Watches the lines that restores use in place of a store's own line, or beside it. Only time
/// tells a replacement from a test copy or a failed update: a replacement outlives its original.
/// Confined to one thread.
final class Successors {
    /// A rolling update ends the old instance within this time. Kubernetes calls an update failed
    /// after ten minutes.
    private static final Duration UPDATE_MAX = Duration.ofMinutes(15);

    private final Clock clock;

    /// The last backups that have no write of their own. That verdict outlasts the pruning of its
    /// evidence.
    private final Set<IndexHeader> unwritten = new HashSet<>();

    private List<IndexHeader> ends = List.of();
    private List<String> names = List.of();
    private long seenNanos;
    private boolean areOutlived;

    Successors(Clock clock) {
        this.clock = clock;
    }

    /// @param own the newest backup of the store's line
    void look(Lines lines, IndexHeader own) {
        ends = lines.current().stream()
                .filter(end -> !end.equals(lines.tip(own)))
                .toList();
        List<String> current = ends.stream().map(IndexHeader::series).sorted().toList();
        if (!current.equals(names)) {
            names = current;
            seenNanos = clock.monotonicNanos();
        }
        unwritten.retainAll(ends);
        ends.stream().filter(end -> isUnwritten(lines, own, end)).forEach(unwritten::add);
        areOutlived = !ends.isEmpty()
                && (ends.stream().allMatch(IndexHeader::isStopped)
                        || clock.monotonicNanos() - seenNanos >= UPDATE_MAX.toNanos());
    }

    /// Whether a line was restored from the store's line, and has taken no write since. A copied
    /// directory has no jump, so its revisions may mean other writes than the store's.
    private static boolean isUnwritten(Lines lines, IndexHeader own, IndexHeader end) {
        return lines.follows(end) >= lines.first(own)
                && lines.first(end) > lines.first(own)
                && lines.hasJumpAfterLastWrite(end)
                && lines.of(own.series()).stream()
                        .anyMatch(it -> it.lastWrite() == end.lastWrite() || it.revision() == end.lastWrite());
    }

    /// Whether they have stopped, or the store has run beside them for longer than an update takes.
    boolean areOutlived() {
        return areOutlived;
    }

    /// Whether any of them may have a write that the store lacks.
    boolean haveWrites() {
        return !unwritten.containsAll(ends);
    }
}
