package dev.longboat.client;

import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Note;
import dev.longboat.api.PointInTime;
import dev.longboat.api.Sweep;
import dev.longboat.api.internal.SweptBatch;
import dev.longboat.client.internal.SweepQuery;
import dev.longboat.proto.v1.AdminGrpc;
import dev.longboat.proto.v1.AdvanceRevisionRequest;
import dev.longboat.proto.v1.AdvanceRevisionResponse;
import dev.longboat.proto.v1.CompactRequest;
import dev.longboat.proto.v1.EraseRequest;
import dev.longboat.proto.v1.EraseResponse;
import dev.longboat.proto.v1.FindRevisionRequest;
import dev.longboat.proto.v1.HistoryEvent;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SweepRequest;
import dev.longboat.proto.v1.TrimToRequest;
import dev.longboat.proto.v1.TrimToResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Builds the calls that read or remove old versions. Immutable.
final class HistoryCalls {
    private HistoryCalls() {}

    static UnaryCall<?, ?, HistoryPage> history(CallDriver calls, HistoryQuery query) {
        HistoryRequest.Builder request = HistoryRequest.newBuilder()
                .setKey(WireEncoder.key(query.key()))
                .setBeforeRevision(query.beforeRevision())
                .setLimit(query.limit())
                .setKeysOnly(query.keysOnly());
        if (!query.view().isNewest()) {
            request.setView(WireEncoder.view(query.view()));
        }
        return new UnaryCall<>(
                LongboatGrpc.getHistoryMethod(),
                Effect.READ,
                request.build(),
                wire -> new HistoryPage(
                        wire.getEventsList().stream()
                                .map(each -> event(calls, each))
                                .toList(),
                        wire.getMore()));
    }

    static KeyEvent event(CallDriver calls, HistoryEvent wire) {
        KeyVersion version = WireDecoder.version(wire.getVersion());
        return wire.getDeleted()
                ? new KeyEvent.Deleted(
                        version.key(), version.revision(), version.ordinal(), version.stampMs(), version.author())
                : new KeyEvent.Put(WireDecoder.pair(calls, version, wire.getValue(), wire.getValueOmitted()));
    }

    static UnaryCall<?, ?, PointInTime> findRevision(Instant time) {
        long millis = Math.max(0, TimeUnit.MILLISECONDS.convert(Duration.between(Instant.EPOCH, time)));
        return new UnaryCall<>(
                LongboatGrpc.getFindRevisionMethod(),
                Effect.READ,
                FindRevisionRequest.newBuilder().setTimeMs(millis).build(),
                found -> found.getRevisionMax() > 0
                        ? new PointInTime(
                                found.getRevision(), found.getRevisionMax(), Instant.ofEpochMilli(found.getTimeMs()))
                        // A server before 2.0 rounds down to the second.
                        : new PointInTime(
                                found.getRevision(), found.getRevision(), time.truncatedTo(ChronoUnit.SECONDS)));
    }

    static UnaryCall<?, ?, Boolean> erase(Key key, long revision) {
        return new UnaryCall<>(
                LongboatGrpc.getEraseMethod(),
                Effect.WRITE,
                EraseRequest.newBuilder()
                        .setKey(WireEncoder.key(key))
                        .setRevision(revision)
                        .build(),
                EraseResponse::getErased);
    }

    static UnaryCall<?, ?, Long> trimTo(long revision) {
        return new UnaryCall<>(
                LongboatGrpc.getTrimToMethod(),
                Effect.WRITE,
                TrimToRequest.newBuilder().setRevision(revision).build(),
                TrimToResponse::getOldestRevision);
    }

    static UnaryCall<?, ?, Long> advanceRevision(long revision) {
        return new UnaryCall<>(
                AdminGrpc.getAdvanceRevisionMethod(),
                Effect.WRITE,
                AdvanceRevisionRequest.newBuilder().setRevision(revision).build(),
                AdvanceRevisionResponse::getRevision);
    }

    static UnaryCall<?, ?, Long> compact(long revision) {
        return new UnaryCall<>(
                AdminGrpc.getCompactMethod(),
                Effect.WRITE,
                CompactRequest.newBuilder().setRevision(revision).build(),
                unused -> revision);
    }

    static SweptBatch sweepFirst(CallDriver calls, KeyRange range, Sweep sweep, Note note) {
        SweepQuery.Batch batch = calls.run(sweep(new SweepQuery(range, sweep, false), Optional.empty(), note));
        return new SweptBatch(batch.keys(), batch.revision(), batch.next().map(next -> range.startingAt(next.bytes())));
    }

    static UnaryCall<?, ?, SweepQuery.Batch> sweep(SweepQuery query, Optional<Key> from, Note note) {
        SweepRequest.Builder request = SweepRequest.newBuilder()
                .setFrom(WireEncoder.key(from))
                .setDryRun(query.dryRun())
                .setAll(query.keys().first().length == 0);
        WireEncoder.select(query.keys(), request::setPrefix, request::setRange);
        WireEncoder.note(note, request::setNote);
        switch (query.sweep()) {
            case Sweep.Delete unused -> request.setDelete(true);
            case Sweep.Purge unused -> request.setPurge(true);
            case Sweep.Keep(int versions) -> request.setKeepNewest(versions);
            case Sweep.Before(long revision) -> request.setBeforeRevision(revision);
        }
        return new UnaryCall<>(
                LongboatGrpc.getSweepMethod(),
                query.dryRun() ? Effect.READ : Effect.WRITE,
                request.build(),
                wire -> new SweepQuery.Batch(
                        wire.getKeys(), wire.getRevision(), WireDecoder.optionalKey(wire.getNext())));
    }
}
