package dev.longboat.etcd;

import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.etcdproto.LockGrpc;
import dev.longboat.etcdproto.LockRequest;
import dev.longboat.etcdproto.LockResponse;
import dev.longboat.etcdproto.UnlockRequest;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.util.Optional;

/// The service `v3lockpb.Lock`. A lock is held by the first of its [Candidates]. Safe for
/// concurrent use.
record LockService(EtcdContext context) implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        return context.service(LockGrpc.getServiceDescriptor())
                .method(LockGrpc.getLockMethod(), context.write(this::lock))
                .method(LockGrpc.getUnlockMethod(), context.unary(this::unlock))
                .build();
    }

    private void lock(LockRequest request, Responder responder) {
        Candidacy.begin(
                context.resources(),
                new Candidates(request.getName()),
                request.getLease(),
                Optional.empty(),
                responder,
                (own, revision) -> Reply.of(LockResponse.newBuilder()
                        .setHeader(context.headers().at(revision))
                        .setKey(Keys.bytes(own.key()))));
    }

    private void unlock(UnlockRequest request, Responder responder) {
        Writing.commit(
                responder,
                () -> Transaction.of(new Operation.Delete(Keys.only(request.getKey()))),
                commit -> responder.done(Reply.of(context.headers().part(commit.storeRevision()))));
    }
}
