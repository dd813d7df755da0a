package dev.longboat.cli.verbs.keys;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.LeaseStatus;
import dev.longboat.cli.run.Call;
import java.util.Optional;

/// Finds the lease with which a key ends. Immutable; holds nothing.
public final class KeyLease {
    private KeyLease() {}

    /// Returns the state of the lease that holds a version, if there is one. The result is
    /// empty if the lease has ended, also if another one has its id now.
    public static Optional<LeaseStatus> of(Call call, KeyVersion version) {
        if (version.lease() == 0) {
            return Optional.empty();
        }
        return call.client()
                .lease(version.lease())
                .filter(found -> found.lease().holds(version));
    }

    /// Returns the refusal of a lease that does not exist.
    public static InvalidRequestException missing(long lease) {
        return new InvalidRequestException(
                InvalidRequestException.Reason.LEASE_NOT_FOUND, "there is no lease " + lease);
    }
}
