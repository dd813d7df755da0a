package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.CLAIM;
import static dev.longboat.optimistic.QueueLayout.JOB;
import static dev.longboat.optimistic.QueueLayout.OPEN;

import dev.longboat.optimistic.QueueLayout.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Finds free jobs for the workers of one store or client, and claims them (OC7). Safe for
/// concurrent use.
///
/// A claim is a compare-and-set on one job, so it conflicts with no producer and with no claim of
/// another job. Each worker first tries the oldest job. If it loses that, it tries the next ones in
/// random order, or all losers would meet again.
final class JobClaims<P> {
    private static final int PAGE_KEYS_FIRST = 32;
    private static final String WORKER_LOST = "its worker has died, was closed, or has lost the store";

    private final StorePort<P> port;
    private final Waiters<P> waiters;
    private final LeaseDriver leases;

    /// The jobs that threads are claiming just now. The others try them last.
    private final Set<String> contested = ConcurrentHashMap.newKeySet();

    /// A job that had no claim, with the revision of its state.
    private record Candidate(String id, State state, long revision) {}

    private record Page(List<Candidate> free, long revision) {}

    JobClaims(StorePort<P> port, Waiters<P> waiters, LeaseDriver leases) {
        this.port = port;
        this.waiters = waiters;
        this.leases = leases;
    }

    <T> Optional<LeasedJob<P, T>> claim(PrefixQueue<P, T> queue, Duration timeout) throws InterruptedException {
        Countdown countdown = new Countdown(timeout);
        return waiters.awaitOneOfMany(queue.layout().span(OPEN), countdown, () -> settle(queue, countdown));
    }

    /// A claim with an unknown outcome can be made anew, because its lease is given up.
    private <T> Waiters.Try<LeasedJob<P, T>> settle(PrefixQueue<P, T> queue, Countdown countdown) {
        while (true) {
            try {
                return search(queue);
            } catch (RuntimeException e) {
                if (port.kindOf(e) != StorePort.FailureKind.OUTCOME_UNKNOWN || countdown.isOver()) {
                    throw e;
                } else if (Thread.currentThread().isInterrupted()) {
                    throw port.backend(0).failure(Backend.Reason.INTERRUPTED, "interrupted while claiming a job");
                }
            }
        }
    }

    private <T> Waiters.Try<LeasedJob<P, T>> search(PrefixQueue<P, T> queue) {
        Pager pager = new Pager(queue.layout().span(OPEN), false, false);
        List<Candidate> postponed = new ArrayList<>();
        long firstRevision = Long.MAX_VALUE;
        Optional<LeasedJob<P, T>> job = Optional.empty();
        for (long pages = 1; job.isEmpty() && pager.hasMore(); pages++) {
            Page page = read(queue.layout(), pager, PAGE_KEYS_FIRST * pages * pages);
            firstRevision = Math.min(firstRevision, page.revision());
            job = takeAny(queue, page.free(), postponed);
        }
        while (job.isEmpty() && !postponed.isEmpty()) {
            job = take(queue, postponed.removeFirst(), () -> {});
        }
        if (job.isEmpty()) {
            leases.takeSpare(queue.ttl()).ifPresent(LeaseDriver.Held::abandon);
        }
        return new Waiters.Try<>(job, firstRevision);
    }

    private Page read(QueueLayout layout, Pager pager, long keys) {
        return port.at(0, backend -> {
            Map<String, Candidate> free = new LinkedHashMap<>();
            for (P pair : pager.next(backend, keys, 0)) {
                Backend.Version version = backend.version(pair);
                String name = layout.name(OPEN, version.key());
                if (name.endsWith(CLAIM)) {
                    free.remove(name.substring(0, name.length() - CLAIM.length()));
                } else if (QueueLayout.ID.matcher(name).matches()) {
                    free.put(name, new Candidate(name, State.decode(backend.value(pair)), version.revision()));
                }
            }
            return new Page(new ArrayList<>(free.values()), backend.revision());
        });
    }

    private <T> Optional<LeasedJob<P, T>> takeAny(
            PrefixQueue<P, T> queue, List<Candidate> free, List<Candidate> postponed) {
        Optional<LeasedJob<P, T>> job = Optional.empty();
        while (job.isEmpty() && !free.isEmpty()) {
            Candidate next = free.removeFirst();
            if (contested.add(next.id())) {
                try {
                    job = take(queue, next, () -> JobOrderDriver.shuffle(free));
                } finally {
                    contested.remove(next.id());
                }
            } else {
                postponed.add(next);
            }
        }
        return job;
    }

    /// Claims a job, or sets it aside if it cannot be run.
    private <T> Optional<LeasedJob<P, T>> take(PrefixQueue<P, T> queue, Candidate job, Runnable onConflict) {
        QueueLayout layout = queue.layout();
        byte[] bytes = port.get(layout.key(JOB, job.id()), 0);
        if (bytes == null) { // A rival has finished it, or somebody has deleted it by hand.
            if (commitIfFree(layout, job, List.of(layout.delete(OPEN, job.id())))
                    .isEmpty()) {
                onConflict.run();
            }
            return Optional.empty();
        } else if (job.state().tries() >= queue.triesMax()) {
            setAside(
                    queue,
                    job,
                    job.state().reason().isEmpty() ? WORKER_LOST : job.state().reason());
            return Optional.empty();
        }
        T value;
        try {
            value = Objects.requireNonNull(queue.codec().decode(bytes), "the codec has returned null");
        } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
            setAside(queue, job, "it cannot be decoded: " + PrefixQueue.reasonOf(e));
            return Optional.empty();
        }
        Optional<LeasedJob<P, T>> claimed = lease(queue, job, value);
        if (claimed.isEmpty()) {
            onConflict.run();
        }
        return claimed;
    }

    private void setAside(PrefixQueue<P, ?> queue, Candidate job, String reason) {
        List<Write> writes =
                queue.layout().setAside(job.id(), new State(job.state().tries(), reason));
        commitIfFree(queue.layout(), job, writes).ifPresent(revision -> queue.logSetAside(job.id()));
    }

    private <T> Optional<LeasedJob<P, T>> lease(PrefixQueue<P, T> queue, Candidate job, T value) {
        QueueLayout layout = queue.layout();
        Optional<LeaseDriver.Held> spare = leases.takeSpare(queue.ttl());
        LeaseDriver.Held lease = spare.orElseGet(() -> leases.grant(queue.ttl()));
        int tries = job.state().tries() + 1;
        List<Write> writes = List.of(
                layout.put(OPEN, job.id(), new State(tries, "").encode()),
                new Write.Put(layout.claimKey(job.id()), Locks.holder(), lease.id(), 0));
        try {
            Optional<Long> token = commitIfFree(layout, job, writes);
            if (token.isEmpty()) {
                lease.recycle();
            }
            return token.map(revision -> new LeasedJob<>(queue, job.id(), value, tries, lease, revision));
        } catch (RuntimeException e) {
            lease.abandon();
            StorePort.FailureKind kind = port.kindOf(e);
            if (spare.isEmpty()
                    || kind == StorePort.FailureKind.UNAVAILABLE
                    || kind == StorePort.FailureKind.OUTCOME_UNKNOWN) {
                throw e;
            }
            return lease(queue, job, value); // The spare one may have been revoked.
        }
    }

    private Optional<Long> commitIfFree(QueueLayout layout, Candidate job, List<Write> writes) {
        ReadSet unchanged = new ReadSet();
        unchanged.add(layout.key(OPEN, job.id()), job.revision());
        unchanged.add(layout.claimKey(job.id()), 0);
        Backend<P> backend = port.uninterruptibleBackend();
        try {
            return backend.commit(unchanged, writes);
        } finally {
            backend.release();
        }
    }
}
