package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.UndoPreview;
import dev.longboat.api.Undone;
import dev.longboat.api.internal.Batch;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RevertItem;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevertResponse;
import dev.longboat.proto.v1.UndoBatchRequest;
import dev.longboat.proto.v1.UndoResponse;
import java.util.List;

/// Builds the calls that bring keys back to what they were. Immutable.
final class RevertCalls {
    private RevertCalls() {}

    static UnaryCall<?, ?, Batch<Reverted>> revert(Revert revert, Batch.Start start) {
        RevertRequest.Builder request = request(revert).setInBatches(true).setContinues(start.isChecked());
        WireEncoder.note(start.note(), request::setNote);
        return new UnaryCall<>(
                LongboatGrpc.getRevertMethod(),
                Effect.WRITE,
                request.build(),
                wire -> new Batch<>(reverted(wire), wire.getChange(), WireDecoder.optionalKey(wire.getNext())));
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
                .setAll(revert.keys().first().length == 0)
                .setKeepNewer(revert.keepsNewer())
                .setUnchangedSince(revert.unchangedSince())
                .addAllSkipPrefixes(WireEncoder.keys(revert.leftOut()));
        WireEncoder.select(revert.keys(), request::setPrefix, request::setRange);
        return request;
    }

    private static Reverted reverted(RevertResponse wire) {
        return new Reverted(
                wire.getRevision() == 0 ? 0 : wire.getChange(),
                wire.getRevision(),
                wire.getCreated(),
                wire.getChanged(),
                wire.getDeleted(),
                wire.getUnchanged(),
                left(wire.getLeftAlone(), wire.getUnknown(), wire.getUnknownKeysList()));
    }

    /// A node of 1.5.0 tells only the total and some keys.
    private static LeftAlone left(dev.longboat.proto.v1.LeftAlone wire, long total, List<ByteString> keys) {
        if (wire.getNamedCount() == 0) {
            return LeftAlone.unexplained(
                    total, keys.stream().map(WireDecoder::key).toList());
        }
        return new LeftAlone(
                wire.getChanged(),
                wire.getLost(),
                wire.getLeased(),
                wire.getExpired(),
                wire.getNamedList().stream()
                        .map(key -> new LeftKey(
                                WireDecoder.key(key.getKey()),
                                LeftKey.Reason.valueOf(key.getReason().name()),
                                key.getRevision(),
                                key.getAuthor()))
                        .toList());
    }

    private static RevertPreview.Item item(CallDriver calls, RevertItem wire) {
        return new RevertPreview.Item(
                WireDecoder.pair(calls, wire.hasNow(), wire.getNow()),
                WireDecoder.pair(calls, wire.hasAfter(), wire.getAfter()));
    }

    static UnaryCall<?, ?, Batch<Undone>> undo(Undo undo, Batch.Start start) {
        UndoBatchRequest.Builder request = undoRequest(undo).setContinues(start.isChecked());
        WireEncoder.note(start.note(), request::setNote);
        return new UnaryCall<>(
                LongboatGrpc.getUndoBatchMethod(),
                Effect.WRITE,
                request.build(),
                wire -> new Batch<>(
                        undone(wire.getUndone()),
                        wire.getUndone().getChange(),
                        WireDecoder.optionalKey(wire.getNext())));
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
                .setSkipConflicts(undo.skipsConflicts())
                .addAllSkipPrefixes(WireEncoder.keys(undo.leftOut()));
        for (Revisions.Span span : undo.revisions().spans()) {
            request.addRevisionsBuilder().setFirst(span.first()).setLast(span.last());
        }
        return request;
    }

    private static Undone undone(UndoResponse wire) {
        return new Undone(
                wire.getRevision() == 0 ? 0 : wire.getChange(),
                wire.getRevision(),
                wire.getKeys(),
                wire.getUnchanged(),
                left(wire.getLeftAlone(), wire.getLeft(), wire.getLeftKeysList()));
    }
}
