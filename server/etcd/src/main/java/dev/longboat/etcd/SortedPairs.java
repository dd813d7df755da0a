package dev.longboat.etcd;

import dev.longboat.api.KeyValue;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/// Filters, sorts and cuts the keys of a range. It holds no more pairs than the limit, so the first
/// key by any order is found in a range of any size. Confined to one thread.
final class SortedPairs {
    /// The most heap that the pairs may take.
    private static final int BYTES_MAX = 64 << 20;

    /// The steps in which that heap is taken from the budget of the connection.
    private static final int STEP_BYTES = 64 << 10;

    private static final byte[] NOT_READ = {};

    private final RangeQuery query;
    private final PendingResponse response;
    private final TreeSet<Candidate> best;
    private long bytes;
    private long bytesReserved = STEP_BYTES;
    private boolean isCut;

    /// A pair, with its value if the order depends on that. Immutable.
    private record Candidate(KeyValue pair, byte[] value) {
        long heapBytes() {
            return PendingResponse.heapBytes(pair) + (pair.value().isLoaded() ? 0 : value.length);
        }
    }

    SortedPairs(RangeQuery query, PendingResponse response) {
        this.query = query;
        this.response = response;
        this.best = new TreeSet<>(order(query));
    }

    /// Keys that the sort finds equal stay in ascending order.
    private static Comparator<Candidate> order(RangeQuery query) {
        Comparator<Candidate> byKey = Comparator.comparing(it -> it.pair().key());
        Comparator<Candidate> ascending = switch (query.request().getSortTarget()) {
            case KEY, UNRECOGNIZED -> byKey;
            case VERSION -> Comparator.comparingLong(it -> it.pair().version().version());
            case CREATE -> Comparator.comparingLong(it -> it.pair().version().createRevision());
            case MOD -> Comparator.comparingLong(it -> it.pair().version().revision());
            case VALUE -> Comparator.comparing(Candidate::value, Arrays::compareUnsigned);
        };
        return switch (query.order()) {
            case ASCENDING -> ascending.thenComparing(byKey);
            case DESCENDING -> ascending.reversed().thenComparing(byKey);
        };
    }

    /// Considers a pair. May wait for the disk if the order is that of the values.
    void offer(KeyValue pair) {
        if (!query.admits(pair.version())) {
            return;
        }
        byte[] value = NOT_READ;
        if (query.isSortedByValue()) {
            makeRoom(pair.value().size());
            value = pair.value().bytes();
        }
        Candidate candidate = new Candidate(pair, value);
        best.add(candidate);
        bytes += candidate.heapBytes();
        if (best.size() > query.limit()) {
            bytes -= best.removeLast().heapBytes();
            isCut = true;
        }
        makeRoom(0);
    }

    private void makeRoom(long more) {
        if (bytes + more > BYTES_MAX) {
            throw new RefusedException(
                    ErrorReason.ANSWER_TOO_LARGE,
                    "this sort needs more than " + BYTES_MAX + " bytes of memory: give a limit, or sort by key");
        }
        while (bytes + more > bytesReserved) {
            response.hold(STEP_BYTES);
            bytesReserved += STEP_BYTES;
        }
    }

    List<KeyValue> inOrder() {
        return best.stream().map(Candidate::pair).toList();
    }

    /// Whether the limit has left pairs out.
    boolean isCut() {
        return isCut;
    }
}
