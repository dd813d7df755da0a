package dev.longboat.cli.verbs.keys;

import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.requireRevisionOrZero;

import dev.longboat.api.Key;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.JsonReport;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.output.TableReport;
import dev.longboat.cli.output.UnfitOutputException;
import dev.longboat.cli.process.ChildProcess;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ExitStatus;
import dev.longboat.cli.process.Host;
import dev.longboat.cli.process.ShutdownGuard;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.KeyChoice;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Progress;
import dev.longboat.disk.internal.Platform;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient watch`. Confined to the main thread.
@Command(
        name = "watch",
        description = {
            "Show what happens to keys, a line for each change, from now on or from an earlier revision on.",
            "Ctrl-C or --count ends it. After a broken connection it resumes where it was.",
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
public final class WatchVerb implements Verb {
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

    @Option(names = "--forever", description = "Wait for the server through any outage, instead of giving up.")
    private boolean forever;

    @Option(
            names = "--skip-forgotten",
            description = "Pass over changes that a trim or the retention newest-N has removed, instead of failing.")
    private boolean skipsForgotten;

    @Override
    public ExitStatus run(Call call) throws IOException {
        requireRevisionOrZero("--from-rev", fromRevision);
        refuseIf(count < 0, "--count: a number of changes is never negative: %d", count);
        List<String> reaction = command();
        boolean showsPrevious = call.report() instanceof TableReport || call.report() instanceof JsonReport;
        refuseIf(
                previous && !(reaction.isEmpty() && showsPrevious),
                "--previous needs -o table, json or ndjson, and no command");
        WatchQuery query = WatchQuery.of(keys.keys(call)).from(fromRevision);
        query = previous ? query.withPrevious() : query;
        query = keysOnly ? query.withoutValues() : query;
        query = skipsForgotten ? query.skippingForgotten() : query;
        long left = count == 0 ? Long.MAX_VALUE : count;
        try (Watch watch = open(call, query)) {
            while (left > 0 && watch.hasNext()) {
                WatchBatch batch = watch.next();
                for (WatchEvent event : batch.events()
                        .subList(0, (int) Math.min(left, batch.events().size()))) {
                    left--;
                    if (reaction.isEmpty()) {
                        call.report().change(keysOnly ? event : event.map(call.report()::complete), keysOnly);
                        continue;
                    }
                    ExitStatus ended = react(call, reaction, event);
                    if (ended.number() != 0) {
                        return ended;
                    }
                }
                call.stdout().flush();
            }
        } catch (LongboatException.Cancelled e) {
            if (!Thread.currentThread().isInterrupted()) {
                throw e;
            }
            // The user pressed Ctrl-C in a shell, which is the normal way to end a watch.
        }
        return ExitCode.OK;
    }

    private Watch open(Call call, WatchQuery query) {
        LongboatClient client = call.client();
        return forever
                ? client.watchForever(
                        query, lost -> call.say("waiting for the server: %s", String.valueOf(lost.getMessage())))
                : client.watch(query);
    }

    @Override
    public List<String> command() {
        command = keys.command(command);
        return command;
    }

    /// Runs the command for a change, and says why if that ends the watch.
    private ExitStatus react(Call call, List<String> reaction, WatchEvent event) throws IOException {
        Optional<ChildProcess> program = Optional.empty();
        try {
            program = start(call, reaction, event);
        } finally {
            if (program.isEmpty()) {
                call.say("the command was not run for revision %d, which ends the watch", event.revision());
            }
        }
        if (program.isEmpty()) {
            return call.removed(event.key());
        }
        ExitStatus ended = program.get().await();
        if (ended.number() != 0) {
            call.say("the command failed at revision %d, which ends the watch", event.revision());
        }
        return ended;
    }

    /// Starts the command with the value of a change. Returns empty if that has been removed.
    private Optional<ChildProcess> start(Call call, List<String> reaction, WatchEvent event) throws IOException {
        if (event instanceof WatchEvent.Put put
                && !keysOnly
                && !put.now().value().isLoaded()) {
            return startFetching(call, reaction, put);
        }
        ChildProcess program = ChildProcess.start(call.here(), reaction, environment(call, event), Redirect.PIPE);
        program.feed(in -> {
            if (event instanceof WatchEvent.Put put && !keysOnly) {
                put.now().value().writeTo(in);
            }
        });
        return Optional.of(program);
    }

    /// Fetches a value that was too long for the watch into a file, and only then starts the
    /// command. Behind a pipe, it would take a download that broke off for the whole value.
    private static Optional<ChildProcess> startFetching(Call call, List<String> reaction, WatchEvent.Put put)
            throws IOException {
        try (ShutdownGuard _ = new ShutdownGuard()) {
            Path file = Platform.here()
                    .createPrivateTempFile(Path.of(System.getProperty("java.io.tmpdir")), "lbclient-", ".part");
            ChildProcess program = null;
            try {
                if (fetch(call, put, file)) {
                    program = ChildProcess.start(
                            call.here(), reaction, environment(call, put), Redirect.from(file.toFile()));
                }
                return Optional.ofNullable(program);
            } finally {
                if (program == null) {
                    Files.deleteIfExists(file);
                } else {
                    program.discard(file);
                }
            }
        }
    }

    /// Returns whether the file has the value of the change. After an erase, a read finds an older
    /// version in its place.
    private static boolean fetch(Call call, WatchEvent.Put put, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            return call.client()
                    .getStream(put.key(), View.at(put.revision()), out, Progress.SILENT)
                    .filter(found -> found.revision() == put.now().version().revision())
                    .isPresent();
        }
    }

    private static Map<String, String> environment(Call call, WatchEvent event) throws UnfitOutputException {
        return Map.of(
                "LONGBOAT_EVENT", event instanceof WatchEvent.Put ? "put" : "deleted",
                "LONGBOAT_KEY", call.options().escapes() ? ShownText.of(event.key()) : exactly(event.key()),
                "LONGBOAT_REVISION", Long.toString(event.revision()));
    }

    private static String exactly(Key key) throws UnfitOutputException {
        if (key.isText() && Host.here().fitsVariable(key.text())) {
            return key.text();
        }
        throw new UnfitOutputException(Phrase.of(
                "LONGBOAT_KEY cannot hold the bytes of '%s'; with --escapes it has every key as tables show it",
                ShownText.of(key)));
    }
}
