package dev.longboat.cli.verbs.options;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Sweep;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Confirmation;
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
        SweepQuery sweep = new SweepQuery(keys.keys(call), action, dryRun);
        Optional<String> empty = keys.emptyOption(call);
        if (empty.isPresent() && !dryRun) {
            confirm(
                    call,
                    action instanceof Sweep.Delete ? deleting(empty.get(), keys.isNarrowed()) : removing(empty.get()));
        }
        return run(call, sweep);
    }

    /// Returns what a delete with an empty option does.
    public static Phrase deleting(String option, boolean isNarrowed) {
        return isNarrowed
                ? Phrase.of("--from is empty, so this deletes from the first key on")
                : Phrase.of("%s is empty, so this deletes every key; --all says so on purpose", option);
    }

    private Phrase removing(String option) {
        return keys.isNarrowed()
                ? Phrase.of("--from is empty, so this begins at the first key and cannot be undone")
                : Phrase.of(
                        "%s is empty, so this takes every key and cannot be undone; --all says so on purpose", option);
    }

    /// An empty argument often comes from a variable that is not set. So a person is asked first. A
    /// script goes on, with a warning.
    public static void confirm(Call call, Phrase danger) throws IOException {
        Phrase warning = Phrase.of("warning: %s", danger);
        call.here().say(warning);
        if (Confirmation.canBeAsked(call) && !Confirmation.isConfirmed(call, warning, Phrase.of("Go on? (yes/no) "))) {
            throw new UsageException("not confirmed; nothing was changed");
        }
    }

    /// Runs a given sweep, batch by batch, and reports how many keys were changed.
    public static ExitCode run(Call call, SweepQuery sweep) throws IOException {
        SweepQuery.Batch batch = call.client().sweepBatch(sweep, Optional.empty());
        long changed = batch.keys();
        while (batch.next().isPresent()) {
            batch = next(call, sweep, batch, changed);
            changed += batch.keys();
        }
        call.report()
                .facts(new Facts()
                        .number(sweep.dryRun() ? "keys_that_would_change" : "keys_changed", changed)
                        .number("revision", batch.revision()));
        if (changed > 0 && (sweep.sweep() instanceof Sweep.Keep || sweep.sweep() instanceof Sweep.Before)) {
            warnOfThePast(call);
        }
        if (changed == 0 && isLikeAFolder(sweep.keys())) {
            call.say("this was taken for one key; --prefix names all keys that begin with it");
        }
        return ExitCode.OK;
    }

    /// Says what the removal of some versions of a key does, which no later read will tell.
    public static void warnOfThePast(Call call) {
        call.say("reads and exports of the past answer as if the removed versions had never been written");
    }

    private static boolean isLikeAFolder(KeyRange keys) {
        return keys.single()
                .filter(key -> ShownText.lossy(key.bytes()).endsWith("/"))
                .isPresent();
    }

    private static SweepQuery.Batch next(Call call, SweepQuery sweep, SweepQuery.Batch before, long changed)
            throws IOException {
        try {
            return call.client().sweepBatch(sweep, before.next());
        } catch (LongboatException e) {
            throw SweepStoppedException.after(sweep.dryRun() ? 0 : changed, e);
        }
    }
}
