package dev.longboat.mesh;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Value;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.engine.internal.site.SiteStore;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Cuts the updates of an [UpdateSource] into batches. A batch may be allowed to grow until a
/// revision ends. Long values go in parts, so memory does not grow with them. Confined to the
/// thread `mesh`.
final class UpdateBatcher {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.mesh.Outflow");
    private static final byte[] NOTHING = {};

    /// After so many calls of the source that bring nothing, a batch goes out as it is.
    private static final int EMPTY_CALLS_MAX = 64;

    private final SiteStore site;
    private final UpdateSource source;
    private final Outflow outflow;
    private final int overhangBytesMax;
    private final Deque<Held> waiting = new ArrayDeque<>();
    private final Map<String, Watermark> omitted = new TreeMap<>();

    /// The pieces that are left of the first waiting value, once a part of it has gone.
    private Iterator<byte[]> pieces = Collections.emptyIterator();

    private ByteBuffer piece = ByteBuffer.wrap(NOTHING);
    private long offset;

    /// @param overhangBytesMax by how much a batch may grow to end with a revision
    UpdateBatcher(SiteStore site, UpdateSource source, Outflow outflow, int overhangBytesMax) {
        this.site = site;
        this.source = source;
        this.outflow = outflow;
        this.overhangBytesMax = overhangBytesMax;
    }

    /// The source is borrowed, so whoever has made this batcher closes it.
    UpdateSource source() {
        return source;
    }

    /// Returns the next batch.
    ///
    /// @throws RevisionException when what comes next has been forgotten or removed meanwhile
    Message.UpdateBatch take(int bytes) {
        long passedBy = site.passedBy();
        boolean hasHoles = false;
        if (waiting.isEmpty()) {
            omitted.clear();
            refill();
        }
        List<UpdatePart> parts = new ArrayList<>();
        long size = 0;
        while (!waiting.isEmpty() && (size < bytes || (continues(parts) && size < bytes + overhangBytesMax))) {
            // A value in parts would end the batch in the middle of its revision.
            long room = !parts.isEmpty() && continues(parts) ? bytes + overhangBytesMax - size : bytes;
            try {
                parts.add(nextUpdatePart(Math.toIntExact(Math.max(bytes, room))));
                size += parts.getLast().size();
            } catch (CorruptionException e) {
                passBy(e);
                hasHoles = true;
            }
            if (waiting.isEmpty() && !source.isDrained()) {
                refill();
            }
        }
        long through = waiting.isEmpty()
                ? source.through()
                : Math.min(source.through(), waiting.getFirst().revision() - 1);
        return new Message.UpdateBatch(parts, through, new TreeMap<>(omitted), hasHoles || site.passedBy() != passedBy);
    }

    /// Whether the next update has the revision of the last part, and no value is half sent.
    private boolean continues(List<UpdatePart> parts) {
        return offset == 0 && parts.getLast().revision() == waiting.getFirst().revision();
    }

    private void refill() {
        int calls = 0;
        do {
            for (Held held : source.next(omitted)) {
                if (outflow.sends(held.update())) {
                    waiting.add(held);
                }
            }
        } while (waiting.isEmpty() && !source.isDrained() && ++calls < EMPTY_CALLS_MAX);
    }

    private UpdatePart nextUpdatePart(int bytesMax) {
        Held held = waiting.getFirst();
        long length = held.value().map(Value::size).orElse(0L);
        byte[] bytes = offset == 0 && length <= bytesMax
                ? held.value().map(Value::bytes).orElse(NOTHING)
                : nextPart(held.value().orElseThrow(), bytesMax);
        UpdatePart updatePart = new UpdatePart(held.update(), held.revision(), bytes, offset, length);
        offset = updatePart.isLastPart() ? 0 : offset + bytes.length;
        if (updatePart.isLastPart()) {
            waiting.removeFirst();
        }
        return updatePart;
    }

    /// Leaves out the first waiting update, whose value is damaged. It would hold up all others.
    private void passBy(CorruptionException damage) {
        LOGGER.log(
                System.Logger.Level.WARNING,
                "a damaged version of {0} cannot be sent to other sites; write the key again: {1}",
                waiting.removeFirst().update().key(),
                damage.getMessage());
        piece = ByteBuffer.wrap(NOTHING);
        offset = 0;
    }

    private byte[] nextPart(Value value, int bytesMax) {
        if (offset == 0) {
            pieces = value.pieces().iterator();
        }
        while (!piece.hasRemaining()) {
            piece = ByteBuffer.wrap(pieces.next());
        }
        byte[] part = new byte[Math.min(piece.remaining(), bytesMax)];
        piece.get(part);
        return part;
    }

    /// Returns the revision at which the last updates were read; empty while more are to be read.
    OptionalLong end() {
        return source.isDrained() ? OptionalLong.of(source.through()) : OptionalLong.empty();
    }

    /// Whether the last batch has taken all that there was.
    boolean isDrained() {
        return waiting.isEmpty() && source.isDrained();
    }
}
