package dev.longboat.cli.verbs.kube;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Confirmation;
import dev.longboat.client.LongboatException;
import dev.longboat.kube.ObjectKey;
import dev.longboat.kube.PauseDriver;
import dev.longboat.kube.Restore;
import dev.longboat.kube.RestorePlan;
import dev.longboat.kube.Storage;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.CancellationException;

/// Shows the plan of a restore, asks, and carries it out. Confined to the main thread.
record RestoreDialog(Call call, Storage storage, boolean dryRun, boolean isConfirmed) {
    /// @param revision the moment to go back to; 0 for that before the deletion
    ExitCode run(ObjectKey root, long revision) throws IOException {
        Restore restore = new Restore(storage, time -> {
            call.say("waiting %d s for Kubernetes to notice", time.toSeconds());
            PauseDriver.pause(time);
        });
        RestorePlan plan = restore.plan(root, revision, Instant.now());
        show(plan);
        if (plan.count() == 0) {
            plan.obstacle()
                    .ifPresentOrElse(
                            why -> call.say("%s is not restored: %s", root, ObjectPages.phrase(why)),
                            () -> call.say("nothing is left to restore"));
            return plan.obstacle().isPresent() ? ExitCode.EXHAUSTED : ExitCode.OK;
        }
        if (dryRun) {
            return ExitCode.OK;
        }
        if (!isConfirmed) {
            ask(plan);
            if (!restore.plan(root, revision, Instant.now()).fingerprint().equals(plan.fingerprint())) {
                call.say("the plan has changed meanwhile; nothing was done");
                return ExitCode.EXHAUSTED;
            }
        }
        return carryOut(restore, plan);
    }

    private void show(RestorePlan plan) throws IOException {
        Records rows = new Records("objects", "action", "kind", "namespace", "name", "note");
        for (RestorePlan.Item item : plan.items()) {
            ObjectKey key = item.key();
            rows.row(
                    item.isRestored() ? Phrase.of("restore") : Phrase.of("skip"),
                    key.kind(),
                    key.namespace(),
                    key.name(),
                    item.notice().<Object>map(ObjectPages::phrase).orElse(""));
        }
        call.report()
                .records(
                        new Facts().number("to_revision", plan.moment()).number("objects_to_restore", plan.count()),
                        rows);
        call.stdout().flush();
        plan.warnings().forEach(warning -> call.say("warning: %s", ObjectPages.phrase(warning)));
    }

    private void ask(RestorePlan plan) throws IOException {
        if (!Confirmation.canBeAsked(call)) {
            throw new UsageException("nothing was changed: there is no terminal to ask at, so confirm with --yes");
        }
        Phrase summary = Phrase.of("objects to restore: %d", plan.count());
        call.here().say(summary);
        if (!Confirmation.isConfirmed(call, summary, Phrase.of("Go on? (yes/no) "))) {
            throw new UsageException("not confirmed; nothing was changed");
        }
    }

    private ExitCode carryOut(Restore restore, RestorePlan plan) {
        try {
            Restore.Result result = restore.run(
                    plan, count -> call.say("objects restored: %d of %d", count, Math.max(count, plan.count())));
            result.skipped()
                    .forEach(key -> call.say(
                            "%s is not restored: %s", key, Phrase.of("it or its owner was written meanwhile")));
            return result.skipped().isEmpty() ? ExitCode.OK : ExitCode.EXHAUSTED;
        } catch (LongboatException | CancellationException e) {
            call.say("the restore has stopped; what is back stays, and the same command does the rest");
            if (e instanceof CancellationException) {
                return ExitCode.UNAVAILABLE;
            }
            throw e;
        }
    }
}
