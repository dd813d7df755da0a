package dev.longboat.client;

import dev.longboat.api.Key;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.client.LongboatClient.LeaseKeys;
import dev.longboat.client.LongboatClient.LeasePage;
import dev.longboat.proto.v1.GetLeaseRequest;
import dev.longboat.proto.v1.GrantLeaseRequest;
import dev.longboat.proto.v1.ListLeasesRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RenewLeaseRequest;
import dev.longboat.proto.v1.RevokeLeaseRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;

/// Builds the calls about leases, and runs those that take several steps. Immutable.
final class LeaseCalls {
    private LeaseCalls() {}

    static UnaryCall<?, ?, Lease> grant(long id, Duration ttl) {
        return new UnaryCall<>(
                LongboatGrpc.getGrantLeaseMethod(),
                Effect.WRITE,
                GrantLeaseRequest.newBuilder()
                        .setLease(id)
                        .setTtlMs(ttl.toMillis())
                        .build(),
                wire -> new Lease(wire.getLease(), Duration.ofMillis(wire.getTtlMs()), wire.getRevision()));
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
    static <T> Optional<T> ifAlive(CallDriver calls, UnaryCall<?, ?, T> call) {
        try {
            return Optional.of(calls.run(call));
        } catch (LongboatException e) {
            if (RenewalDriver.isGone(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /// The result of one revoke call.
    ///
    /// @param keys the number of keys that ended
    /// @param more whether the lease still holds keys, so that another call is needed
    record Revoked(long keys, boolean more, long revision) {}

    static UnaryCall<?, ?, Revoked> revoke(long id) {
        return revoke(id, 0);
    }

    /// @param grantedBy the revision of the last batch, so that no later lease with this id ends
    private static UnaryCall<?, ?, Revoked> revoke(long id, long grantedBy) {
        return new UnaryCall<>(
                LongboatGrpc.getRevokeLeaseMethod(),
                Effect.WRITE,
                RevokeLeaseRequest.newBuilder()
                        .setLease(id)
                        .setGrantedBy(grantedBy)
                        .build(),
                wire -> new Revoked(wire.getKeys(), wire.getMore(), wire.getRevision()));
    }

    /// Revokes a lease batch by batch, and returns the number of keys that have ended.
    static long revokeAll(CallDriver calls, long id, LongConsumer ended) {
        Revoked revoked = calls.run(revoke(id));
        long keys = revoked.keys();
        while (revoked.more()) {
            ended.accept(keys);
            try {
                revoked = calls.run(revoke(id, revoked.revision()));
            } catch (LongboatException e) {
                if (RenewalDriver.isGone(e)) {
                    return keys; // Its time was up meanwhile, and the server has ended the rest.
                }
                throw e;
            }
            keys += revoked.keys();
        }
        return keys;
    }

    static UnaryCall<?, ?, LeaseKeys> get(long id, Optional<Key> keysAfter, int keysLimit) {
        return new UnaryCall<>(
                LongboatGrpc.getGetLeaseMethod(),
                Effect.READ,
                GetLeaseRequest.newBuilder()
                        .setLease(id)
                        .setKeysAfter(WireEncoder.key(keysAfter))
                        .setKeysLimit(keysLimit)
                        .build(),
                wire -> new LeaseKeys(
                        status(wire.getLease()),
                        wire.getKeysList().stream().map(WireDecoder::key).toList(),
                        wire.getMore()));
    }

    static UnaryCall<?, ?, LeasePage> list(long after, int limit) {
        return new UnaryCall<>(
                LongboatGrpc.getListLeasesMethod(),
                Effect.READ,
                ListLeasesRequest.newBuilder().setAfter(after).setLimit(limit).build(),
                wire -> new LeasePage(
                        wire.getLeasesList().stream().map(LeaseCalls::status).toList(), wire.getMore()));
    }

    private static LeaseStatus status(dev.longboat.proto.v1.LeaseStatus wire) {
        return new LeaseStatus(
                new Lease(wire.getLease(), Duration.ofMillis(wire.getTtlMs()), wire.getRevision()),
                Duration.ofMillis(wire.getRemainingMs()));
    }
}
