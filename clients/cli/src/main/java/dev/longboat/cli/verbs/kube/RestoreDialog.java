package dev.longboat.cli.verbs.kube;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Confirmation;
import dev.longboat.kube.Notice;
import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.ObjectKey;
import dev.longboat.kube.Restore;
import dev.longboat.kube.RestorePlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Shows the plan of a restore or an undo, asks, carries it out, and says what is still missing.
/// Confined to the main thread.
///
/// @param options what each command that is proposed must repeat
record RestoreDialog(
        Call call, Restore restore, KubeProgress progress, String options, boolean dryRun, boolean isConfirmed) {
    /// @param planner makes the plan, and makes it again after the question
    /// @param check fails if the target must not be written after the question
    /// @param root the object that a restore names
    ExitCode run(Supplier<RestorePlan> planner, Runnable check, Optional<ObjectKey> root) throws IOException {
        RestorePlan plan = planner.get();
        progress.clear();
        show(plan);
        if (plan.count() == 0) {
            return explainEmpty(plan, root);
        }
        if (dryRun || !isConfirmed) {
            sayWhatIsMissing(plan.incomplete(), plan);
        }
        if (dryRun) {
            return ExitCode.OK;
        }
        if (!isConfirmed) {
            Confirmation.require(call, Phrase.of("objects to restore: %d", plan.count()));
            check.run();
            String shown = plan.fingerprint();
            plan = planner.get();
            progress.clear();
            if (!plan.fingerprint().equals(shown)) {
                return call.fail(ExitCode.EXHAUSTED, "the plan has changed meanwhile; nothing was done");
            }
        }
        return carryOut(plan);
    }

    private ExitCode explainEmpty(RestorePlan plan, Optional<ObjectKey> root) {
        Optional<Notice> obstacle = root.flatMap(plan::obstacle);
        List<RestorePlan.Item> others = plan.incomplete().stream()
                .filter(item -> !root.equals(Optional.of(item.key())))
                .toList();
        if (obstacle.isPresent()) {
            call.say("%s is not restored: %s", root.orElseThrow(), phrase(obstacle.get()));
        } else if (others.isEmpty() && plan.elsewhere().isEmpty()) {
            call.say("nothing is left to restore");
            if (restore.source().isBackup()) {
                call.say(
                        "what was lost before revision %d comes back only from an earlier moment or backup",
                        plan.moment());
            }
        } else {
            call.say("this plan writes no object");
        }
        sayWhatIsMissing(others, plan);
        boolean isCutOff = plan.elsewhere().stream()
                .anyMatch(it -> it.reason() == Reason.HISTORY_BEGINS || it.reason() == Reason.BACKUP_BEGINS);
        return obstacle.isPresent() || (root.isEmpty() && !others.isEmpty()) || isCutOff
                ? ExitCode.EXHAUSTED
                : ExitCode.OK;
    }

    private void show(RestorePlan plan) throws IOException {
        Records rows = new Records("objects", "action", "kind", "namespace", "name", "note", "fields");
        List<String> footnotes = new ArrayList<>();
        for (RestorePlan.Item item : plan.items()) {
            ObjectKey key = item.key();
            rows.row(
                    word(item.action()),
                    key.kind(),
                    key.namespace(),
                    key.name(),
                    item.notice()
                            .<Object>map(it -> call.isTable() ? brief(it, footnotes) : phrase(it))
                            .orElse(""),
                    String.join(", ", item.fields()));
        }
        Records notices = new Records("notices", "reason", "note");
        Stream.concat(plan.warnings().stream(), plan.elsewhere().stream())
                .forEach(it -> notices.row(it.reason().name(), phrase(it)));
        Facts head = new Facts().number("to_revision", plan.moment()).number("objects_to_restore", plan.count());
        if (call.isTable()) {
            call.report().records(head, rows);
            for (String footnote : footnotes) {
                call.stdout().line(footnote);
            }
        } else {
            call.report().records(head, rows, notices);
        }
        call.stdout().flush();
        plan.warnings().forEach(warning -> call.say("warning: %s", phrase(warning)));
    }

    private static Phrase word(RestorePlan.Action action) {
        return switch (action) {
            case RESTORE -> Phrase.of("restore");
            case REVERT -> Phrase.of("revert");
            case REPLACE -> Phrase.of("replace");
            case SKIP -> Phrase.of("skip");
        };
    }

    private ExitCode carryOut(RestorePlan plan) {
        try {
            Restore.Result result = restore.run(plan);
            sayWhatIsMissing(result.incomplete(), result.plan());
            return result.skipped().isEmpty() ? ExitCode.OK : ExitCode.EXHAUSTED;
        } catch (RuntimeException e) {
            call.say("the restore has stopped; what is back stays, and the same command does the rest");
            throw e;
        }
    }

    private void sayWhatIsMissing(List<RestorePlan.Item> incomplete, RestorePlan plan) {
        Map<Notice, List<ObjectKey>> byReason = new LinkedHashMap<>();
        incomplete.forEach(item -> byReason.computeIfAbsent(item.notice().orElseThrow(), _ -> new ArrayList<>())
                .add(item.key()));
        byReason.forEach(
                (why, keys) -> call.say("not as it was: %s: %s", ShownText.of(ObjectKey.names(keys)), phrase(why)));
        plan.elsewhere().forEach(notice -> call.say(phrase(notice)));
    }

    private Phrase phrase(Notice notice) {
        return ObjectPages.phrase(notice.withOptions(options));
    }

    /// Moves the commands of a note into footnotes, because they would make all rows too wide.
    private Phrase brief(Notice notice, List<String> footnotes) {
        List<String> arguments = new ArrayList<>();
        for (String argument : notice.withOptions(options).arguments()) {
            if (argument.startsWith(Notice.COMMAND)) {
                arguments.add("[" + (footnotes.size() + 1) + "]");
                footnotes.add(arguments.getLast() + " " + ShownText.of(argument));
            } else {
                arguments.add(argument);
            }
        }
        return ObjectPages.phrase(new Notice(notice.reason(), arguments));
    }
}
