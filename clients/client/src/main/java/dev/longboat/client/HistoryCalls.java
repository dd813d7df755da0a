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
import dev.longboat.proto.v1.CompactRequest;
import dev.longboat.proto.v1.EraseRequest;
import dev.longboat.proto.v1.FindRevisionRequest;
import dev.longboat.proto.v1.FindRevisionResponse;
import dev.longboat.proto.v1.HistoryEvent;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.HistoryResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SweepRequest;
import dev.longboat.proto.v1.SweepResponse;
import dev.longboat.proto.v1.TrimToRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Makes the calls that read or remove old versions. Immutable.
final class HistoryCalls {
    private HistoryCalls() {}

    static HistoryPage history(CallDriver calls, HistoryQuery query) {
        HistoryRequest.Builder request = HistoryRequest.newBuilder()
                .setKey(WireEncoder.key(query.key()))
                .setBeforeRevision(query.beforeRevision())
                .setLimit(query.limit())
                .setKeysOnly(query.keysOnly());
        if (!query.view().isNewest()) {
            request.setView(WireEncoder.view(query.view()));
        }
        HistoryResponse wire = calls.read(LongboatGrpc.getHistoryMethod(), request.build());
        return new HistoryPage(WireDecoder.each(wire.getEventsList(), each -> event(calls, each)), wire.getMore());
    }

    static KeyEvent event(CallDriver calls, HistoryEvent wire) {
        KeyVersion version = WireDecoder.version(wire.getVersion());
        return wire.getDeleted()
                ? new KeyEvent.Deleted(
                        version.key(), version.revision(), version.ordinal(), version.stampMs(), version.author())
                : new KeyEvent.Put(WireDecoder.pair(calls, version, wire.getValue(), wire.getValueOmitted()));
    }

    static PointInTime findRevision(CallDriver calls, Instant time) {
        long millis = Math.max(0, TimeUnit.MILLISECONDS.convert(Duration.between(Instant.EPOCH, time)));
        var request = FindRevisionRequest.newBuilder().setTimeMs(millis).build();
        FindRevisionResponse found = calls.read(LongboatGrpc.getFindRevisionMethod(), request);
        return found.getRevisionMax() > 0
                ? new PointInTime(found.getRevision(), found.getRevisionMax(), Instant.ofEpochMilli(found.getTimeMs()))
                // A server before 2.0 rounds down to the second.
                : new PointInTime(found.getRevision(), found.getRevision(), time.truncatedTo(ChronoUnit.SECONDS));
    }

    static boolean erase(CallDriver calls, Key key, long revision) {
        var request = EraseRequest.newBuilder().setKey(WireEncoder.key(key)).setRevision(revision);
        return calls.write(LongboatGrpc.getEraseMethod(), request.build()).getErased();
    }

    static long trimTo(CallDriver calls, long revision) {
        TrimToRequest request = TrimToRequest.newBuilder().setRevision(revision).build();
        return calls.write(LongboatGrpc.getTrimToMethod(), request).getOldestRevision();
    }

    static long advanceRevision(CallDriver calls, long revision) {
        var request = AdvanceRevisionRequest.newBuilder().setRevision(revision).build();
        return calls.write(AdminGrpc.getAdvanceRevisionMethod(), request).getRevision();
    }

    static void compact(CallDriver calls, long revision) {
        var request = CompactRequest.newBuilder().setRevision(revision).build();
        calls.write(AdminGrpc.getCompactMethod(), request);
    }

    static SweptBatch sweepFirst(CallDriver calls, KeyRange range, Sweep sweep, Note note) {
        SweepQuery.Batch batch = sweep(calls, new SweepQuery(range, sweep, false), Optional.empty(), note);
        return new SweptBatch(batch.keys(), batch.revision(), batch.next().map(next -> range.startingAt(next.bytes())));
    }

    static SweepQuery.Batch sweep(CallDriver calls, SweepQuery query, Optional<Key> from, Note note) {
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
        Effect effect = query.dryRun() ? Effect.READ : Effect.WRITE;
        SweepResponse wire = calls.run(LongboatGrpc.getSweepMethod(), effect, request.build());
        return new SweepQuery.Batch(wire.getKeys(), wire.getRevision(), WireDecoder.optionalKey(wire.getNext()));
    }
}
