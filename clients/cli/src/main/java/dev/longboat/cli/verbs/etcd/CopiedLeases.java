package dev.longboat.cli.verbs.etcd;

import dev.longboat.api.Lifetime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Gatherers;

/// The leases that an import or an export has copied. Each has its id and its whole time to live,
/// and is renewed while the copy runs, because its holder does not know of it yet. Confined to the
/// main thread.
final class CopiedLeases {
    /// A lease is renewed after this part of its time to live.
    private static final int RENEWALS_PER_TTL = 3;

    /// How many leases are granted or renewed at once, so that they share syncs of the disk.
    private static final int CALLS_MAX = 32;

    /// Where leases come from. Safe for concurrent use.
    interface Origin {
        /// Returns the time to live with which a lease was granted; empty when it has ended.
        Optional<Duration> timeToLive(long lease);
    }

    /// Where leases go. Safe for concurrent use.
    interface Destination {
        /// Grants a lease, or renews it if an earlier run has. Returns the id that it has here.
        long grant(long lease, Duration ttl);

        /// Renews a lease, and fails if it has ended.
        void renew(long lease);
    }

    private final Origin origin;
    private final Destination destination;
    private final long begunNanos = System.nanoTime();

    /// By the id at the origin; empty for a lease that has ended there.
    private final Map<Long, Optional<Lifetime>> copies = new HashMap<>(Map.of(0L, Optional.of(Lifetime.UNLIMITED)));

    private final Queue<Renewal> renewals = new PriorityQueue<>(Comparator.comparing(Renewal::due));

    /// @param due counted from the beginning of the copy
    private record Renewal(long lease, Duration ttl, Duration due) {}

    CopiedLeases(Origin origin, Destination destination) {
        this.origin = origin;
        this.destination = destination;
    }

    /// Copies a lease unless that was done, and returns the lifetime of its keys.
    ///
    /// @param id its id at the origin; 0 for no lease
    /// @return empty when the lease has ended at the origin, and its keys with it
    Optional<Lifetime> copy(long id) {
        return copies.computeIfAbsent(id, _ -> grant(id).map(this::schedule));
    }

    /// Like [#copy], and faster for many leases.
    void copyAll(Collection<Long> ids) {
        ids.stream()
                .distinct()
                .filter(id -> !copies.containsKey(id))
                .gather(Gatherers.mapConcurrent(CALLS_MAX, id -> Map.entry(id, grant(id))))
                .forEach(granted -> {
                    copies.put(granted.getKey(), granted.getValue().map(this::schedule));
                    keepAlive();
                });
    }

    /// Goes on with a lease that an earlier run has copied. This fails if it has ended at the
    /// destination meanwhile, and its keys with it. The next run then copies them again.
    ///
    /// @param id 0 for no lease
    void resume(long id) {
        copies.computeIfAbsent(id, _ -> origin.timeToLive(id).map(ttl -> schedule(renew(id, ttl))));
    }

    /// Renews the leases that are due.
    void keepAlive() {
        Duration now = elapsed();
        List<Renewal> due = new ArrayList<>();
        while (!renewals.isEmpty() && renewals.element().due().compareTo(now) <= 0) {
            due.add(renewals.remove());
        }
        if (!due.isEmpty()) {
            renew(due);
        }
    }

    /// Gives every lease its whole time to live, for its holder to find it in.
    void renewAll() {
        List<Renewal> all = List.copyOf(renewals);
        renewals.clear();
        renew(all);
    }

    private Optional<Renewal> grant(long id) {
        return origin.timeToLive(id).map(ttl -> next(destination.grant(id, ttl), ttl));
    }

    private void renew(List<Renewal> some) {
        some.stream()
                .gather(Gatherers.mapConcurrent(CALLS_MAX, each -> renew(each.lease(), each.ttl())))
                .forEach(renewals::add);
    }

    private Renewal renew(long lease, Duration ttl) {
        destination.renew(lease);
        return next(lease, ttl);
    }

    private Renewal next(long lease, Duration ttl) {
        return new Renewal(lease, ttl, elapsed().plus(ttl.dividedBy(RENEWALS_PER_TTL)));
    }

    private Lifetime schedule(Renewal renewal) {
        renewals.add(renewal);
        return Lifetime.ofLease(renewal.lease());
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - begunNanos);
    }

    /// How many leases were copied.
    int count() {
        return renewals.size();
    }
}
