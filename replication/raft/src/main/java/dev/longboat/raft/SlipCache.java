package dev.longboat.raft;

import dev.longboat.engine.internal.shared.Slip;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The [Slip]s of the newest entries: the receipts by which forwarded requests are done at most
/// once. They are in memory only, so a node does not know those of the entries that it has found at
/// its start. To know that an entry has none is not the same as not to know. Confined to the
/// store-journal thread.
final class SlipCache {
    private static final int ENTRIES_MAX = 2048;

    /// How much heap all slips may take, and about how much each takes besides its answer.
    private static final int HEAP_BYTES_MAX = 4 << 20;

    private static final int SLIP_BYTES = 112;

    /// If the answers of an entry are longer than this, no node is told of its slips.
    private static final int BYTES_MAX = 2 << 20;

    private final NavigableMap<Long, Bundle> bundles = new TreeMap<>();

    private long heapBytes;

    private record Bundle(EntryId id, List<Slip> slips, long heapBytes) {}

    /// Returns how long the answers of these slips are.
    static long bytes(List<Slip> slips) {
        return slips.stream().mapToLong(slip -> slip.answer().remaining()).sum();
    }

    /// Takes all slips of an entry.
    void keep(EntryId id, List<Slip> slips) {
        long bytes = bytes(slips);
        if (bytes <= BYTES_MAX) {
            Bundle bundle = new Bundle(id, slips, bytes + (long) SLIP_BYTES * slips.size());
            Bundle replaced = bundles.put(id.index(), bundle);
            heapBytes += bundle.heapBytes() - (replaced == null ? 0 : replaced.heapBytes());
        }
        // The entry before the newest may not be applied yet.
        while (bundles.size() > ENTRIES_MAX || (heapBytes > HEAP_BYTES_MAX && bundles.size() > 2)) {
            heapBytes -= bundles.pollFirstEntry().getValue().heapBytes();
        }
    }

    /// Returns all slips of an entry; empty if they are not known.
    Optional<List<Slip>> of(EntryId id) {
        return Optional.ofNullable(bundles.get(id.index()))
                .filter(bundle -> bundle.id().equals(id))
                .map(Bundle::slips);
    }
}
