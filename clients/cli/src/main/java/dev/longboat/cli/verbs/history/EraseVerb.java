package dev.longboat.cli.verbs.history;

import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.View;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient erase`. Confined to the main thread.
@Command(
        name = "erase",
        description = {
            "Remove one version of a key permanently; the others stay.",
            "If it is the newest, the key goes back to the version before it, or ends if none is kept. The",
            "store then removes the value from its files."
        },
        footer = {"", "Examples:", "  lbclient erase config --rev 41 --dry-run", "  lbclient erase config --rev 41"})
public final class EraseVerb implements Verb {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Option(
            names = "--rev",
            required = true,
            paramLabel = "N",
            description = "The revision that wrote the version, as lbclient history shows it.")
    private long revision;

    @Option(names = "--dry-run", description = "Change nothing; say what would be done.")
    private boolean dryRun;

    @Override
    public ExitCode run(Call call) throws IOException {
        if (revision < 0) {
            throw new UsageException("%s: a revision is never negative: %d", "--rev", revision);
        }
        Key asked = call.key(key);
        boolean isNewest = isLastChangeBefore(call, asked, Long.MAX_VALUE);
        boolean exists = isNewest || (revision < Long.MAX_VALUE && isLastChangeBefore(call, asked, revision + 1));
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
        call.report().facts(facts);
        return ExitCode.OK;
    }

    /// Whether the version is the key's last change below a bound. A read at its revision would not
    /// do, because a version that is kept may be older than the horizon.
    private boolean isLastChangeBefore(Call call, Key asked, long bound) {
        return call.client().history(new HistoryQuery(asked, View.NEWEST, bound, 1, true)).events().stream()
                .anyMatch(event -> event instanceof KeyEvent.Put && event.revision() == revision);
    }
}
