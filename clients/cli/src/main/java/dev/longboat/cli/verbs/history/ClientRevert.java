package dev.longboat.cli.verbs.history;

import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.api.View;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Confirmation;
import dev.longboat.cli.run.SweepStoppedException;
import dev.longboat.cli.source.Backup;
import dev.longboat.cli.verbs.options.BackupOptions;
import dev.longboat.client.LongboatException;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/// A revert that the server cannot work out by itself: one from a backup, or of only the missing
/// keys. It shows its plan, asks, and carries it out. It keeps no state: after an interruption, a
/// new plan has what is still missing. Confined to the main thread.
///
/// @param revert has a revision of the call's source
/// @param limit the most keys that the plan lists
record ClientRevert(Call call, Revert revert, boolean onlyMissing, int limit, boolean dryRun, boolean isConfirmed) {
    /// Fails unless the server answers and lets the user revert all these keys, so that neither
    /// shows only after the download, or midway. The server judges the rights before it refuses a
    /// revision that it will never have.
    static void requireRights(Call call, KeyRange keys, boolean dryRun) {
        Revert never = new Revert(keys, Long.MAX_VALUE, true, 0);
        try {
            var _ = dryRun
                    ? call.client().foreseeRevert(never, 0).counts()
                    : call.client().revert(never);
        } catch (LongboatException.InvalidRequest e) {
            if (!e.reason().equals("REVISION_FUTURE")) {
                throw e;
            }
        }
    }

    /// Takes the keys from the server's own past. A read of it passes over what was purged, so the
    /// server is asked for that.
    ExitCode fromHistory() throws IOException {
        Reverted whole =
                call.client().foreseeRevert(revert.without(call.leftOut()), 0).counts();
        if (whole.keys() + whole.unchanged() + whole.unknown() == 0) {
            return RevertVerb.noKeys(call);
        }
        List<LeftKey> named =
                whole.leftAlone().named().stream().filter(LeftKey::isConflict).toList();
        LeftAlone lost = new LeftAlone(0, whole.leftAlone().lost(), 0, 0, named);
        ExitCode code = run(lost, _ -> {});
        return whole.keys() + whole.unchanged() == 0 ? ExitCode.REFUSED : code;
    }

    /// Takes the keys from the backup that some options have opened.
    ExitCode fromBackup(BackupOptions options) throws IOException {
        Backup backup = call.backup().orElseThrow();
        warnIfOfAnotherStore(call);
        View view = View.at(revert.revision());
        if (call.kept(revert.keys()).stream().noneMatch(part -> backup.has(part, view))) {
            call.say(
                    "refused: the backup has no such keys at revision %d; nothing was changed. If they were deleted before, name an earlier moment",
                    revert.revision());
            return ExitCode.REFUSED;
        }
        if (!call.source().hasAny(revert.keys(), view, this::canReturn)) {
            call.say("refused: all these keys had a lease in the backup, so none comes back; nothing was changed");
            return ExitCode.REFUSED;
        }
        return run(LeftAlone.NONE, planned -> options.suggestEarlier(planned.keys() == 0));
    }

    static void warnIfOfAnotherStore(Call call) {
        call.backup().flatMap(Backup::storeId).ifPresent(id -> warnUnlessServed(call, id));
    }

    private static void warnUnlessServed(Call call, String id) {
        try {
            String served = call.client().stat().storeId();
            if (!served.equals(id)) {
                call.say(
                        "warning: %s",
                        Phrase.of("the backup is of another store: its id is %s, and the server's is %s", id, served));
            }
        } catch (LongboatException.NotPermitted _) {
            call.say("whether the backup is of this store is not checked, because you may not read every key");
        }
    }

    /// @param lost the keys that the source of the plan cannot show
    /// @param remarks says more about the plan, before the question
    private ExitCode run(LeftAlone lost, Consumer<Reverted> remarks) throws IOException {
        try (RevertPlan plan = new RevertPlan(call, revert, onlyMissing, true, limit)) {
            RevertPreview preview = plan.make();
            Reverted planned = leaving(preview.counts(), lost);
            if (dryRun || !isConfirmed || planned.keys() == 0) {
                call.report().records(RevertVerb.facts(call, revert, planned), RevertVerb.items(preview.items()));
                call.stdout().flush();
                RevertVerb.sayWhatIsLeftOut(call, preview.items());
            }
            new Receipt(call, planned.leftAlone()).explain();
            explain(planned, plan.bytes());
            remarks.accept(planned);
            if (dryRun || planned.keys() == 0) {
                return ExitCode.OK;
            }
            if (!isConfirmed) {
                Confirmation.require(
                        call,
                        Phrase.of(
                                "keys to create: %d, to change: %d, to delete: %d",
                                planned.created(), planned.changed(), planned.deleted()));
            }
            call.change().guard();
            return carryOut(plan, planned, new RevertWriter(call, View.at(revert.revision())));
        }
    }

    private static Reverted leaving(Reverted counts, LeftAlone more) {
        return counts.plus(new Reverted(0, 0, 0, 0, 0, 0, more));
    }

    private boolean canReturn(KeyValue pair) {
        return pair.version().lease() == 0
                || call.source().deadline(pair.version()).isPresent();
    }

    private void explain(Reverted planned, long bytes) {
        if (planned.keys() + planned.unknown() == 0 && !call.skipped().isEmpty()) {
            call.say("nothing to do for the keys that are not left out");
        } else if (planned.keys() + planned.unknown() == 0) {
            call.say(
                    onlyMissing
                            ? "nothing to do: no key of that moment is missing"
                            : "nothing to do: everything is as it was then");
        } else if ((dryRun || !isConfirmed) && planned.created() > 0 && planned.keys() > planned.created()) {
            call.say("--only-missing would create the missing keys, and change no other");
        }
        if (!RevertWriter.fitsOneRevision(planned.keys(), bytes)) {
            call.say("this takes several revisions, so readers see it in parts; after an interruption, run it again");
        }
    }

    private ExitCode carryOut(RevertPlan plan, Reverted planned, RevertWriter writer) throws IOException {
        try {
            writer.write(plan, planned.keys());
        } catch (IOException | RuntimeException e) {
            call.say("the restore has stopped; what is back stays, and the same command does the rest");
            if (e instanceof LongboatException failure) {
                throw SweepStoppedException.after(writer.written().keys(), failure);
            }
            throw e;
        }
        Reverted written = leaving(writer.written(), planned.leftAlone());
        call.report().records(RevertVerb.facts(call, revert, written), new Receipt(call, written.leftAlone()).rows());
        call.stdout().flush();
        LeftAlone late = writer.written().leftAlone();
        new Receipt(call, late).explain();
        if (late.changed() > 0) {
            call.say("run it again to revert the keys that were written after the plan");
        }
        call.change().sayHowToUndo(call.here());
        return late.changed() > 0 ? ExitCode.EXHAUSTED : ExitCode.OK;
    }
}
