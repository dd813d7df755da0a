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
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RevertItem;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevertResponse;
import dev.longboat.proto.v1.UndoBatchRequest;
import dev.longboat.proto.v1.UndoBatchResponse;
import dev.longboat.proto.v1.UndoResponse;
import io.grpc.Status.Code;
import java.util.List;

/// Makes the calls that bring keys back to what they were. Immutable.
final class RevertCalls {
    private RevertCalls() {}

    static Batch<Reverted> revert(CallDriver calls, Revert revert, Batch.Start start) {
        RevertRequest.Builder request = request(revert).setInBatches(true).setContinues(start.isChecked());
        WireEncoder.note(start.note(), request::setNote);
        RevertResponse wire = calls.runLong(LongboatGrpc.getRevertMethod(), Effect.WRITE, request.build());
        return new Batch<>(reverted(wire), wire.getChange(), WireDecoder.optionalKey(wire.getNext()));
    }

    static RevertPreview foresee(CallDriver calls, Revert revert, int itemsMax) {
        RevertRequest.Builder request = request(revert).setDryRun(true).setItemsLimit(itemsMax);
        RevertResponse wire = calls.runLong(LongboatGrpc.getRevertMethod(), Effect.READ, request.build());
        return new RevertPreview(reverted(wire), WireDecoder.each(wire.getItemsList(), each -> item(calls, each)));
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
            return LeftAlone.unexplained(total, WireDecoder.each(keys, WireDecoder::key));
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

    static Batch<Undone> undo(CallDriver calls, Undo undo, Batch.Start start) {
        if (!undo.skipsConflicts() && !start.isChecked() && !LogCalls.keepsNotes(calls)) {
            checkWhole(calls, undo);
        }
        UndoBatchRequest.Builder request = undoRequest(undo).setContinues(start.isChecked());
        WireEncoder.note(start.note(), request::setNote);
        UndoBatchResponse wire = calls.runLong(LongboatGrpc.getUndoBatchMethod(), Effect.WRITE, request.build());
        UndoResponse done = wire.getUndone();
        return new Batch<>(undone(done), done.getChange(), WireDecoder.optionalKey(wire.getNext()));
    }

    /// A server of 1.5.0 would skip conflicts, and names no reasons. So a dry run goes first.
    private static void checkWhole(CallDriver calls, Undo undo) {
        UndoBatchRequest request = undoRequest(undo).setDryRun(true).build();
        UndoResponse dry = calls.runLong(LongboatGrpc.getUndoBatchMethod(), Effect.READ, request)
                .getUndone();
        if (dry.getLeft() > 0 && dry.getLeftAlone().getNamedCount() == 0) {
            throw new LongboatException.Conflict(
                    Failures.cause(
                            Code.ABORTED,
                            ErrorReason.CONFLICT,
                            "nothing was changed, because this server of release 1.5.0 would leave " + dry.getLeft()
                                    + " of the keys alone; to undo only the others, add --skip-conflicts, or skippingConflicts() in Java"));
        }
    }

    static UndoPreview foreseeUndo(CallDriver calls, Undo undo, int itemsMax) {
        UndoBatchRequest.Builder request = undoRequest(undo).setDryRun(true).setItemsLimit(itemsMax);
        UndoBatchResponse wire = calls.runLong(LongboatGrpc.getUndoBatchMethod(), Effect.READ, request.build());
        return new UndoPreview(
                undone(wire.getUndone()), WireDecoder.each(wire.getItemsList(), each -> item(calls, each)));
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
