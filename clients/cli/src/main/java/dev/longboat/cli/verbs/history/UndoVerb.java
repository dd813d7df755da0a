package dev.longboat.cli.verbs.history;

import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.requireLimit;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.UndoPreview;
import dev.longboat.api.Undone;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.RevisionRanges;
import dev.longboat.cli.run.SweepStoppedException;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.GapNotice;
import dev.longboat.cli.verbs.options.NoteOptions;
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
            "Take back a change whole, however many keys and revisions it has.",
            "If a key has changed since, nothing is written, and the exit code is 5. An undo can be undone, too."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient history --prefix config/  (the numbers of the changes)",
            "  lbclient undo 48211 -m 'wrong folder'",
            "  lbclient undo 48211 --skip-conflicts",
            "  lbclient undo 48211-48230 --prefix config/ --dry-run",
            "  lbclient undo 48211 --in-etcd"
        })
public final class UndoVerb implements Verb {
    static final String SKIP_CONFLICTS = "--skip-conflicts";

    private static final int LISTED = 100;

    @Parameters(
            index = "0",
            paramLabel = "REVISION",
            description = "The number of the change or any of its revisions, or several, such as 7-9,12.")
    private String revisions = "";

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only the keys that begin with this.")
    private @Nullable String prefix;

    @Option(names = SKIP_CONFLICTS, description = "Leave the keys alone that have changed since, and undo the others.")
    private boolean skipsConflicts;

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

    @Mixin
    private NoteOptions note = new NoteOptions();

    @Override
    public Note note() {
        return note.note();
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        requireLimit(limit);
        Revisions asked = RevisionRanges.parse("REVISION", revisions);
        refuseIf("".equals(prefix), "--prefix is empty, so nothing was changed; to mean every key, leave it out");
        if (inEtcd) {
            note.refuse("--in-etcd");
        }
        Undo whole = prefix == null ? Undo.of(asked) : Undo.of(asked).within(call.prefix(prefix));
        Undo undo = skipsConflicts ? whole.skippingConflicts() : whole;
        new GapNotice(call).across(undo.keys(), asked.first() - 1, asked.last());
        return skip.takeBack(call, undo.keys(), asked.first() - 1, it -> takeBack(it, undo));
    }

    private ExitCode takeBack(Call call, Undo undo) throws IOException {
        if (inEtcd) {
            return new EtcdDialog(call, limit, dryRun, yes).undo(undo);
        }
        try {
            Undo kept = undo.without(call.leftOut());
            return dryRun ? preview(call, kept) : carryOut(call, kept);
        } catch (LongboatException e) {
            if (SkipOption.avoids(e)) {
                call.say(
                        "what is undone may have changed keys whose past is forgotten; --prefix limits the undo to other keys");
            }
            throw e;
        }
    }

    private ExitCode preview(Call call, Undo undo) throws IOException {
        UndoPreview preview = call.client().foreseeUndo(undo, limit);
        Undone counts = preview.counts();
        Receipt receipt = new Receipt(call, counts.leftAlone());
        call.report().records(facts(counts, receipt), RevertVerb.items(preview.items()), receipt.rows());
        call.stdout().flush();
        RevertVerb.sayWhatIsLeftOut(call, preview.items());
        EtcdDialog.warnOfCopy(call);
        return !skipsConflicts && counts.leftAlone().conflicts() > 0
                ? refuse(call, receipt)
                : outcome(call, undo, counts, receipt);
    }

    private ExitCode carryOut(Call call, Undo undo) throws IOException {
        Takeback work = new Takeback(call);
        Undone undone;
        try {
            undone = work.run(() ->
                    call.client().undo(undo, it -> work.advanced(it.change(), it.revision(), it.keys())));
        } catch (LongboatException.Conflict e) {
            return explainConflict(call, undo, 0, e);
        } catch (SweepStoppedException e) {
            if (e.getCause() instanceof LongboatException.Conflict) {
                return explainConflict(call, undo, e.keysChanged(), e);
            }
            throw e;
        }
        call.change().add(undone.change(), undone.revision());
        Receipt receipt = new Receipt(call, undone.leftAlone());
        call.report().records(call.change().describe(call, facts(undone, receipt)), receipt.rows());
        call.stdout().flush();
        ExitCode code = outcome(call, undo, undone, receipt);
        call.change().sayHowToUndoSeveral(call);
        return code;
    }

    /// The server's refusal is only a text, so a preview supplies the keys, in the user's language
    /// and format.
    private ExitCode explainConflict(Call call, Undo undo, long keysChanged, RuntimeException failure)
            throws IOException {
        Receipt receipt =
                new Receipt(call, call.client().foreseeUndo(undo, 0).counts().leftAlone());
        boolean isUnexplained = receipt.left().changed() == 0 && !call.client().keepsNotes(); // As by 1.5.0.
        if (skipsConflicts || receipt.left().conflicts() == 0 || isUnexplained) {
            throw failure;
        }
        if (!call.isTable()) {
            Facts facts = new Facts().change(call.change().last()).number("keys_changed", keysChanged);
            call.report().records(call.change().describe(call, receipt.count(facts)), receipt.rows());
            call.stdout().flush();
        }
        if (keysChanged == 0) {
            return refuse(call, receipt);
        }
        receipt.explainConflicts();
        sayStopped(call, keysChanged);
        call.change().sayHowToUndoPart(call.here(), ExitCode.EXHAUSTED);
        return ExitCode.EXHAUSTED;
    }

    private static ExitCode refuse(Call call, Receipt receipt) {
        receipt.explainConflicts();
        return refuse(call);
    }

    static ExitCode refuse(Call call) {
        call.say("refused: nothing was changed; to undo only the other keys, add %s", SKIP_CONFLICTS);
        return ExitCode.EXHAUSTED;
    }

    static void sayStopped(Call call, long keysChanged) {
        call.say(
                "stopped midway by a conflict: keys changed: %d; to continue with the other keys, add %s",
                keysChanged, SKIP_CONFLICTS);
    }

    private static Facts facts(Undone undone, Receipt receipt) {
        return receipt.count(new Facts().change(undone.revision()).number("keys_changed", undone.keys()));
    }

    private static ExitCode outcome(Call call, Undo undo, Undone undone, Receipt receipt) {
        receipt.explain();
        if (undone.keys() > 0) {
            return ExitCode.OK;
        } else if (undone.left() > 0) {
            return ExitCode.EXHAUSTED;
        } else if (undone.unchanged() == 0
                && call.skipped().isEmpty()
                && !undo.keys().equals(KeyRange.all())) {
            call.say("that change has written no key with this prefix, so nothing was undone");
            return ExitCode.NOT_FOUND;
        } else if (call.skipped().isEmpty()) {
            call.say(
                    "nothing to do: the keys are as they were before revision %d",
                    undo.revisions().first());
        } else if (undone.unchanged() == 0) {
            return SkipOption.refuse(call);
        } else {
            call.say("nothing to do for the keys that are not left out");
        }
        return ExitCode.OK;
    }
}
