package dev.longboat.cli.verbs.options;

import dev.longboat.api.KeyRange;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.View;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.client.LongboatException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// The option that leaves out the prefixes whose history does not reach back to a moment. They are
/// chosen once, so the past and the present of a plan lack the same keys. Confined to the main
/// thread.
public final class SkipOption {
    public static final String NAME = "--skip-forgotten";

    @Option(names = NAME, description = "Leave out the prefixes whose history does not reach back that far.")
    private boolean isGiven;

    public boolean isGiven() {
        return isGiven;
    }

    /// Returns the view for a list or an export. No plan may use it, because a key that it leaves
    /// out would count as absent.
    public View applyTo(View view) {
        return isGiven ? view.skippingForgotten() : view;
    }

    /// Whether the option gets past a failure.
    public static boolean avoids(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(cause -> switch (cause) {
            case RevisionException e -> e.prefix().isPresent();
            case LongboatException e ->
                e.reason().equals("REVISION_TRIMMED") && e.details().containsKey("prefix");
            default -> false;
        });
    }

    /// Runs a list or an export whose view is that of [#applyTo]. If it fails at a key that the
    /// option would leave out, this names the option.
    public ExitCode list(Call call, BackupOptions backup, ViewOptions past, KeyRange keys, BackupOptions.Reading work)
            throws IOException {
        try {
            return backup.read(call, past, List.of(keys), work);
        } catch (RevisionException e) {
            if (e.reason() != RevisionException.Reason.FORGOTTEN) {
                throw e;
            } else if (isGiven) { // A backup is checked before it is read, and need not have every key.
                return backup.read(call, past, List.of(), work);
            }
            throw named(call, e);
        } catch (LongboatException e) {
            throw !isGiven && e.reason().equals("VERSION_FORGOTTEN") ? named(call, e) : e;
        }
    }

    private static StoreException named(Call call, StoreException forgotten) {
        call.say("--skip-forgotten leaves out the keys whose version of that moment is forgotten");
        return forgotten;
    }

    /// Lets a verb read some keys, and names what it leaves out. If that is all of them, the read
    /// is refused, because an empty answer would say that they did not exist.
    ///
    /// @param revision 0 for the newest
    public ExitCode read(Call call, KeyRange keys, long revision, BackupOptions.Reading work) throws IOException {
        List<PrefixHorizon> forgotten = isGiven ? call.source().forgottenAt(keys, revision) : List.of();
        forgotten.forEach(it -> call.say(
                "'%s' is left out, because its history begins with revision %d",
                ShownText.of(it.prefix()), it.oldestRevision()));
        Call skipping = call.skipping(forgotten);
        return !forgotten.isEmpty() && skipping.kept(keys).isEmpty() ? refuse(call) : work.run(skipping);
    }

    public static ExitCode refuse(Call call) {
        return call.fail(ExitCode.REFUSED, "refused: all these keys are left out");
    }

    /// Lets a verb bring keys back to a revision, unless all of them are left out.
    public ExitCode takeBack(Call call, KeyRange keys, long revision, BackupOptions.Reading work) throws IOException {
        return read(call, keys, revision, skipping -> {
            if (!skipping.skipped().isEmpty()) {
                warnOfParts(call);
            }
            return work.run(skipping);
        });
    }

    public static void warnOfParts(Call call) {
        call.say("warning: what is left out stays as it is, so a transaction may be undone only in part");
    }
}
