package dev.longboat.cli.verbs.options;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Sweep;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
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
        SweepQuery.Batch batch = call.client().sweepBatch(sweep, Optional.empty());
        long changed = 0;
        RevisionRanges revisions = new RevisionRanges();
        while (true) {
            changed += batch.keys();
            if (batch.keys() > 0 && !sweep.dryRun()) {
                revisions.add(batch.revision());
            }
            if (batch.next().isEmpty()) {
                break;
            }
            batch = next(call, sweep, batch, changed);
        }
        Facts facts = new Facts()
                .number(sweep.dryRun() ? "keys_that_would_change" : "keys_changed", changed)
                .change(revisions.count() == 0 ? 0 : revisions.last());
        if (revisions.count() > 1) {
            facts.text("revisions", revisions.toString());
        }
        call.report().facts(facts);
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

    private static SweepQuery.Batch next(Call call, SweepQuery sweep, SweepQuery.Batch before, long changed)
            throws IOException {
        try {
            return call.client().sweepBatch(sweep, before.next());
        } catch (LongboatException e) {
            throw SweepStoppedException.after(sweep.dryRun() ? 0 : changed, e);
        }
    }
}
