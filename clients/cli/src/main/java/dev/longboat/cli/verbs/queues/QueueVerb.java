package dev.longboat.cli.verbs.queues;

import static dev.longboat.cli.process.UsageException.refuseArgument;
import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.requireLimit;

import dev.longboat.api.Note;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.BackupOptions;
import dev.longboat.cli.verbs.options.NoteOptions;
import dev.longboat.cli.verbs.options.ViewOptions;
import dev.longboat.cli.verbs.queues.ListedJob.State;
import dev.longboat.client.LongboatException;
import dev.longboat.concurrent.JobCounts;
import dev.longboat.concurrent.JobQueue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient queue`. Confined to the main thread.
@Command(
        name = "queue",
        description = {
            "Count, list, retry or discard the jobs of a queue.",
            "A job is waiting, running, paused after a failed try, or failed permanently. retry gives a failed job all its tries again, and ends a pause. discard deletes a job that does not run. With --all, both take every failed job, or those of --state."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient queue count mail/",
            "  lbclient queue list mail/ --state failed",
            "  lbclient queue retry mail/ --all",
            "  lbclient queue discard mail/ 1798919913958027-189d23dc04718360",
            "  lbclient get mail/job/1798919913958027-189d23dc04718360"
        })
public final class QueueVerb implements Verb {
    private static final int LIMIT_DEFAULT = 100;

    /// The actions as they are written on the command line.
    enum Action {
        count,
        list,
        retry,
        discard
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "count, list, retry or discard.")
    private Action action = Action.count;

    @Parameters(index = "1", paramLabel = "QUEUE", description = "The prefix that the program has given the queue.")
    private String name = "";

    @Parameters(index = "2..*", paramLabel = "ID", description = "The jobs to retry or discard.")
    private List<String> ids = new ArrayList<>();

    @Option(
            names = "--state",
            paramLabel = "STATE",
            description = "Only the jobs that are waiting, paused, running or failed.")
    private @Nullable State state;

    @Option(names = "--limit", paramLabel = "N", description = "list: the most jobs; default 100, and 0 for all.")
    private @Nullable Integer limit;

    @Mixin
    private BackupOptions backup = new BackupOptions();

    @Mixin
    private NoteOptions note = new NoteOptions();

    @Override
    public Note note() {
        return note.note();
    }

    @Override
    public boolean isLocal() {
        return backup.isGiven();
    }

    @Override
    public boolean takesAll() {
        return true;
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        check(call.options().all());
        return backup.read(call, new ViewOptions(), List.of(), this::act);
    }

    private void check(boolean isAll) {
        boolean changes = action == Action.retry || action == Action.discard;
        refuseIf(name.isEmpty(), "missing: %s", "QUEUE");
        refuseIf(changes && isAll != ids.isEmpty(), "give either the IDs of jobs or --all");
        requireLimit(limit);
        refuseIf(
                changes && backup.isGiven(),
                "%s changes the queue, and --backup only reads. For a stopped embedded store, start lbserver --data DIRECTORY, repeat this command without --backup, and stop the server",
                action);
        if (!changes) {
            note.refuse(action.toString());
        }
        refuseArgument(!changes && !ids.isEmpty(), action, "ID");
        refuseArgument(action != Action.list && limit != null, action, "--limit");
        refuseArgument(state != null && !ids.isEmpty(), action + " ID", "--state");
        refuseArgument(state != null && action == Action.count, action, "--state");
        boolean isUnfit = (changes && state == State.running) || (action == Action.retry && state == State.waiting);
        refuseArgument(isUnfit, action, "--state " + state);
    }

    private ExitCode act(Call call) throws IOException {
        JobQueue<byte[]> queue = call.source()
                .queue(ShownText.lossy(call.bytes(name)))
                .orElseThrow(() -> new UsageException("a snapshot of etcd has no queues"));
        return switch (action) {
            case count -> count(call, queue.counts());
            case list -> list(call, queue);
            case retry -> change(call, queue, queue::retry, queue::resume);
            case discard -> change(call, queue, queue::discard, queue::cancel);
        };
    }

    private ExitCode count(Call call, JobCounts jobs) throws IOException {
        call.report()
                .facts(new Facts()
                        .number("waiting", jobs.waiting())
                        .number("paused", jobs.paused())
                        .number("running", jobs.running())
                        .number("failed", jobs.failed()));
        noteIfEmpty(call, jobs);
        return ExitCode.OK;
    }

    /// An empty queue has no key, so it cannot be told from a wrong name.
    private void noteIfEmpty(Call call, JobCounts jobs) {
        if (jobs.waiting() + jobs.paused() + jobs.running() + jobs.failed() == 0) {
            call.say("%s is empty, or no queue; lbclient tree shows the prefixes", ShownText.of(name));
        }
    }

    private ExitCode list(Call call, JobQueue<byte[]> queue) throws IOException {
        int asked = Objects.requireNonNullElse(limit, call.options().all() ? 0 : LIMIT_DEFAULT);
        int most = asked == 0 ? Integer.MAX_VALUE : asked;
        List<ListedJob> jobs = ListedJob.of(queue, state == null ? EnumSet.allOf(State.class) : Set.of(state))
                .limit(most + 1L)
                .toList();
        call.report().records(ListedJob.table(jobs.subList(0, Math.min(most, jobs.size()))));
        if (jobs.size() > most) {
            call.stdout().flush();
            call.say("there are more jobs; --limit 0 shows all");
        } else if (jobs.isEmpty()) {
            noteIfEmpty(call, queue.counts());
        }
        return ExitCode.OK;
    }

    /// The jobs are chosen first, so that one which fails again meanwhile is not taken twice.
    private ExitCode change(Call call, JobQueue<byte[]> queue, Predicate<String> ifFailed, Predicate<String> ifOpen)
            throws IOException {
        if (!ids.isEmpty()) {
            List<String> left = apply(call, ids.stream().distinct().toList(), ifFailed.or(ifOpen));
            for (String id : left) {
                call.say(
                        action == Action.retry
                                ? "the queue has no failed or paused job %s"
                                : "the queue has no job %s, or it is running",
                        ShownText.of(id));
            }
            return left.isEmpty() ? ExitCode.OK : ExitCode.NOT_FOUND;
        }
        State chosen = Objects.requireNonNullElse(state, State.failed);
        List<String> all =
                ListedJob.of(queue, Set.of(chosen)).map(ListedJob::id).toList();
        var _ = apply(call, all, chosen == State.failed ? ifFailed : ifOpen);
        if (all.isEmpty()) {
            noteIfEmpty(call, queue.counts());
        }
        return ExitCode.OK;
    }

    /// Changes one job after the other, and reports how many, also after a failure.
    ///
    /// @return the jobs that were not changed
    private static List<String> apply(Call call, List<String> jobs, Predicate<String> change) throws IOException {
        List<String> left = new ArrayList<>();
        long changed = 0;
        try {
            for (String id : jobs) {
                if (call.change().part(jobs.size() == 1, () -> change.test(id))) {
                    changed++;
                } else {
                    left.add(id);
                }
            }
        } catch (LongboatException e) {
            if (changed > 0) {
                call.say("stopped midway: jobs changed: %d; run it again to resume", changed);
            }
            sayHowToUndo(call);
            throw e;
        }
        call.report().facts(new Facts().number("jobs_changed", changed));
        call.stdout().flush();
        if (changed > 1) {
            sayHowToUndo(call);
        }
        return left;
    }

    private static void sayHowToUndo(Call call) {
        if (call.change().isOne()) {
            call.change().sayHowToUndo(call.here());
        }
    }
}
