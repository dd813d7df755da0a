package dev.longboat.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyRange;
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
import dev.longboat.grpc.method.ServiceAssembly;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.util.Optional;

/// The service `v3lockpb.Lock`. A lock is held by the first of its [Candidates]. Safe for
/// concurrent use.
record LockService(EtcdContext context) implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        return new ServiceAssembly(LockGrpc.getServiceDescriptor())
                .method(LockGrpc.getLockMethod(), context.requests(LockRequest.parser()), context.write(this::lock))
                .method(
                        LockGrpc.getUnlockMethod(),
                        context.requests(UnlockRequest.parser()),
                        context.unary(this::unlock))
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
                        .setKey(ByteString.copyFrom(own.key().bytes()))
                        .build()));
    }

    private void unlock(UnlockRequest request, Responder responder) {
        Writing.commit(
                responder,
                () -> Transaction.of(new Operation.Delete(KeyRange.only(Keys.of(request.getKey())))),
                commit -> responder.done(Reply.of(context.headers().part(commit.storeRevision()))));
    }
}
