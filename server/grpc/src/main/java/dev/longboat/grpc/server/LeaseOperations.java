package dev.longboat.grpc.server;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.api.Key;
import dev.longboat.api.Lease;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Keys;
import dev.longboat.calls.LeaseIds;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.OneByOne;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reading;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.GetLeaseRequest;
import dev.longboat.proto.v1.GetLeaseResponse;
import dev.longboat.proto.v1.GrantLeaseRequest;
import dev.longboat.proto.v1.GrantLeaseResponse;
import dev.longboat.proto.v1.LeaseStatus;
import dev.longboat.proto.v1.ListLeasesRequest;
import dev.longboat.proto.v1.ListLeasesResponse;
import dev.longboat.proto.v1.RenewLeaseRequest;
import dev.longboat.proto.v1.RenewLeaseResponse;
import dev.longboat.proto.v1.RevokeLeaseRequest;
import dev.longboat.proto.v1.RevokeLeaseResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// Carries out the calls about leases. Finding the keys of a lease may wait for the disk, and
/// so runs on the reader pool. A list may wait for the leader many times, so lists are made one
/// after the other. Safe for concurrent use.
final class LeaseOperations {
    private static final int PAGE_MAX = 1000;

    private final CallResources resources;
    private final ReaderPool lists;

    LeaseOperations(CallResources resources) {
        this.resources = resources;
        this.lists = OneByOne.pool(resources.readers());
    }

    /// Returns a source of ids that no lease has.
    static LongSupplier ids(GuardedStore store) {
        return () -> LeaseIds.draw(store);
    }

    private static long noId() {
        return 0;
    }

    /// Returns the put that a caller asks for. The store draws the id of a new lease.
    static Operation.Put put(GuardedStore store, Key key, NewValue value, long lease, long ttlMs) {
        return put(ttlMs == 0 ? LeaseOperations::noId : ids(store), key, value, lease, ttlMs);
    }

    /// Returns the put that a caller asks for.
    ///
    /// @param leaseIds draws ids that no lease has
    /// @param lease the lease to which the key will belong; 0 for none, or for a new one with a
    ///     drawn id
    /// @param ttlMs the time to live of a lease that is granted together with the put; 0 for none
    static Operation.Put put(LongSupplier leaseIds, Key key, NewValue value, long lease, long ttlMs) {
        long named = Numbers.notNegative("lease", lease);
        return ttlMs == 0
                ? new Operation.Put(key, value, named)
                : new Operation.Put(key, value, named == 0 ? leaseIds.getAsLong() : named, ttlMs);
    }

    /// Refuses a put on a lease that does not exist, before its value has arrived. The lease may
    /// still end before the put is committed.
    static void requireLease(GuardedStore store, Operation.Put put) {
        if (put.lease() != 0 && put.ttlMillis() == 0 && !store.mayHaveLease(put.lease())) {
            throw noLease(put.lease());
        }
    }

    void grant(GrantLeaseRequest request, Responder responder) {
        GuardedStore store = responder.store();
        Writing.commit(
                responder,
                () -> {
                    long named = Numbers.notNegative("lease", request.getLease());
                    return Transaction.of(
                            new Operation.Grant(named == 0 ? LeaseIds.draw(store) : named, request.getTtlMs()));
                },
                commit -> {
                    Lease lease = ((OperationResult.Grant) commit.results().getFirst()).lease();
                    responder.done(Reply.of(GrantLeaseResponse.newBuilder()
                            .setLease(lease.id())
                            .setTtlMs(lease.ttl().toMillis())
                            .setRevision(lease.revision())));
                });
    }

    void renew(RenewLeaseRequest request, Responder responder) {
        Reading.when(
                responder.store().sharedLeases().renew(request.getLease(), readers(responder)), responder, renewed -> {
                    Duration ttl = renewed.orElseThrow(() -> noLease(request.getLease()));
                    responder.done(Reply.of(RenewLeaseResponse.newBuilder().setTtlMs(ttl.toMillis())));
                });
    }

    private Executor readers(Responder responder) {
        return resources.readers().furtherSteps(responder.connectionBudget());
    }

    /// Ends a lease. For a caller who may not write every key, its keys are looked at first.
    void revoke(RevokeLeaseRequest request, Responder responder) {
        if (responder.store().principal().rights().allowOnAll(Right.WRITE)) {
            commitRevocation(request, responder);
        } else {
            resources.readers().write(responder, () -> commitRevocation(request, responder));
        }
    }

    private static void commitRevocation(RevokeLeaseRequest request, Responder responder) {
        long grantedBy = request.getGrantedBy() > 0 ? request.getGrantedBy() : Long.MAX_VALUE;
        Writing.commit(
                responder,
                () -> Transaction.of(new Operation.Revoke(request.getLease(), Operation.Revoke.KEYS_MAX, grantedBy)),
                commit -> {
                    OperationResult.Revoke revoked =
                            (OperationResult.Revoke) commit.results().getFirst();
                    responder.done(Reply.of(RevokeLeaseResponse.newBuilder()
                            .setKeys(revoked.previous().size())
                            .setRevision(commit.storeRevision())
                            .setMore(!revoked.ended())));
                });
    }

    void get(GetLeaseRequest request, Responder responder) {
        int limit = (int) Math.min(Numbers.notNegative("keys_limit", request.getKeysLimit()), PAGE_MAX);
        byte[] after = request.getKeysAfter().toByteArray();
        GuardedStore store = responder.store();
        Reading.when(store.sharedLeases().status(request.getLease(), readers(responder)), responder, known -> {
            var found = known.orElseThrow(() -> noLease(request.getLease()));
            Runnable read = () -> responder.answer(Reply.of(status(store, found, after, limit)));
            if (limit == 0) {
                read.run();
            } else {
                resources.readers().read(responder, read);
            }
        });
    }

    private static GetLeaseResponse status(
            GuardedStore store, dev.longboat.api.LeaseStatus found, byte[] after, int limit) {
        GetLeaseResponse.Builder response = GetLeaseResponse.newBuilder().setLease(status(found));
        if (limit > 0) {
            HeldKeys held = store.heldKeys(found.lease(), after, limit);
            response.addAllKeys(Keys.bytes(held.keys())).setMore(held.more());
        }
        return response.build();
    }

    void list(ListLeasesRequest request, Responder responder) {
        lists.read(responder, () -> responder.answer(Reply.of(page(request, responder.store()))));
    }

    private static ListLeasesResponse page(ListLeasesRequest request, GuardedStore store) {
        int limit = Numbers.limit(request.getLimit(), PAGE_MAX, PAGE_MAX);
        List<dev.longboat.api.LeaseStatus> found =
                store.leases(Numbers.notNegative("after", request.getAfter()), limit + 1);
        return ListLeasesResponse.newBuilder()
                .addAllLeases(
                        found.stream().limit(limit).map(LeaseOperations::status).toList())
                .setMore(found.size() > limit)
                .build();
    }

    private static LeaseStatus status(dev.longboat.api.LeaseStatus found) {
        return LeaseStatus.newBuilder()
                .setLease(found.lease().id())
                .setTtlMs(found.lease().ttl().toMillis())
                .setRemainingMs(found.remaining().toMillis())
                .setRevision(found.lease().revision())
                .build();
    }

    private static RefusedException noLease(long lease) {
        return new RefusedException(ErrorReason.LEASE_NOT_FOUND, "there is no lease " + lease);
    }
}
