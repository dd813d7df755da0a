package dev.longboat.client;

import dev.longboat.proto.v1.LargeChangesRequest;
import dev.longboat.proto.v1.ListHorizonsRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.TimelineRequest;
import io.grpc.Status;
import java.time.Instant;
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

    /// Returns the prefixes whose history is shorter than that of the store. A server of a release
    /// before 1.4.0 has none.
    public List<PrefixHorizon> prefixHorizons() {
        try {
            return calls.run(new UnaryCall<>(
                    LongboatGrpc.getListHorizonsMethod(),
                    Effect.READ,
                    ListHorizonsRequest.getDefaultInstance(),
                    wire -> wire.getHorizonsList().stream()
                            .map(PrefixHorizon::of)
                            .toList()));
        } catch (LongboatException.ServerFault e) {
            if (Status.fromThrowable(e).getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            return List.of();
        }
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
