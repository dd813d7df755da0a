package dev.longboat.cli;

import dev.longboat.client.Key;
import dev.longboat.client.KeyRange;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Sweep;
import dev.longboat.client.SweepQuery;
import java.io.IOException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that choose the keys of a sweep, and the sweep itself. Confined to the main thread.
final class SweepKeys {
    @Mixin
    private KeyChoice keys = new KeyChoice();

    @Option(names = "--dry-run", description = "Change nothing; say how many keys would be changed.")
    private boolean dryRun;

    /// Runs the sweep on the chosen keys, batch by batch, and reports how many keys were changed.
    ExitCode run(Call call, Sweep action) throws IOException {
        return run(call, new SweepQuery(keys.keys(call), action, dryRun));
    }

    /// Runs a given sweep, batch by batch, and reports how many keys were changed.
    static ExitCode run(Call call, SweepQuery sweep) throws IOException {
        SweepQuery.Batch batch = call.client().sweepBatch(sweep, Key.of(""));
        long changed = batch.keys();
        while (!batch.isLast()) {
            batch = next(call, sweep, batch, changed);
            changed += batch.keys();
        }
        call.report()
                .facts(new Facts()
                        .number(sweep.dryRun() ? "keys_that_would_change" : "keys_changed", changed)
                        .number("revision", batch.revision()));
        if (changed == 0 && isLikeAFolder(sweep.keys())) {
            call.say("this was taken for one key; --prefix names all keys that begin with it");
        }
        return ExitCode.OK;
    }

    private static boolean isLikeAFolder(KeyRange keys) {
        return keys instanceof KeyRange.Between range
                && range.single().filter(key -> key.text().endsWith("/")).isPresent();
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
