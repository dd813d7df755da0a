package dev.longboat.engine.internal.space;

import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.Journal;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestState;
import java.util.function.LongSupplier;

/// Counts the bytes of a store's live files: sealed segments and tables as the manifest lists them,
/// and the last segment up to what is durable. The count is needed at every step, so the sum over
/// the manifest's list is kept until the list changes. Safe for concurrent use.
public final class LiveBytes implements LongSupplier {
    private final Manifest manifest;
    private final Journal journal;

    private volatile Sum listed = new Sum(ManifestState.EMPTY, 0);

    /// A state of the manifest, with the bytes of its sealed segments and tables.
    private record Sum(ManifestState of, long bytes) {}

    public LiveBytes(Manifest manifest, Journal journal) {
        this.manifest = manifest;
        this.journal = journal;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // A state is immutable: the same one has the same sum.
    public long getAsLong() {
        Position durable = journal.durable();
        ManifestState state = manifest.state();
        Sum sum = listed;
        if (sum.of() != state) {
            sum = new Sum(state, sum(state));
            listed = sum;
        }
        // The manifest seals a segment just before the journal leaves it.
        boolean isOpen =
                !state.segments().isEmpty() && state.segments().getLast().id() == durable.segment();
        return sum.bytes() + (isOpen ? durable.offset() : 0);
    }

    private static long sum(ManifestState state) {
        long bytes = state.tableBytes();
        for (ChainedSegment segment : state.segments()) {
            bytes += segment.isOpen() ? 0 : segment.end();
        }
        return bytes;
    }
}
