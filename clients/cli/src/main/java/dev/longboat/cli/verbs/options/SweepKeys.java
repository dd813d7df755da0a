package dev.longboat.cli.verbs.options;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Sweep;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.CommandChange;
import dev.longboat.cli.run.SweepStoppedException;
import dev.longboat.client.LongboatException;
import dev.longboat.client.internal.SweepQuery;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that choose the keys of a sweep, and the sweep itself. Confined to the main thread.
public final class SweepKeys {
    @Mixin
    private KeyChoice keys = new KeyChoice();

    @Option(names = "--dry-run", description = "Change nothing; say how many keys would be changed.")
    private boolean dryRun;

    /// Runs the sweep on the chosen keys, batch by batch, and reports how many keys were changed.
    public ExitCode run(Call call, Sweep action) throws IOException {
        return run(call, new SweepQuery(keys.keysToChange(call, dryRun), action, dryRun));
    }

    /// Runs a given sweep, batch by batch, and reports how many keys were changed.
    public static ExitCode run(Call call, SweepQuery sweep) throws IOException {
        CommandChange change = call.change();
        boolean canBeUndone = sweep.sweep() instanceof Sweep.Delete && !sweep.dryRun();
        if (canBeUndone) {
            change.guard();
        }
        long changed = 0;
        Optional<Key> from = Optional.empty();
        do {
            SweepQuery.Batch batch = batch(call, sweep, from, changed);
            changed += batch.keys();
            change.add(batch.keys() > 0 && !sweep.dryRun() ? batch.revision() : 0);
            from = batch.next();
        } while (from.isPresent());
        Facts facts = new Facts()
                .number(sweep.dryRun() ? "keys_that_would_change" : "keys_changed", changed)
                .change(change.last());
        call.report().facts(canBeUndone ? change.describe(call, facts) : change.list(facts));
        if (canBeUndone) {
            change.sayHowToUndoSeveral(call);
        }
        if (changed == 0 && isLikeAFolder(sweep.keys())) {
            call.say("this was taken for one key; --prefix names all keys that begin with it");
        }
        return ExitCode.OK;
    }

    private static boolean isLikeAFolder(KeyRange keys) {
        return keys.single()
                .filter(key -> ShownText.lossy(key.bytes()).endsWith("/"))
                .isPresent();
    }

    /// The server itself marks the first batch of a delete that needs more.
    private static SweepQuery.Batch batch(Call call, SweepQuery sweep, Optional<Key> from, long changed) {
        CommandChange.Writing<SweepQuery.Batch, RuntimeException> batch =
                () -> call.client().sweepBatch(sweep, from);
        try {
            return sweep.sweep() instanceof Sweep.Delete
                    ? call.change().part(true, batch)
                    : call.change().whole(batch);
        } catch (LongboatException e) {
            throw SweepStoppedException.after(sweep.dryRun() ? 0 : changed, e);
        }
    }
}
