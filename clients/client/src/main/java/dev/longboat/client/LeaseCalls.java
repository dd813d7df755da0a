package dev.longboat.client;

import dev.longboat.api.Key;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.client.LongboatClient.LeaseKeys;
import dev.longboat.client.LongboatClient.LeasePage;
import dev.longboat.proto.v1.GetLeaseRequest;
import dev.longboat.proto.v1.GetLeaseResponse;
import dev.longboat.proto.v1.GrantLeaseRequest;
import dev.longboat.proto.v1.GrantLeaseResponse;
import dev.longboat.proto.v1.ListLeasesRequest;
import dev.longboat.proto.v1.ListLeasesResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RenewLeaseRequest;
import dev.longboat.proto.v1.RevokeLeaseRequest;
import dev.longboat.proto.v1.RevokeLeaseResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/// Makes the calls about leases. Immutable.
final class LeaseCalls {
    private LeaseCalls() {}

    static Lease grant(CallDriver calls, long id, Duration ttl) {
        var request = GrantLeaseRequest.newBuilder().setLease(id).setTtlMs(ttl.toMillis());
        GrantLeaseResponse wire = calls.write(LongboatGrpc.getGrantLeaseMethod(), request.build());
        return new Lease(wire.getLease(), Duration.ofMillis(wire.getTtlMs()), wire.getRevision());
    }

    /// Renewing twice has the same effect as renewing once, so the call counts as a read and may be
    /// sent again.
    static UnaryCall<?, ?, Duration> renew(long id) {
        return new UnaryCall<>(
                LongboatGrpc.getRenewLeaseMethod(),
                Effect.READ,
                RenewLeaseRequest.newBuilder().setLease(id).build(),
                wire -> Duration.ofMillis(wire.getTtlMs()));
    }

    /// Runs a call about one lease, and returns empty if there is no such lease.
    static <T> Optional<T> ifAlive(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (LongboatException e) {
            if (RenewalDriver.isGone(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /// @param grantedBy the revision of the last batch, so that no later lease with this id ends
    private static RevokeLeaseResponse revoke(CallDriver calls, long id, long grantedBy) {
        var request = RevokeLeaseRequest.newBuilder().setLease(id).setGrantedBy(grantedBy);
        return calls.write(LongboatGrpc.getRevokeLeaseMethod(), request.build());
    }

    /// Revokes a lease batch by batch, and returns the number of keys that have ended.
    static long revokeAll(CallDriver calls, long id, LongConsumer ended) {
        RevokeLeaseResponse batch = revoke(calls, id, 0);
        long keys = batch.getKeys();
        while (batch.getMore()) {
            ended.accept(keys);
            long revision = batch.getRevision();
            // If its time was up meanwhile, the server has ended the rest.
            batch = ifAlive(() -> revoke(calls, id, revision)).orElse(RevokeLeaseResponse.getDefaultInstance());
            keys += batch.getKeys();
        }
        return keys;
    }

    static LeaseKeys get(CallDriver calls, long id, Optional<Key> keysAfter, int keysLimit) {
        GetLeaseRequest request = GetLeaseRequest.newBuilder()
                .setLease(id)
                .setKeysAfter(WireEncoder.key(keysAfter))
                .setKeysLimit(keysLimit)
                .build();
        GetLeaseResponse wire = calls.read(LongboatGrpc.getGetLeaseMethod(), request);
        return new LeaseKeys(
                status(wire.getLease()), WireDecoder.each(wire.getKeysList(), WireDecoder::key), wire.getMore());
    }

    static LeasePage list(CallDriver calls, long after, int limit) {
        var request = ListLeasesRequest.newBuilder().setAfter(after).setLimit(limit);
        ListLeasesResponse wire = calls.read(LongboatGrpc.getListLeasesMethod(), request.build());
        return new LeasePage(WireDecoder.each(wire.getLeasesList(), LeaseCalls::status), wire.getMore());
    }

    private static LeaseStatus status(dev.longboat.proto.v1.LeaseStatus wire) {
        return new LeaseStatus(
                new Lease(wire.getLease(), Duration.ofMillis(wire.getTtlMs()), wire.getRevision()),
                Duration.ofMillis(wire.getRemainingMs()));
    }
}
