package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RevertItem;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevertResponse;
import dev.longboat.proto.v1.UndoBatchRequest;
import dev.longboat.proto.v1.UndoRequest;
import dev.longboat.proto.v1.UndoResponse;
import java.util.List;
import java.util.Optional;

/// Builds the calls that bring keys back to what they were. Immutable.
final class RevertCalls {
    private RevertCalls() {}

    static UnaryCall<?, ?, Reverted> revert(Revert revert, List<ByteString> skipped) {
        return new UnaryCall<>(
                LongboatGrpc.getRevertMethod(),
                Effect.WRITE,
                request(revert).addAllSkipPrefixes(skipped).build(),
                RevertCalls::reverted);
    }

    static UnaryCall<?, ?, RevertPreview> foresee(Revert revert, List<ByteString> skipped, int itemsMax) {
        return new UnaryCall<>(
                LongboatGrpc.getRevertMethod(),
                Effect.READ,
                request(revert)
                        .addAllSkipPrefixes(skipped)
                        .setDryRun(true)
                        .setItemsLimit(itemsMax)
                        .build(),
                wire -> new RevertPreview(
                        reverted(wire),
                        wire.getItemsList().stream().map(RevertCalls::item).toList()));
    }

    private static RevertRequest.Builder request(Revert revert) {
        RevertRequest.Builder request = RevertRequest.newBuilder()
                .setRevision(revert.revision())
                .setKeepNewer(revert.keepsNewer())
                .setUnchangedSince(revert.unchangedSince());
        return switch (revert.keys()) {
            case KeyRange.Prefix(Key prefix) -> request.setPrefix(prefix.wire());
            case KeyRange.Between between -> request.setRange(WireEncoder.between(between));
        };
    }

    private static Reverted reverted(RevertResponse wire) {
        return new Reverted(
                wire.getRevision(),
                wire.getCreated(),
                wire.getChanged(),
                wire.getDeleted(),
                wire.getUnchanged(),
                wire.getUnknown(),
                wire.getUnknownKeysList().stream().map(Key::of).toList());
    }

    private static RevertPreview.Item item(RevertItem wire) {
        return new RevertPreview.Item(
                wire.hasNow() ? Optional.of(WireDecoder.pair(wire.getNow())) : Optional.empty(),
                wire.hasAfter() ? Optional.of(WireDecoder.pair(wire.getAfter())) : Optional.empty());
    }

    static UnaryCall<?, ?, Undone> undo(long revision) {
        return new UnaryCall<>(
                LongboatGrpc.getUndoMethod(),
                Effect.WRITE,
                UndoRequest.newBuilder().setRevision(revision).build(),
                RevertCalls::undone);
    }

    static UnaryCall<?, ?, UndoBatch> undoBatch(Undo undo, List<ByteString> skipped) {
        return new UnaryCall<>(
                LongboatGrpc.getUndoBatchMethod(),
                Effect.WRITE,
                undoRequest(undo).addAllSkipPrefixes(skipped).build(),
                wire -> new UndoBatch(
                        undone(wire.getUndone()),
                        Optional.of(Key.of(wire.getNext())).filter(next -> next.size() > 0)));
    }

    static UnaryCall<?, ?, UndoPreview> foreseeUndo(Undo undo, List<ByteString> skipped, int itemsMax) {
        return new UnaryCall<>(
                LongboatGrpc.getUndoBatchMethod(),
                Effect.READ,
                undoRequest(undo)
                        .addAllSkipPrefixes(skipped)
                        .setDryRun(true)
                        .setItemsLimit(itemsMax)
                        .build(),
                wire -> new UndoPreview(
                        undone(wire.getUndone()),
                        wire.getItemsList().stream().map(RevertCalls::item).toList()));
    }

    private static UndoBatchRequest.Builder undoRequest(Undo undo) {
        KeyRange.Between keys = new KeyRange.Between(KeyBounds.from(undo.keys()), KeyBounds.to(undo.keys()));
        UndoBatchRequest.Builder request = UndoBatchRequest.newBuilder().setRange(WireEncoder.between(keys));
        for (Revisions.Span span : undo.revisions().spans()) {
            request.addRevisionsBuilder().setFirst(span.first()).setLast(span.last());
        }
        return request;
    }

    private static Undone undone(UndoResponse wire) {
        return new Undone(
                wire.getRevision(),
                wire.getKeys(),
                wire.getUnchanged(),
                wire.getLeft(),
                wire.getLeftKeysList().stream().map(Key::of).toList());
    }
}
