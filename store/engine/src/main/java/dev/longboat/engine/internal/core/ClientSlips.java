package dev.longboat.engine.internal.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.Commit;
import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.engine.internal.shared.Slip;
import dev.longboat.engine.internal.wire.ResultCodec;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The [Slip]s of the applied writes that had a [WriteId]. They stay until newer ones need their
/// memory. It also knows which slips it lacks, because a missing one means "not applied" only if
/// all since the id's revision are here. Safe for concurrent use.
///
/// The slips of an entry share two arrays, so that the garbage collector has little to copy. There
/// is no index, because every write would pay for it and only a failed one is looked up.
final class ClientSlips {
    /// The desk of these slips. No real desk has this number.
    private static final long DESK = 0;

    /// About how much heap a bundle takes besides the contents of its arrays.
    private static final int BUNDLE_BYTES = 80;

    private final long bytesMax;

    @GuardedBy("this")
    private final Deque<Bundle> bundles = new ArrayDeque<>();

    /// For a term, the revision after its last entry whose slips never came or were dropped.
    @GuardedBy("this")
    private final Map<Long, Long> missingUpTo = new HashMap<>();

    /// Nothing is known of the entries up to this revision, whatever their term.
    @GuardedBy("this")
    private long startRevision;

    @GuardedBy("this")
    private long appliedTerm;

    @GuardedBy("this")
    private long bytes;

    /// The slips of one entry.
    ///
    /// @param revision that of the store after the entry
    /// @param answers one field of bytes for each of the hashes
    @SuppressWarnings("ArrayRecordComponent") // is never compared
    private record Bundle(long term, long revision, long[] hashes, byte[] answers) {
        long bytes() {
            return BUNDLE_BYTES + (long) Long.BYTES * hashes.length + answers.length;
        }

        Optional<ByteBuffer> find(WriteId id, String author) {
            long hash = hash(id);
            for (int i = 0; i < hashes.length; i++) {
                if (hashes[i] == hash) {
                    Unpacker answer = answer(i);
                    if (answer.u64() == id.client() && answer.text().equals(author)) {
                        return Optional.of(answer.view());
                    }
                }
            }
            return Optional.empty();
        }

        private Unpacker answer(int place) {
            Unpacker all = new Unpacker(ByteBuffer.wrap(answers));
            for (int i = 0; i < place; i++) {
                var _ = all.view();
            }
            return new Unpacker(all.view());
        }
    }

    ClientSlips(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Returns how much of a heap the slips may take.
    static long shareOf(long heapBytes) {
        return Math.clamp(heapBytes / 64, 2L << 20, 64L << 20);
    }

    /// Makes the slip of a write.
    static Slip slip(WriteId id, String author, Commit commit) {
        Packer result = new Packer();
        ResultCodec.pack(commit, result);
        byte[] answer =
                new Packer().put(id.client()).put(author).put(result.finish()).finish();
        return new Slip(DESK, hash(id), ByteBuffer.wrap(answer));
    }

    /// Two ids of one client never have the same hash.
    private static long hash(WriteId id) {
        return id.client() + id.number();
    }

    /// Notes the revision with which the store was opened.
    synchronized void startAt(long revision) {
        startRevision = revision;
    }

    /// Takes the next applied entry.
    ///
    /// @param revision that of the store now
    /// @param slips all of the entry's; empty if they are not known
    synchronized void applied(long term, long revision, Optional<List<Slip>> slips) {
        appliedTerm = term;
        if (slips.isEmpty()) {
            missingUpTo.put(term, revision);
        } else if (!slips.get().isEmpty()) {
            keep(term, revision, slips.get());
        }
    }

    @GuardedBy("this")
    private void keep(long term, long revision, List<Slip> slips) {
        long[] hashes = new long[slips.size()];
        Packer answers = new Packer();
        int count = 0;
        for (Slip slip : slips) {
            if (slip.desk() == DESK) {
                hashes[count++] = slip.itemNumber();
                answers.put(slip.answer());
            }
        }
        if (count > 0) {
            bundles.addLast(new Bundle(term, revision, Arrays.copyOf(hashes, count), answers.finish()));
            bytes += bundles.getLast().bytes();
        }
        while (bytes > bytesMax) {
            Bundle oldest = bundles.removeFirst();
            bytes -= oldest.bytes();
            missingUpTo.merge(oldest.term(), oldest.revision(), Math::max);
        }
    }

    /// Returns what has become of a write of this author.
    ///
    /// @param isFenced whether this node leads in the id's term, and will not apply the write any
    ///     more. Otherwise it may still be applied until an entry of a later term is
    synchronized WriteOutcome find(WriteId id, String author, boolean isFenced) {
        for (Bundle bundle : bundles.reversed()) {
            if (bundle.revision() < id.revision() || bundle.term() < id.term()) {
                break;
            }
            Optional<ByteBuffer> commit = bundle.term() == id.term() ? bundle.find(id, author) : Optional.empty();
            if (commit.isPresent()) {
                return new WriteOutcome(WriteOutcome.Kind.APPLIED, commit.get());
            }
        }
        boolean isTermOver = appliedTerm > id.term();
        return hasAllSince(id) && (isFenced || isTermOver) ? WriteOutcome.NOT_APPLIED : WriteOutcome.UNKNOWN;
    }

    @GuardedBy("this")
    private boolean hasAllSince(WriteId id) {
        return id.revision() >= Math.max(startRevision, missingUpTo.getOrDefault(id.term(), 0L));
    }
}
