package dev.longboat.cli.verbs.imports;

import dev.longboat.api.Value;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.VerbException;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.client.LongboatException;
import dev.longboat.formats.FormatException;
import dev.longboat.formats.PairReader;
import dev.longboat.formats.UnexpiredPairs;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Imports a file, standard input or a directory. All of it is read and checked before the first
/// key is stored. Confined to the main thread.
final class FileImport {
    private final Call call;
    private final byte[] prefix;
    private final PairSpool spool;
    private final Facts facts = new Facts();

    FileImport(Call call, byte[] prefix, PairSpool spool) {
        this.call = call;
        this.prefix = prefix;
        this.spool = spool;
    }

    /// Adds what was read to the keys of the server.
    ExitCode add(boolean dryRun) throws IOException {
        if (spool.count() == 0) {
            call.say("nothing to do: the source has no keys");
        }
        if (dryRun) {
            preview();
            return ExitCode.OK;
        }
        call.change().guard();
        commit();
        facts.number("keys_copied", spool.count()).bytes("bytes", spool.bytes());
        call.report()
                .facts(call.change().describe(call, facts.change(call.change().revision())));
        tellLeftovers();
        call.change().sayHowToUndo(call.here());
        return ExitCode.OK;
    }

    /// Puts what was read in the place of the keys of the prefix.
    ExitCode replace(boolean dryRun, boolean isConfirmed) throws IOException {
        Replacement replacement = new Replacement(call, prefix, spool);
        if (dryRun) {
            replacement.preview(facts);
        } else {
            Optional<Phrase> danger = isConfirmed ? Optional.empty() : replacement.danger();
            if (danger.isPresent()) {
                Replacement.confirm(call, danger.get());
            }
            call.change().guard();
            replacement.store(facts);
        }
        return ExitCode.OK;
    }

    /// @param source a path, or `-` for standard input
    void read(String source, FileOptions options) throws IOException {
        PairReader reader = options.reader(prefix);
        UnexpiredPairs sink = options.unexpired(spool);
        if (source.equals("-")) {
            read(call.here().in(), ProcessEnvironment.STANDARD_INPUT, reader, sink);
            return;
        }
        Path path = call.path(source);
        if (!Files.isDirectory(path)) {
            try (InputStream in = Files.newInputStream(path)) {
                read(in, source, reader, sink);
            }
        } else {
            options.requireNone();
            long skipped = DirectoryPairs.read(path, prefix, spool);
            if (skipped > 0) {
                call.say("names that begin with a dot were skipped: %d", skipped);
            }
            facts.text("format", "directory");
        }
    }

    private void read(InputStream in, String name, PairReader reader, UnexpiredPairs sink) throws IOException {
        try {
            PairReader.Summary summary = reader.read(in, name, sink);
            spool.requireDistinctKeys();
            if (summary.linesSkipped() > 0) {
                call.say("lines above the header were skipped: %d", summary.linesSkipped());
            }
            Stream.concat(summary.warnings().stream(), sink.warning().stream())
                    .forEach(warning -> call.say(phrase(warning.kind().sentence(), warning.arguments())));
            facts.text("format", summary.format().toString());
        } catch (FormatException e) {
            throw refusal(e.line() > 0 ? name + ":" + e.line() : name, e);
        }
    }

    static VerbException refusal(Object place, FormatException failure) {
        return refusal(place, phrase(failure.problem().sentence(), failure.arguments()));
    }

    /// Returns a sentence of the module `formats`, whose arguments may have control characters.
    static Phrase phrase(String sentence, List<Object> arguments) {
        return new Phrase(
                sentence,
                arguments.stream()
                        .map(argument -> argument instanceof String text ? ShownText.of(text) : argument)
                        .toList());
    }

    static VerbException refusal(Object place, Phrase why) {
        return new VerbException(
                ExitCode.USAGE, Phrase.of("%s: %s; nothing was changed", ShownText.of(place.toString()), why));
    }

    /// Programs get the released columns, and the difference as counts.
    private void preview() throws IOException {
        facts.number("keys_to_copy", spool.count()).bytes("bytes", spool.bytes());
        Optional<Difference> difference = difference();
        difference.ifPresent(found -> found.count(facts));
        if (difference.isPresent() && call.isTable()) {
            difference.get().list(call, facts);
        } else {
            list();
        }
        if (difference.isPresent()) {
            tellLeftovers();
        }
    }

    /// A file can be checked without a server, and without the right to read.
    private Optional<Difference> difference() throws IOException {
        if (!spool.isSmall()) {
            call.say("not compared with the server: %s", Phrase.of("the source is too large"));
            return Optional.empty();
        }
        try {
            return Optional.of(Difference.ofOwnKeys(call, spool.sorted()));
        } catch (LongboatException e) {
            call.say("not compared with the server: %s", String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void list() throws IOException {
        Records items = new Records("items", "key", "value");
        spool.replay(
                Difference.LISTED_MAX,
                pair -> items.row(
                        GivenKeys.key(pair.key()), Difference.cell(Value.wrap(pair.value()), pair.value().length)));
        call.report().records(facts, items);
        if (spool.count() > Difference.LISTED_MAX) {
            call.say("only the first %d keys are listed", Difference.LISTED_MAX);
        }
    }

    private void tellLeftovers() throws IOException {
        call.stdout().flush();
        if (spool.isSmall() && spool.count() > 0) {
            Leftovers.tell(call, prefix, spool.sorted());
        }
    }

    private void commit() throws IOException {
        try (StatusLine status = new StatusLine(call.here())) {
            BatchWriter writer = new BatchWriter(call, spool.count(), keys -> status.progress(keys, spool.count()));
            try {
                writer.store(spool);
            } catch (LongboatException e) {
                if (writer.keysStored() == 0) {
                    throw e;
                }
                throw new VerbException(ExitCode.of(e), stopped(writer, String.valueOf(e.getMessage())));
            } catch (InterruptedIOException | ClosedByInterruptException _) {
                throw new VerbException(
                        ExitCode.UNAVAILABLE,
                        writer.keysStored() == 0
                                ? Phrase.of("interrupted; nothing was changed")
                                : stopped(writer, Phrase.of("it was interrupted")));
            }
        }
    }

    private Phrase stopped(BatchWriter writer, Object cause) {
        return Phrase.of(
                "the import has stopped after %d of %d keys: %s. Repeat the import, or undo it: lbclient undo %s",
                writer.keysStored(), spool.count(), cause, call.change().name());
    }
}
