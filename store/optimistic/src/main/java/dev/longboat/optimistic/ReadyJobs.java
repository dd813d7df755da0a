package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.JOB;

import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.concurrent.JobStatus;
import dev.longboat.optimistic.OpenJobs.Job;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// The free jobs that one read of a queue has found, oldest first. The threads of this process each
/// get another one, and nothing is claimed before that. Safe for concurrent use once it is read.
final class ReadyJobs {
    /// To pass over fewer jobs is cheap, and keeps their order.
    private static final int SHORTCUT_JOBS_MIN = 16;

    /// How many pages are read after the first free job, so that paused ones cost little.
    private static final int FURTHER_PAGES_MAX = 3;

    /// A longer job is read by the worker who takes it.
    private static final int AHEAD_BYTES_MAX = 4096;

    /// How soon a job is looked at again that was left to another thread, which may fail.
    static final Duration PASSED_RECHECK = Duration.ofMillis(250);

    /// A job that was free.
    ///
    /// @param bytes null if they were not read ahead
    @SuppressWarnings("ArrayRecordComponent")
    record Candidate(Job job, byte @Nullable [] bytes, ReadyJobs source) {}

    /// Counts the reads of a [JobFeed].
    final long number;

    final boolean isForLoop;

    /// Earliest due first; whole only if no job was free.
    final List<Job> paused = new ArrayList<>();

    /// When there may be something to take although the queue has not changed.
    Duration recheck = Countdown.ENDLESS;

    long revision;

    /// Whether another store or client was running a job.
    boolean showsRival;

    private final PrefixQueue<?> queue;
    private final AtomicInteger next = new AtomicInteger();
    private List<Job> free = new ArrayList<>();
    private Map<String, byte[]> bytes = Map.of();

    ReadyJobs(PrefixQueue<?> queue, long number, boolean isForLoop) {
        this.queue = queue;
        this.number = number;
        this.isForLoop = isForLoop;
    }

    /// Reads until it has enough free jobs, or the queue ends.
    ///
    /// @param firstId empty for the oldest job
    /// @param passed jobs that count as taken
    /// @param notesShortcut whether no job before `firstId` is known to be free
    void read(String firstId, int wanted, Set<String> passed, boolean notesShortcut) {
        OpenJobs open = new OpenJobs(queue.port(), queue.layout(), firstId);
        Countdown clock = new Countdown(Countdown.ENDLESS);
        int unusable = 0;
        paused.clear();
        for (int further = 0; free.size() < wanted && further <= FURTHER_PAGES_MAX && open.hasMore(); ) {
            for (Job job : open.nextPage(wanted - free.size())) {
                if (job.status() == JobStatus.RUNNING) {
                    showsRival = showsRival || !queue.claims().leases.has(job.claimLease());
                } else if (passed.contains(job.id())) {
                    recheckIn(PASSED_RECHECK);
                } else if (isFree(job)) {
                    free.add(job);
                } else if (free.isEmpty()) {
                    unusable++;
                }
            }
            if (!free.isEmpty() && further++ == 0 && notesShortcut && unusable >= SHORTCUT_JOBS_MIN) {
                noteShortcut(firstId, clock.elapsed());
            }
        }
        paused.sort(Comparator.comparingLong(job -> job.pause().orElseThrow().dueMillis()));
        revision = open.firstRevision();
    }

    private void noteShortcut(String firstId, Duration reading) {
        if (firstId.isEmpty()) {
            queue.hints().openShortcut(free.getFirst().id(), reading);
        } else {
            queue.hints().moveShortcut(free.getFirst().id());
        }
    }

    /// Also notes a job that may become free.
    private boolean isFree(Job job) {
        Duration refusal = queue.hints().refusedFor(job.id());
        if (refusal.isPositive()) {
            recheckIn(refusal.plusMillis(JobSearch.DECODE_AGAIN_MILLIS_MIN)); // One search then serves many.
            return false;
        } else if (job.status() == JobStatus.PAUSED) {
            if (isForLoop && job.pause().orElseThrow().isOfLoop()) {
                return true; // A job that a loop has failed keeps its place (OC10).
            }
            paused.add(job);
        }
        return job.status() == JobStatus.WAITING;
    }

    private void recheckIn(Duration time) {
        recheck = time.compareTo(recheck) < 0 ? time : recheck;
    }

    /// Keeps some of the free jobs, and reads their bytes in one call.
    void keep(int first, int most) {
        free = List.copyOf(free.subList(first, Math.min(free.size(), first + most)));
        if (free.size() < 2) {
            return;
        }
        QueueLayout layout = queue.layout();
        Span span = layout.span(JOB)
                .startingAt(layout.key(JOB, free.getFirst().id()))
                .through(layout.key(JOB, lastId()), false);
        bytes = new HashMap<>();
        RangeQuery query = new RangeQuery(span.keys(), View.NEWEST, 2L * free.size(), false, false, AHEAD_BYTES_MAX);
        try (RangeCursor found = queue.port().store().range(query)) {
            while (found.hasNext()) {
                KeyValue pair = found.next();
                if (pair.version().valueBytes() <= AHEAD_BYTES_MAX) {
                    bytes.put(
                            layout.name(JOB, pair.key().stored()), pair.value().bytes());
                }
            }
        } catch (RuntimeException e) {
            // A damaged value must not hold up the jobs before it. Each worker reads its own.
            if (queue.port().isOutage(e)) {
                throw e;
            }
        }
    }

    int size() {
        return free.size();
    }

    String lastId() {
        return free.getLast().id();
    }

    /// Returns how many jobs were handed out, and hands out no further one.
    int close() {
        return Math.min(free.size(), next.getAndSet(free.size()));
    }

    /// Returns the next job, which is then among [JobClaims#contested]; null if there is none.
    @Nullable
    Candidate poll() {
        while (next.get() < free.size()) {
            int index = next.getAndIncrement();
            if (index < free.size()
                    && queue.claims().contested.add(free.get(index).id())) {
                return new Candidate(free.get(index), bytes.get(free.get(index).id()), this);
            }
        }
        return null;
    }
}
