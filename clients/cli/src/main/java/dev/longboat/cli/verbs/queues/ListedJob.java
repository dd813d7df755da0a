package dev.longboat.cli.verbs.queues;

import dev.longboat.cli.output.Records;
import dev.longboat.concurrent.FailedJob;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.PendingJob;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A job in any state, as a row of `lbclient queue list`. Immutable.
record ListedJob(String id, State state, long tries, String reason, long bytes) {
    /// An id begins with the microseconds since 1970. These digits are its seconds.
    private static final Pattern SECONDS = Pattern.compile("(\\d{10})\\d{6}-.*");

    /// The states as they are written on the command line.
    enum State {
        waiting,
        paused,
        running,
        failed
    }

    /// Reads the failed jobs and then the others, each the oldest first.
    static Stream<ListedJob> of(JobQueue<byte[]> queue, Set<State> states) {
        Stream<ListedJob> failed =
                states.contains(State.failed) ? queue.failed().map(ListedJob::of) : Stream.empty();
        Stream<ListedJob> open = states.equals(Set.of(State.failed))
                ? Stream.empty()
                : queue.pending().map(ListedJob::of);
        return Stream.concat(failed, open).filter(job -> states.contains(job.state()));
    }

    private static ListedJob of(FailedJob job) {
        return new ListedJob(job.id(), State.failed, job.tries(), job.reason(), job.bytes().length);
    }

    private static ListedJob of(PendingJob job) {
        State state = switch (job.status()) {
            case WAITING -> State.waiting;
            case PAUSED -> State.paused;
            case RUNNING -> State.running;
        };
        return new ListedJob(job.id(), state, job.tries(), job.reason(), job.bytes().length);
    }

    static Records table(List<ListedJob> jobs) {
        Records rows = new Records("jobs", "id", "state", "tries", "added", "bytes", "reason");
        for (ListedJob job : jobs) {
            Matcher time = SECONDS.matcher(job.id());
            Object added = time.matches() ? Instant.ofEpochSecond(Long.parseLong(time.group(1))) : "";
            rows.row(job.id(), job.state().name(), job.tries(), added, job.bytes(), job.reason());
        }
        return rows;
    }
}
