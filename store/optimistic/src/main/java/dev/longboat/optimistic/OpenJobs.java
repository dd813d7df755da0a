package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.CLAIM;
import static dev.longboat.optimistic.QueueLayout.OPEN;

import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.concurrent.JobStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the open jobs of a queue in pages, each job with its claim. Every page shows the present,
/// so no history is needed. Confined to one thread.
final class OpenJobs {
    private static final int PAGE_KEYS_FIRST = 32;

    private final StorePort port;
    private final QueueLayout layout;
    private final Pager pager;
    private long pages;
    private long firstRevision = Long.MAX_VALUE;

    /// The last job that was read, whose claim may be the first key of the next page.
    private @Nullable Job incomplete;

    /// @param claimRevision 0 if the job has no claim
    /// @param claimLease 0 if there is none
    record Job(
            String id,
            byte[] storedState,
            long revision,
            long claimRevision,
            long claimLease,
            JobStatus status,
            Optional<JobPause> pause) {
        JobState state() {
            return JobState.decode(storedState);
        }

        /// A pause without a lease, as an import leaves it, would never end, and so counts as over.
        private Job with(KeyVersion claim, Optional<JobPause> found) {
            JobStatus ofPause = claim.isLeaseKnown() && claim.lease() == 0 ? JobStatus.WAITING : JobStatus.PAUSED;
            return new Job(
                    id,
                    storedState,
                    revision,
                    revisionOf(claim),
                    claim.isLeaseKnown() ? claim.lease() : 0,
                    found.isEmpty() ? JobStatus.RUNNING : ofPause,
                    found);
        }
    }

    /// @param firstId empty for all jobs
    OpenJobs(StorePort port, QueueLayout layout, String firstId) {
        this.port = port;
        this.layout = layout;
        this.pager = new Pager(layout.span(OPEN).startingAt(layout.key(OPEN, firstId)), false, false);
    }

    boolean hasMore() {
        return pager.hasMore();
    }

    long firstRevision() {
        return firstRevision;
    }

    /// @param wanted how many more jobs the caller needs; the page may have fewer or more
    List<Job> nextPage(int wanted) {
        pages++;
        return port.at(0, backend -> {
            List<KeyValue> pairs = pager.next(backend, PAGE_KEYS_FIRST * pages * pages, 2 * wanted);
            firstRevision = Math.min(firstRevision, backend.revision());
            return jobsOf(pairs, pager.hasMore());
        });
    }

    /// Returns all jobs, through the transaction of the calling thread if it has one.
    Stream<Job> stream() {
        Attempt attempt = port.transactor().current();
        if (attempt != null) {
            return jobsOf(attempt.range(layout.span(OPEN), false, false, 0).toList(), false).stream();
        }
        Deque<Job> page = new ArrayDeque<>();
        return Stream.iterate(next(page), Optional::isPresent, last -> next(page))
                .map(Optional::orElseThrow);
    }

    private Optional<Job> next(Deque<Job> page) {
        while (page.isEmpty() && hasMore()) {
            page.addAll(nextPage(0));
        }
        return Optional.ofNullable(page.poll());
    }

    /// Only a listing sees pending versions, and it needs no revisions.
    private static long revisionOf(KeyVersion version) {
        return version.isPending() ? 0 : version.revision();
    }

    private List<Job> jobsOf(List<KeyValue> pairs, boolean isContinued) {
        List<Job> jobs = new ArrayList<>();
        if (incomplete != null) {
            jobs.add(incomplete);
        }
        for (KeyValue pair : pairs) {
            KeyVersion version = pair.version();
            String name = layout.name(OPEN, version.key().stored());
            if (!jobs.isEmpty() && name.equals(jobs.getLast().id() + CLAIM)) {
                jobs.add(jobs.removeLast()
                        .with(version, JobPause.decode(pair.value().bytes())));
            } else if (QueueLayout.ID.matcher(name).matches()) {
                jobs.add(new Job(
                        name, pair.value().bytes(), revisionOf(version), 0, 0, JobStatus.WAITING, Optional.empty()));
            }
        }
        incomplete = isContinued && !jobs.isEmpty() ? jobs.removeLast() : null;
        return jobs;
    }
}
