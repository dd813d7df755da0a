package dev.longboat.cli.verbs.history;

import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.UndoPreview;
import dev.longboat.api.Undone;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.GapNotice;
import dev.longboat.cli.verbs.options.RevisionRanges;
import dev.longboat.cli.verbs.options.SkipOption;
import dev.longboat.client.LongboatException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient undo`. Confined to the main thread.
@Command(
        name = "undo",
        description = {
            "Undo what one or several revisions did, in one new revision.",
            "Keys that another revision has changed since, or whose lease has ended, are named and left alone.",
            "If all keys are left alone, the exit code is 5. An undo can be undone, too."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient undo 48211",
            "  lbclient undo 48211-48230 --prefix config/ --dry-run",
            "  lbclient undo 48211 --in-etcd",
            "  lbclient timeline --large  (which revisions changed many keys)"
        })
public final class UndoVerb implements Verb {
    private static final int LISTED = 100;

    @Parameters(
            index = "0",
            paramLabel = "REVISION",
            description = "The revision whose changes are undone, or several, such as 7-9,12.")
    private String revisions = "";

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only the keys that begin with this.")
    private @Nullable String prefix;

    @Mixin
    private SkipOption skip = new SkipOption();

    @Option(names = "--in-etcd", description = EtcdDialog.HELP)
    private boolean inEtcd;

    @Option(
            names = {"-y", "--yes"},
            description = "With --in-etcd: do not ask.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Change nothing; say what would be done.")
    private boolean dryRun;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "With --dry-run: the most keys to list, up to 1000; default 100.")
    private int limit = LISTED;

    @Override
    public ExitCode run(Call call) throws IOException {
        if (limit < 0) {
            throw new UsageException("--limit: a limit is never negative: %d", limit);
        }
        Revisions asked = RevisionRanges.parse("REVISION", revisions);
        if ("".equals(prefix)) {
            throw new UsageException("--prefix is empty, so nothing was changed; to mean every key, leave it out");
        }
        Undo undo = prefix == null ? Undo.of(asked) : Undo.of(asked).within(call.prefix(prefix));
        new GapNotice(call).across(undo.keys(), asked.first() - 1, asked.last());
        return skip.takeBack(call, undo.keys(), asked.first() - 1, it -> takeBack(it, undo));
    }

    private ExitCode takeBack(Call call, Undo undo) throws IOException {
        if (inEtcd) {
            return new EtcdDialog(call, limit, dryRun, yes).undo(undo);
        }
        try {
            if (dryRun) {
                return preview(call, undo);
            }
            return report(call, undo, call.client().undo(undo.without(call.leftOut())));
        } catch (LongboatException e) {
            if (SkipOption.avoids(e)) {
                call.say(
                        "what is undone may have changed keys whose past is forgotten; --prefix limits the undo to other keys");
            }
            throw e;
        }
    }

    private ExitCode preview(Call call, Undo undo) throws IOException {
        UndoPreview preview = call.client().foreseeUndo(undo.without(call.leftOut()), limit);
        call.report().records(counts(preview.counts()), RevertVerb.items(preview.items()), left(preview.counts()));
        preview.counts().leftKeys().forEach(key -> call.say("would be left alone: %s", ShownText.of(key)));
        RevertVerb.sayWhatIsLeftOut(call, preview.items());
        EtcdDialog.warnOfCopy(call);
        return outcome(call, undo, preview.counts());
    }

    private static ExitCode report(Call call, Undo undo, Undone undone) throws IOException {
        call.report().records(counts(undone), left(undone));
        return outcome(call, undo, undone);
    }

    private static Facts counts(Undone undone) {
        return new Facts()
                .change(undone.revision())
                .number("keys_changed", undone.keys())
                .number("keys_left", undone.left());
    }

    private static Records left(Undone undone) {
        Records left = new Records("left", "key");
        undone.leftKeys().forEach(left::row);
        return left;
    }

    private static ExitCode outcome(Call call, Undo undo, Undone undone) {
        if (undone.left() > 0) {
            call.say(
                    "keys that were changed since, that had a lease, or whose past is no longer kept, were left alone");
        } else if (undone.keys() + undone.unchanged() == 0 && !call.skipped().isEmpty()) {
            return SkipOption.refuse(call);
        } else if (undone.keys() == 0 && !call.skipped().isEmpty()) {
            call.say("nothing to do for the keys that are not left out");
        } else if (undone.keys() == 0) {
            call.say(
                    "nothing to do: the keys are as they were before revision %d",
                    undo.revisions().first());
        }
        boolean allAreLeft = undone.left() > 0 && undone.keys() + undone.unchanged() == 0;
        return allAreLeft ? ExitCode.EXHAUSTED : ExitCode.OK;
    }
}
