package dev.longboat.cli.verbs.retention;

import static dev.longboat.cli.process.UsageException.refuseArgument;
import static dev.longboat.cli.process.UsageException.requireRevision;
import static dev.longboat.cli.process.UsageException.requireRevisionOrZero;
import static dev.longboat.cli.process.UsageException.required;

import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.View;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient erase`. Confined to the main thread.
@Command(
        name = "erase",
        description = {
            "Remove one version of a key permanently; the others stay.",
            "If it is the newest, the key goes back to the version before it, or ends if none is kept. The",
            "store then removes the value from its files.",
            "With --message-of, remove the message of a change and the name of its person instead."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient erase config --rev 41 --dry-run",
            "  lbclient erase config --rev 41",
            "  lbclient erase --message-of 41"
        })
public final class EraseVerb implements Verb {
    @Parameters(index = "0", arity = "0..1", paramLabel = "KEY", description = "The key.")
    private @Nullable String key;

    @Option(
            names = "--rev",
            paramLabel = "N",
            description = "The revision that wrote the version, as lbclient history shows it.")
    private @Nullable Long revision;

    @Option(
            names = "--message-of",
            paramLabel = "N",
            description = "The change whose message is removed. Only administrators may do this.")
    private @Nullable Long change;

    @Option(names = "--dry-run", description = "Change nothing; say what would be done.")
    private boolean dryRun;

    @Override
    public ExitCode run(Call call) throws IOException {
        if (change != null) {
            refuseArgument(key != null || revision != null || dryRun, "--message-of", "KEY, --rev, --dry-run");
            return eraseMessage(call, change);
        }
        String named = required(key, "KEY");
        long written = required(revision, "--rev");
        return eraseVersion(call, call.key(named), written);
    }

    private static ExitCode eraseMessage(Call call, long change) throws IOException {
        requireRevision("--message-of", change);
        if (!call.client().eraseMessage(change)) {
            return call.fail(ExitCode.NOT_FOUND, "not found: change %d has no message", change);
        }
        return call.succeed(new Facts().number("erased_message_of", change));
    }

    private ExitCode eraseVersion(Call call, Key asked, long revision) throws IOException {
        requireRevisionOrZero("--rev", revision);
        boolean isNewest = isLastChangeBefore(call, asked, revision, Long.MAX_VALUE);
        boolean exists =
                isNewest || (revision < Long.MAX_VALUE && isLastChangeBefore(call, asked, revision, revision + 1));
        ValueCopies copies = new ValueCopies(call, asked);
        if (exists) {
            copies.search(revision);
        }
        if (!exists || (!dryRun && !call.client().erase(asked, revision))) {
            call.say(
                    "%s has no version of revision %d; lbclient history lists its versions",
                    ShownText.of(asked), revision);
            return ExitCode.NOT_FOUND;
        }
        call.say("reads and exports of the past answer as if the removed versions had never been written");
        if (isNewest) {
            call.say("this is the newest version: without it, the key has the one before, or ends if none is kept");
        }
        Facts facts = new Facts().number(dryRun ? "would_erase_revision" : "erased_revision", revision);
        copies.report(facts);
        return call.succeed(facts);
    }

    /// Whether the version is the key's last change below a bound. A read at its revision would not
    /// do, because a version that is kept may be older than the horizon.
    private static boolean isLastChangeBefore(Call call, Key asked, long revision, long bound) {
        return call.client().history(new HistoryQuery(asked, View.NEWEST, bound, 1, true)).events().stream()
                .anyMatch(event -> event instanceof KeyEvent.Put && event.revision() == revision);
    }
}
