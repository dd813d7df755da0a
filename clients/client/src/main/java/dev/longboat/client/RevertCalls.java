package dev.longboat.client;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.UndoPreview;
import dev.longboat.api.Undone;
import dev.longboat.api.internal.UndoBatch;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RevertItem;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevertResponse;
import dev.longboat.proto.v1.UndoBatchRequest;
import dev.longboat.proto.v1.UndoRequest;
import dev.longboat.proto.v1.UndoResponse;

/// Builds the calls that bring keys back to what they were. Immutable.
final class RevertCalls {
    private RevertCalls() {}

    static UnaryCall<?, ?, Reverted> revert(Revert revert) {
        revert.keys().requireNamed();
        return new UnaryCall<>(
                LongboatGrpc.getRevertMethod(), Effect.WRITE, request(revert).build(), RevertCalls::reverted);
    }

    static UnaryCall<?, ?, RevertPreview> foresee(CallDriver calls, Revert revert, int itemsMax) {
        return new UnaryCall<>(
                LongboatGrpc.getRevertMethod(),
                Effect.READ,
                request(revert).setDryRun(true).setItemsLimit(itemsMax).build(),
                wire -> new RevertPreview(
                        reverted(wire),
                        wire.getItemsList().stream()
                                .map(each -> item(calls, each))
                                .toList()));
    }

    private static RevertRequest.Builder request(Revert revert) {
        RevertRequest.Builder request = RevertRequest.newBuilder()
                .setRevision(revert.revision())
                .setAll(revert.keys().equals(KeyRange.all()))
                .setKeepNewer(revert.keepsNewer())
                .setUnchangedSince(revert.unchangedSince())
                .addAllSkipPrefixes(WireEncoder.keys(revert.leftOut()));
        WireEncoder.select(revert.keys(), request::setPrefix, request::setRange);
        return request;
    }

    private static Reverted reverted(RevertResponse wire) {
        return new Reverted(
                wire.getRevision(),
                wire.getCreated(),
                wire.getChanged(),
                wire.getDeleted(),
                wire.getUnchanged(),
                wire.getUnknown(),
                wire.getUnknownKeysList().stream().map(WireDecoder::key).toList());
    }

    private static RevertPreview.Item item(CallDriver calls, RevertItem wire) {
        return new RevertPreview.Item(
                WireDecoder.pair(calls, wire.hasNow(), wire.getNow()),
                WireDecoder.pair(calls, wire.hasAfter(), wire.getAfter()));
    }

    static UnaryCall<?, ?, Undone> undo(long revision) {
        return new UnaryCall<>(
                LongboatGrpc.getUndoMethod(),
                Effect.WRITE,
                UndoRequest.newBuilder().setRevision(revision).build(),
                RevertCalls::undone);
    }

    static UnaryCall<?, ?, UndoBatch> undoBatch(Undo undo) {
        return new UnaryCall<>(
                LongboatGrpc.getUndoBatchMethod(),
                Effect.WRITE,
                undoRequest(undo).build(),
                wire -> new UndoBatch(undone(wire.getUndone()), WireDecoder.optionalKey(wire.getNext())));
    }

    static UnaryCall<?, ?, UndoPreview> foreseeUndo(CallDriver calls, Undo undo, int itemsMax) {
        return new UnaryCall<>(
                LongboatGrpc.getUndoBatchMethod(),
                Effect.READ,
                undoRequest(undo).setDryRun(true).setItemsLimit(itemsMax).build(),
                wire -> new UndoPreview(
                        undone(wire.getUndone()),
                        wire.getItemsList().stream()
                                .map(each -> item(calls, each))
                                .toList()));
    }

    private static UndoBatchRequest.Builder undoRequest(Undo undo) {
        UndoBatchRequest.Builder request = UndoBatchRequest.newBuilder()
                .setRange(WireEncoder.between(undo.keys()))
                .addAllSkipPrefixes(WireEncoder.keys(undo.leftOut()));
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
                wire.getLeftKeysList().stream().map(WireDecoder::key).toList());
    }
}
