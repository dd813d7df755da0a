package dev.longboat.etcd;

import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.etcdproto.CompactionRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.grpc.method.StreamedMethod;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;

/// The service `etcdserverpb.KV`. No handler blocks. Safe for concurrent use.
final class KvService implements BindableService {
    private final EtcdContext context;
    private final RangeOperations ranges;
    private final TxnOperations writes;

    KvService(EtcdContext context, Responses responses) {
        this.context = context;
        this.ranges = new RangeOperations(context, responses);
        this.writes = new TxnOperations(context, responses);
    }

    @Override
    public ServerServiceDefinition bindService() {
        return context.service(KVGrpc.getServiceDescriptor())
                .method(KVGrpc.getRangeMethod(), context.unary(ranges::range))
                .method(
                        KVGrpc.getRangeStreamMethod(),
                        StreamedMethod.ofFreshness(
                                context.resources(),
                                RangeQuery::freshness,
                                (request, store, _, _) -> ranges.stream(request, store)))
                .method(KVGrpc.getPutMethod(), context.write(writes::put))
                .method(KVGrpc.getDeleteRangeMethod(), context.write(writes::delete))
                .method(KVGrpc.getTxnMethod(), context.write(writes::txn))
                .method(KVGrpc.getCompactMethod(), context.write(this::compact))
                .build();
    }

    /// Moves the mark below which etcd's clients may not read. The store forgets the past later and
    /// by itself, so `physical` has nothing to wait for.
    private void compact(CompactionRequest request, Responder responder) {
        var store = responder.store();
        Runnable answer = () -> responder.done(Reply.of(context.headers().part(store.revision())));
        if (request.getRevision() == 0 && store.compactedRevision() == 0) {
            answer.run();
            return;
        }
        Writing.start(
                responder, () -> store.compactAsync(request.getRevision(), responder.caller()), _ -> answer.run());
    }
}
