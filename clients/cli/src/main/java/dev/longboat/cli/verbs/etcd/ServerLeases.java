package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.verbs.options.LifetimeOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatClient.LeasePage;
import dev.longboat.client.LongboatException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The leases of the server, as one end of a copy. Safe for concurrent use.
record ServerLeases(LongboatClient server) implements CopiedLeases.Origin, CopiedLeases.Destination {
    private static final int PAGE_LEASES = 1000;

    /// Returns the ids of all leases that the user may see.
    List<Long> all() {
        List<Long> ids = new ArrayList<>();
        LeasePage page;
        do {
            page = server.leases(ids.isEmpty() ? 0 : ids.getLast(), PAGE_LEASES);
            page.leases().forEach(status -> ids.add(status.lease().id()));
        } while (page.more());
        return ids;
    }

    @Override
    public Optional<Duration> timeToLive(long lease) {
        return server.lease(lease).map(status -> status.lease().ttl());
    }

    /// Our ids are positive, so a lease with a negative one gets a new one.
    @Override
    public long grant(long lease, Duration ttl) {
        try {
            return server.grant(Math.max(0, lease), ttl).id();
        } catch (LongboatException e) {
            if (!e.reason().equals("LEASE_EXISTS")) {
                throw e;
            }
            renew(lease);
            return lease;
        }
    }

    @Override
    public void renew(long lease) {
        if (server.renew(lease).isEmpty()) {
            throw LifetimeOptions.missingLease(lease);
        }
    }
}
