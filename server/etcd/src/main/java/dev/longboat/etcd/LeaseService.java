package dev.longboat.etcd;

import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.LeaseIds;
import dev.longboat.calls.OneByOne;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reading;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.etcdproto.LeaseGrantRequest;
import dev.longboat.etcdproto.LeaseGrantResponse;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.etcdproto.LeaseLeasesResponse;
import dev.longboat.etcdproto.LeaseRevokeRequest;
import dev.longboat.etcdproto.LeaseTimeToLiveRequest;
import dev.longboat.etcdproto.LeaseTimeToLiveResponse;
import dev.longboat.grpc.method.DuplexMethod;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The service `etcdserverpb.Lease`, on the leases of the store. Safe for concurrent use.
final class LeaseService implements BindableService {
    private static final long TTL_SECONDS_MIN = 2;
    private static final int PAGE_MAX = 4096;

    /// The heap that a key or a lease takes in a list, besides the bytes of the key.
    private static final int ITEM_BYTES = 64;

    private final EtcdContext context;
    private final LeaderPresence leader;
    private final Responses responses;

    /// A list may wait for the leader many times, so lists are made one after the other.
    private final ReaderPool lists;

    LeaseService(EtcdContext context, LeaderPresence leader, Responses responses) {
        this.context = context;
        this.leader = leader;
        this.responses = responses;
        this.lists = OneByOne.pool(context.resources().readers());
    }

    @Override
    public ServerServiceDefinition bindService() {
        return context.service(LeaseGrpc.getServiceDescriptor())
                .method(LeaseGrpc.getLeaseGrantMethod(), context.write(this::grant))
                .method(LeaseGrpc.getLeaseRevokeMethod(), context.write(this::revoke))
                .method(
                        LeaseGrpc.getLeaseKeepAliveMethod(),
                        new DuplexMethod<>(
                                context.resources(),
                                (requests, headers) -> new KeepAlives(context, requests, leader.reasonToEnd(headers))))
                .method(LeaseGrpc.getLeaseTimeToLiveMethod(), context.unary(this::timeToLive))
                .method(
                        LeaseGrpc.getLeaseLeasesMethod(),
                        context.unary((_, responder) ->
                                sendList(lists, responder, memory -> list(responder.store(), memory))))
                .build();
    }

    /// Returns a time to live in seconds. It is rounded up, because other APIs grant milliseconds
    /// and 0 says that a lease has ended.
    static long seconds(Duration ttl) {
        return Math.ceilDiv(ttl.toMillis(), TimeUnit.SECONDS.toMillis(1));
    }

    private void grant(LeaseGrantRequest request, Responder responder) {
        long seconds = Math.max(request.getTTL(), TTL_SECONDS_MIN);
        if (request.getID() < 0) {
            throw EtcdFailures.refusal(
                    Status.Code.INVALID_ARGUMENT, "the id of a lease must be positive, or 0 to have one chosen");
        }
        long id = request.getID() == 0 ? LeaseIds.draw(responder.store()) : request.getID();
        Writing.commit(
                responder,
                () -> Transaction.of(new Operation.Grant(id, TimeUnit.SECONDS.toMillis(seconds))),
                commit -> responder.done(Reply.of(LeaseGrantResponse.newBuilder()
                        .setHeader(context.headers().at(commit.storeRevision()))
                        .setID(id)
                        .setTTL(seconds))));
    }

    /// Ends a lease. For a caller who may not write every key, its keys are looked at first.
    private void revoke(LeaseRevokeRequest request, Responder responder) {
        EtcdError.LEASE_NOT_FOUND.throwIf(request.getID() <= 0);
        Runnable revoke = () -> Writing.start(
                responder,
                () -> revoke(request.getID(), Long.MAX_VALUE, responder),
                revision -> responder.done(Reply.of(context.headers().part(revision))));
        if (responder.store().principal().rights().allowOnAll(Right.WRITE)) {
            revoke.run();
        } else {
            context.resources().readers().write(responder, revoke);
        }
    }

    /// Deletes the keys of a lease in as many transactions as that takes, even if the caller gives
    /// up meanwhile. Returns the revision of the last one.
    private CompletableFuture<Long> revoke(long id, long grantedBy, Responder responder) {
        Transaction step = Transaction.of(new Operation.Revoke(id, Operation.Revoke.KEYS_MAX, grantedBy));
        return responder.store().commitAsync(step, responder.caller()).thenCompose(commit -> {
            OperationResult.Revoke result =
                    (OperationResult.Revoke) commit.results().getFirst();
            EtcdError.PERMISSION_DENIED.throwIf(!result.ended() && !commit.changed());
            return result.ended()
                    ? CompletableFuture.completedFuture(commit.storeRevision())
                    : revokeRest(id, commit.storeRevision(), responder);
        });
    }

    /// Goes on with a revocation. The lease may expire meanwhile, which finishes it too.
    private CompletableFuture<Long> revokeRest(long id, long revision, Responder responder) {
        return CompletableFuture.completedFuture(revision)
                .thenComposeAsync(
                        grantedBy -> revoke(id, grantedBy, responder),
                        context.resources().readers().furtherSteps(responder.connectionBudget()))
                .exceptionallyCompose(thrown -> {
                    Failure failure = Failures.ofWrite(thrown);
                    return failure.reason() == ErrorReason.LEASE_NOT_FOUND
                            ? responder
                                    .store()
                                    .barrier()
                                    .thenApply(_ -> responder.store().revision())
                            : CompletableFuture.failedFuture(new RefusedException(failure.perhapsApplied()));
                });
    }

    private void timeToLive(LeaseTimeToLiveRequest request, Responder responder) {
        GuardedStore store = responder.store();
        Executor readers = context.resources().readers().furtherSteps(responder.connectionBudget());
        CompletableFuture<Optional<LeaseStatus>> asked = request.getID() > 0
                ? store.sharedLeases().status(request.getID(), readers)
                : CompletableFuture.completedFuture(Optional.empty());
        Reading.when(asked, responder, found -> {
            LeaseTimeToLiveResponse.Builder response = LeaseTimeToLiveResponse.newBuilder()
                    .setID(request.getID())
                    .setTTL(found.map(status -> status.remaining().toSeconds()).orElse(-1L))
                    .setGrantedTTL(
                            found.map(status -> seconds(status.lease().ttl())).orElse(0L));
            response.setHeader(context.headers().at(store.revision()));
            if (found.isPresent() && request.getKeys()) {
                sendList(
                        context.resources().readers(),
                        responder,
                        memory -> withKeys(response.clone(), found.get().lease(), responder.store(), memory));
            } else {
                responder.answer(Reply.of(response));
            }
        });
    }

    /// Makes a list and sends it. One that finds no memory is dropped, and made again later.
    private void sendList(ReaderPool pool, Responder responder, Function<PendingResponse, Reply> making) {
        Runnable work = () -> {
            PendingResponse memory = new PendingResponse(responder, responses);
            memory.send(() -> making.apply(memory));
        };
        Reading.when(responder.store().barrier(), responder, _ -> responses.read(pool, responder, work));
    }

    private static Reply withKeys(
            LeaseTimeToLiveResponse.Builder response, Lease lease, GuardedStore store, PendingResponse memory) {
        store.sharedLeases().forEachKey(lease, key -> {
            memory.hold((long) ITEM_BYTES + key.size());
            response.addKeys(UnsafeByteOperations.unsafeWrap(key.bytes()));
        });
        return Reply.of(response);
    }

    /// A lease in a list. Immutable.
    private record Listed(long id, long remainingMillis) {}

    /// Lists all leases, and like etcd begins with the one that ends first.
    private Reply list(GuardedStore store, PendingResponse memory) {
        List<Listed> all = new ArrayList<>();
        List<LeaseStatus> page;
        do {
            page = store.leases(all.isEmpty() ? 0 : all.getLast().id(), PAGE_MAX);
            page.forEach(each ->
                    all.add(new Listed(each.lease().id(), each.remaining().toMillis())));
            memory.hold((long) page.size() * ITEM_BYTES);
        } while (page.size() == PAGE_MAX);
        all.sort(Comparator.comparingLong(Listed::remainingMillis));
        LeaseLeasesResponse.Builder response =
                LeaseLeasesResponse.newBuilder().setHeader(context.headers().at(store.revision()));
        all.forEach(each -> response.addLeasesBuilder().setID(each.id()));
        return Reply.of(response);
    }
}
