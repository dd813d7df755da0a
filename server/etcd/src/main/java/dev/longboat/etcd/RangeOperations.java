package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.api.internal.Lookup;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Reading;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.SlowCalls;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeResponse;
import dev.longboat.grpc.method.ReplySource;
import io.grpc.Status;
import java.util.Optional;

/// Carries out Range and RangeStream. One key that is in memory is answered on the event loop, and
/// everything else on the reader pool. Safe for concurrent use.
final class RangeOperations {
    private final Headers headers;

    private final CallStatistics statistics;
    private final Responses responses;

    RangeOperations(EtcdContext context, Responses responses) {
        this.headers = context.headers();

        this.statistics = context.resources().statistics();
        this.responses = responses;
    }

    void range(RangeRequest request, Responder responder) {
        if (responder instanceof SlowCalls.Measured measured) {
            measured.course().about(request.getKey());
        }
        RangeQuery query = RangeQuery.of(request);
        GuardedStore store = responder.store();
        Optional<Key> single = query.keys().single();
        (single.isPresent() ? statistics.gets() : statistics.ranges()).increment();
        if (single.isPresent() && !query.isOfThePast()) {
            answer(store.tryGet(single.get(), View.NEWEST, RangeQuery.freshness(request)), query, responder);
        } else {
            Reading.when(
                    store.barrier(query.view(), RangeQuery.freshness(request)), responder, _ -> read(query, responder));
        }
    }

    private void answer(Lookup lookup, RangeQuery query, Responder responder) {
        switch (lookup) {
            case Lookup.Found(KeyValue pair, long _)
            when isScarce(responder.connectionBudget(), pair) -> read(query, responder);
            case Lookup.Found(KeyValue pair, long revision) -> responder.answer(found(pair, revision, query));
            case Lookup.Absent(long revision) -> responder.answer(Reply.of(headers.part(revision)));
            case Lookup.OnDisk _ -> read(query, responder);
            case Lookup.Unconfirmed(var later) -> Reading.when(later, responder, now -> answer(now, query, responder));
        }
    }

    /// Whether a pair would leave its connection little memory, so that it may have to wait.
    private static boolean isScarce(ConnectionBudget budget, KeyValue pair) {
        long bytes = pair.value().size();
        return budget.bytesHeld() + bytes > ConnectionBudget.OWN_BYTES && budget.room() - bytes < budget.roomMax() / 4;
    }

    private Reply found(KeyValue pair, long revision, RangeQuery query) {
        RangeResponse.Builder response =
                RangeResponse.newBuilder().setHeader(headers.at(revision)).setCount(1);
        if (!query.request().getCountOnly() && query.admits(pair.version())) {
            response.addKvs(query.field().message(pair));
        }
        return Reply.of(response);
    }

    private void read(RangeQuery query, Responder responder) {
        responses.read(responder, () -> {
            GuardedStore store = responder.store();
            PendingResponse response = new PendingResponse(responder, responses);
            response.send(() -> {
                GuardedSnapshot snapshot = response.keep(query.snapshot(store));
                Reply.Part header = headers.part(query.isOfThePast() ? store.revision() : snapshot.revision());
                return RangeResult.read(snapshot, query, response).after(header);
            });
        });
    }

    ReplySource stream(RangeRequest request, GuardedStore store) {
        RangeQuery query = RangeQuery.of(request);
        if (!query.isSortedByKey() || query.order() != Order.ASCENDING) {
            throw EtcdFailures.refusal(Status.Code.UNIMPLEMENTED, "RangeStream does not support custom sort orders");
        }
        if (query.isFiltered()) {
            throw EtcdFailures.refusal(Status.Code.UNIMPLEMENTED, "RangeStream does not support revision filters");
        }
        statistics.ranges().increment();
        return new RangeChunks(store, query, headers);
    }
}
