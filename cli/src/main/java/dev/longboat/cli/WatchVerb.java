package dev.longboat.cli;

import dev.longboat.client.KeyValue;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Progress;
import dev.longboat.client.View;
import dev.longboat.client.Watch;
import dev.longboat.client.WatchBatch;
import dev.longboat.client.WatchEvent;
import dev.longboat.client.WatchQuery;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Implements `lbclient watch`. Confined to the main thread.
@Command(
        name = "watch",
        description = {
            "Tell what happens to keys, a line for each change, from now on or from an earlier revision on.",
            "Ctrl-C or --count ends it. After a broken connection it goes on where it was.",
            "A command after -- is run for each change: it reads the value from standard input, and finds the rest in",
            "LONGBOAT_EVENT (put or deleted), LONGBOAT_KEY and LONGBOAT_REVISION. If it fails, the watch ends with its",
            "exit code."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient watch user/7",
            "  lbclient watch --prefix user/ --previous",
            "  lbclient watch --prefix '' --from-rev 1 -o json   (all that is kept of the past, then what comes)",
            "  lbclient watch job/9 --count 1                    (waits for one change)",
            "  lbclient watch --prefix conf/ -- ./reload.sh      (for each change)"
        })
final class WatchVerb implements Verb {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private KeyChoice keys = new KeyChoice();

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "A command and its arguments, after --.")
    private List<String> command = new ArrayList<>();

    @Option(
            names = "--from-rev",
            paramLabel = "N",
            description = "Begin with what happened at this revision; default: what comes now.")
    private long fromRevision;

    @Option(names = "--previous", description = "Also say what was there before each change.")
    private boolean previous;

    @Option(names = "--keys-only", description = "Leave the values out.")
    private boolean keysOnly;

    @Option(names = "--count", paramLabel = "N", description = "End after this many changes; default: never.")
    private long count;

    @Override
    public ExitStatus run(Call call) throws IOException {
        if (fromRevision < 0) {
            throw new UsageException("%s: a revision is never negative: %d", "--from-rev", fromRevision);
        }
        if (count < 0) {
            throw new UsageException("--count: a number of changes is never negative: %d", count);
        }
        List<String> reaction = reaction();
        WatchQuery query = WatchQuery.of(keys.keys(call)).from(fromRevision);
        query = previous ? query.withPrevious() : query;
        query = keysOnly ? query.withoutValues() : query;
        long left = count == 0 ? Long.MAX_VALUE : count;
        try (Watch watch = call.client().watch(query)) {
            while (left > 0 && watch.hasNext()) {
                WatchBatch batch = watch.next();
                for (WatchEvent event : batch.events()
                        .subList(0, (int) Math.min(left, batch.events().size()))) {
                    left--;
                    if (reaction.isEmpty()) {
                        call.report().change(event, keysOnly);
                        continue;
                    }
                    ExitStatus ended = react(call, reaction, event);
                    if (ended.number() != 0) {
                        call.say("the command failed at revision %d, which ends the watch", event.revision());
                        return ended;
                    }
                }
                call.paper().flush();
            }
        } catch (LongboatException.Cancelled e) {
            if (!Thread.currentThread().isInterrupted()) {
                throw e;
            }
            // The user pressed Ctrl-C in a shell, which is the normal way to end a watch.
        }
        return ExitCode.OK;
    }

    /// Returns the command to run for each change. A command must follow `--`, so that a second key
    /// is not taken for one.
    private List<String> reaction() {
        List<String> words = keys.command(command);
        if (!words.isEmpty()
                && !spec.commandLine().getParseResult().originalArgs().contains("--")) {
            throw new UsageException("one argument too many: '%s'", words.getFirst());
        }
        return words;
    }

    private ExitStatus react(Call call, List<String> reaction, WatchEvent event) throws IOException {
        Map<String, String> environment = Map.of(
                "LONGBOAT_EVENT", event instanceof WatchEvent.Put ? "put" : "deleted",
                "LONGBOAT_KEY", ShownText.of(event.key()),
                "LONGBOAT_REVISION", Long.toString(event.revision()));
        Program program = Program.start(call.here(), reaction, environment, Redirect.PIPE);
        program.feed(in -> {
            if (event instanceof WatchEvent.Put put && !keysOnly) {
                value(call, put.now(), in);
            }
        });
        return program.await();
    }

    /// Writes the value of a pair. A value that was too long for the watch is fetched first.
    private static void value(Call call, KeyValue pair, OutputStream to) throws IOException {
        if (pair.valueOmitted()) {
            call.client().getStream(pair.key(), View.at(pair.version().revision()), to, Progress.SILENT);
        } else {
            pair.value().writeTo(to);
        }
    }
}
