package dev.longboat.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.longboat.proto.internal.AdviceGrpc;
import dev.longboat.proto.v1.LargeChangesRequest;
import dev.longboat.proto.v1.ListHorizonsRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.TimelineRequest;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The calls that look at many keys at once: what is in a folder, how much has changed, and when.
/// They leave out what the caller may not read. Safe for concurrent use.
///
/// ```java
/// LargeChange last = client.survey().largeChanges(1).getFirst();
/// client.undo(last.revision());
/// ```
public final class SurveyCalls {
    private final CallDriver calls;

    SurveyCalls(CallDriver calls) {
        this.calls = calls;
    }

    /// Returns how much has changed, in equal parts of a time.
    ///
    /// @param keys  which keys to look at; an empty prefix selects the whole store
    /// @param from  the beginning of the time
    /// @param to    its end, which does not belong to it
    /// @param parts into how many parts the time is divided, 1 to 1,000
    public Activity activity(KeyRange keys, Instant from, Instant to, int parts) {
        TimelineRequest.Builder request = TimelineRequest.newBuilder()
                .setFromMs(from.toEpochMilli())
                .setToMs(to.toEpochMilli())
                .setParts(parts);
        switch (keys) {
            case KeyRange.Prefix(Key prefix) -> request.setPrefix(prefix.wire());
            case KeyRange.Between between -> request.setRange(WireEncoder.between(between));
        }
        return calls.run(
                new UnaryCall<>(LongboatGrpc.getTimelineMethod(), Effect.READ, request.build(), SurveyWire::activity));
    }

    /// Returns the newest revisions that changed many keys, newest first.
    ///
    /// @param limit the most changes to return, up to 1,000; 0 means 100
    public List<LargeChange> largeChanges(int limit) {
        return calls.run(new UnaryCall<>(
                LongboatGrpc.getLargeChangesMethod(),
                Effect.READ,
                LargeChangesRequest.newBuilder().setLimit(limit).build(),
                wire -> wire.getChangesList().stream().map(SurveyWire::change).toList()));
    }

    /// Returns one page of what is directly in a folder. [FolderQuery] shows how to read all pages.
    public FolderPage folder(FolderQuery query) {
        return without(List.of()).folder(query);
    }

    /// Returns the prefixes whose history is shorter than that of the store.
    public List<PrefixHorizon> prefixHorizons() {
        return calls.run(new UnaryCall<>(
                LongboatGrpc.getListHorizonsMethod(),
                Effect.READ,
                ListHorizonsRequest.getDefaultInstance(),
                wire -> wire.getHorizonsList().stream().map(PrefixHorizon::of).toList()));
    }

    /// A rule for a prefix that waits for a Compact of etcd. Immutable.
    ///
    /// @param compactedRevision that of the last Compact; 0 if there has been none
    /// @param until when the rule goes on without one
    public record WaitingRule(Key prefix, long compactedRevision, Instant until) {}

    /// Returns the rules for prefixes that wait for a Compact of etcd.
    public List<WaitingRule> waitingRules() {
        return calls.run(new UnaryCall<>(
                AdviceGrpc.getWaitingRulesMethod(), Effect.READ, BytesValue.getDefaultInstance(), SurveyCalls::waits));
    }

    private static List<WaitingRule> waits(BytesValue wire) {
        ByteBuffer bytes = wire.getValue().asReadOnlyByteBuffer();
        List<WaitingRule> rules = new ArrayList<>();
        while (bytes.hasRemaining()) {
            long compactedRevision = bytes.getLong();
            Instant until = Instant.ofEpochMilli(bytes.getLong());
            Key prefix = Key.of(ByteString.copyFrom(bytes, bytes.getInt()).toByteArray());
            rules.add(new WaitingRule(prefix, compactedRevision, until));
        }
        return List.copyOf(rules);
    }

    /// Returns the prefixes because of which a read of some keys at a revision is refused.
    public List<PrefixHorizon> forgottenAt(KeyRange keys, long revision) {
        return prefixHorizons().stream()
                .filter(it -> it.hasForgotten(keys, revision))
                .toList();
    }

    /// Returns calls about the past that leave out some prefixes.
    ///
    /// @param skipped as this server has listed them
    public SkippingCalls without(List<PrefixHorizon> skipped) {
        return new SkippingCalls(calls, skipped);
    }
}
