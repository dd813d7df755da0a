package dev.longboat.engine.internal.compaction;

import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.journal.JournalFiles;
import dev.longboat.manifest.ManifestState.TableEntry;
import dev.longboat.table.Table;
import java.io.Closeable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/// Counts what compactions have done since the store was opened, and knows which files the present
/// one reads. Safe for concurrent use.
public final class CompactionTally {
    private final LongAdder compactions = new LongAdder();
    private final LongAdder bytesRead = new LongAdder();
    private final LongAdder bytesWritten = new LongAdder();
    private final LongAdder rowsForgotten = new LongAdder();

    /// The names of the files that a merge reads now.
    private volatile Set<String> merging = Set.of();

    /// Notes that a merge begins, which reads its inputs, and the values that it moves out of
    /// victims. It is under way until the result is closed.
    Closeable begin(Compaction compaction, Set<Integer> victims) {
        Set<String> files = new HashSet<>();
        for (LiveTable table : compaction.inputs()) {
            files.add(Table.nameOf(table.entry().id()));
            table.bytesPerSegment().keySet().stream()
                    .filter(victims::contains)
                    .map(JournalFiles::nameOf)
                    .forEach(files::add);
        }
        merging = Set.copyOf(files);
        return () -> merging = Set.of();
    }

    /// Whether a merge reads the file with this name now.
    boolean isMerging(String file) {
        return merging.contains(file);
    }

    void compacted(Compaction compaction, List<TableEntry> written) {
        compactions.increment();
        bytesRead.add(compaction.fileBytes());
        bytesWritten.add(written.stream().mapToLong(TableEntry::fileBytes).sum());
        long rowsRead = compaction.inputs().stream()
                .mapToLong(table -> table.entry().rows())
                .sum();
        rowsForgotten.add(
                rowsRead - written.stream().mapToLong(TableEntry::rows).sum());
    }

    public long compactions() {
        return compactions.sum();
    }

    public long bytesRead() {
        return bytesRead.sum();
    }

    public long bytesWritten() {
        return bytesWritten.sum();
    }

    public long rowsForgotten() {
        return rowsForgotten.sum();
    }
}
