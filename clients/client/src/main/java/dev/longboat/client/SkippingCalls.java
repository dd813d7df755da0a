package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.proto.v1.FoldersRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import java.util.List;

/// The calls about the past, without some prefixes that have forgotten it. Their keys are neither
/// changed nor counted, so a transaction may be taken back only in part. To read the other keys,
/// use [KeyRange#without]. Safe for concurrent use.
///
/// ```java
/// var forgotten = client.survey().forgottenAt(keys, revision);
/// client.survey().without(forgotten).revert(Revert.to(keys, revision));
/// ```
public final class SkippingCalls {
    private final CallDriver calls;
    private final List<ByteString> skipped;

    SkippingCalls(CallDriver calls, List<PrefixHorizon> skipped) {
        this.calls = calls;
        this.skipped = skipped.stream().map(it -> it.prefix().wire()).toList();
    }

    /// Like [LongboatClient#revert(Revert)], in one revision too.
    public Reverted revert(Revert revert) {
        return calls.runLong(RevertCalls.revert(revert, skipped));
    }

    /// Like [LongboatClient#foreseeRevert(Revert, int)].
    public RevertPreview foreseeRevert(Revert revert, int itemsMax) {
        return calls.runLong(RevertCalls.foresee(revert, skipped, itemsMax));
    }

    /// Like [LongboatClient#undo(Undo)]. It reads at the revision before the first one.
    public Undone undo(Undo undo) {
        UndoBatch batch = undoBatch(undo);
        Undone sum = batch.undone();
        while (batch.next().isPresent()) {
            batch = undoBatch(undo.from(batch.next().get()));
            sum = sum.plus(batch.undone());
        }
        return sum;
    }

    /// Like [LongboatClient#undoBatch].
    public UndoBatch undoBatch(Undo undo) {
        return calls.runLong(RevertCalls.undoBatch(undo, skipped));
    }

    /// Like [LongboatClient#foreseeUndo].
    public UndoPreview foreseeUndo(Undo undo, int itemsMax) {
        return calls.runLong(RevertCalls.foreseeUndo(undo, skipped, itemsMax));
    }

    /// Like [SurveyCalls#folder]. A prefix is left out only below its horizon.
    public FolderPage folder(FolderQuery query) {
        return calls.run(new UnaryCall<>(
                LongboatGrpc.getFoldersMethod(),
                Effect.READ,
                FoldersRequest.newBuilder()
                        .setPrefix(query.prefix().wire())
                        .setRevision(query.revision())
                        .setFrom(query.from().wire())
                        .setLimit(query.limit())
                        .setDeleted(query.withDeleted())
                        .addAllSkipPrefixes(skipped)
                        .build(),
                SurveyWire::page));
    }
}
