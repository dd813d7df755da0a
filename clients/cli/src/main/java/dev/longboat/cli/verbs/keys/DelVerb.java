package dev.longboat.cli.verbs.keys;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.SweepStoppedException;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.KeyChoice;
import dev.longboat.cli.verbs.options.NoteOptions;
import dev.longboat.cli.verbs.options.SweepKeys;
import dev.longboat.client.LongboatException;
import dev.longboat.client.internal.SweepQuery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient del`. Confined to the main thread.
@Command(
        name = "del",
        aliases = {"delete", "rm"},
        description = {
            "Delete keys. Their history stays readable at earlier revisions.",
            "Up to 128 keys are deleted all at one revision or not at all; more of them in groups of 128.",
            "With --prefix any number, in batches of up to 1,024 keys. All batches are one change, which one undo takes back."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient del user/7",
            "  lbclient del a b c",
            "  lbclient del --prefix tmp/ --dry-run  (how many it would be)",
            "  lbclient del --prefix tmp/ -m 'clean up after the test'"
        })
public final class DelVerb implements Verb {
    /// The most operations that a transaction may have.
    private static final int GROUP_KEYS_MAX = 128;

    @Parameters(index = "0..*", arity = "0..*", paramLabel = "KEY", description = "The keys.")
    private List<String> keys = new ArrayList<>();

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "All keys with this prefix.")
    private @Nullable String prefix;

    @Option(names = "--dry-run", description = "With --prefix: change nothing; say how many keys would be deleted.")
    private boolean dryRun;

    @Mixin
    private NoteOptions note = new NoteOptions();

    DelVerb with(List<String> keys) {
        this.keys = keys;
        return this;
    }

    @Override
    public Note note() {
        return note.note();
    }

    @Override
    public boolean takesAll() {
        return true;
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        if (call.options().all()) {
            refuseIf(!keys.isEmpty() || prefix != null, "--all is every key; leave KEY and --prefix out");
            return deleteAll(call, "");
        }
        refuseIf(keys.isEmpty() && prefix == null, "missing: %s", "KEY");
        refuseIf(!keys.isEmpty() && prefix != null, "give either a KEY or --prefix, not both");
        if (prefix != null) {
            if (!dryRun) {
                KeyChoice.requireNotEmpty("--prefix", prefix);
            }
            return deleteAll(call, prefix);
        }
        refuseIf(dryRun, "--dry-run belongs to --prefix");
        return deleteNamed(call);
    }

    private ExitCode deleteAll(Call call, String beginning) throws IOException {
        return SweepKeys.run(call, new SweepQuery(call.prefix(beginning).confirmed(), new Sweep.Delete(), dryRun));
    }

    private ExitCode deleteNamed(Call call) throws IOException {
        List<Key> asked = keys.stream().map(call::key).distinct().toList();
        List<Key> deleted = new ArrayList<>();
        if (asked.size() == 1) {
            if (call.change().whole(() -> call.client().delete(asked.getFirst()))) {
                deleted.add(asked.getFirst());
            }
        } else {
            asked.forEach(TransactionScript::notEmpty);
            call.change().guard();
            for (int from = 0; from < asked.size(); from += GROUP_KEYS_MAX) {
                int to = Math.min(asked.size(), from + GROUP_KEYS_MAX);
                deleteGroup(call, asked.subList(from, to), to == asked.size(), deleted);
            }
        }
        call.report().deleted(asked, deleted);
        asked.stream().filter(key -> !deleted.contains(key)).forEach(call::notFound);
        call.change().sayHowToUndoSeveral(call);
        return deleted.isEmpty() ? ExitCode.NOT_FOUND : ExitCode.OK;
    }

    private static void deleteGroup(Call call, List<Key> group, boolean isLast, List<Key> deleted) {
        Operation[] deletes = group.stream().map(Operation::delete).toArray(Operation[]::new);
        Commit commit;
        try {
            commit = call.change().commit(isLast, () -> call.client().commit(Transaction.of(deletes)));
        } catch (LongboatException e) {
            throw SweepStoppedException.after(deleted.size(), e);
        }
        for (int i = 0; i < group.size(); i++) {
            if (commit.results().get(i) instanceof OperationResult.Delete delete && delete.keys() > 0) {
                deleted.add(group.get(i));
            }
        }
    }
}
