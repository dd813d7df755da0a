package dev.longboat.cli.verbs.imports;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.PathConverter;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.process.ShutdownGuard;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.verbs.options.RevisionRanges;
import dev.longboat.client.Key;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Value;
import dev.longboat.formats.Format;
import dev.longboat.formats.FormatException;
import dev.longboat.formats.PairReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Imports a file, standard input or a directory. All of it is read and checked before the first
/// key is stored. Confined to the main thread.
final class FileImport {
    private static final int LISTED_MAX = 100;
    private static final int LISTED_VALUE_BYTES_MAX = 200;

    private final Call call;
    private final PairSpool spool;
    private final Facts facts = new Facts();

    private FileImport(Call call, PairSpool spool) {
        this.call = call;
        this.spool = spool;
    }

    /// @param source a path, or `-` for standard input
    /// @param format empty if the name or the content shall tell it
    static ExitCode run(
            Call call, String source, Key prefix, Optional<Format> format, List<String> columns, boolean dryRun)
            throws IOException {
        try (PairSpool spool = new PairSpool()) {
            FileImport file = new FileImport(call, spool);
            file.read(source, new PairReader(format, ByteBuffer.wrap(prefix.bytes()), columns));
            if (spool.count() == 0) {
                call.say("nothing to do: the source has no keys");
            }
            if (dryRun) {
                file.preview();
                return ExitCode.OK;
            }
            // The report is within the guard, because a signal ends the process after it.
            try (ShutdownGuard _ = new ShutdownGuard()) {
                return file.store();
            }
        }
    }

    private void read(String source, PairReader reader) throws IOException {
        if (source.equals("-")) {
            read(call.here().in(), ProcessEnvironment.STANDARD_INPUT, reader);
            return;
        }
        Path path = new PathConverter(call.here().env()).convert(source);
        if (!Files.isDirectory(path)) {
            try (InputStream in = Files.newInputStream(path)) {
                read(in, source, reader);
            }
        } else if (reader.format().isPresent() || !reader.columns().isEmpty()) {
            throw new UsageException("the files of a directory are stored as they are; give no --format or --columns");
        } else {
            long skipped = DirectoryPairs.read(path, reader.prefix().array(), spool);
            if (skipped > 0) {
                call.say("names that begin with a dot were skipped: %d", skipped);
            }
            facts.text("format", "directory");
        }
    }

    private void read(InputStream in, String name, PairReader reader) throws IOException {
        try {
            PairReader.Summary summary = reader.read(in, name, spool);
            spool.requireDistinctKeys();
            if (summary.linesSkipped() > 0) {
                call.say("lines above the header were skipped: %d", summary.linesSkipped());
            }
            facts.text("format", summary.format().toString());
        } catch (FormatException e) {
            throw refusal(e.line() > 0 ? name + ":" + e.line() : name, e);
        }
    }

    static ImportException refusal(Object place, FormatException failure) {
        List<Object> arguments = failure.arguments().stream()
                .map(argument -> argument instanceof String text ? ShownText.of(text) : argument)
                .toList();
        return refusal(place, new Phrase(failure.problem().sentence(), arguments));
    }

    static ImportException refusal(Object place, Phrase why) {
        return new ImportException(
                ExitCode.USAGE, Phrase.of("%s: %s; nothing was changed", ShownText.of(place.toString()), why));
    }

    private void preview() throws IOException {
        Records items = new Records("items", "key", "value");
        spool.replay(
                LISTED_MAX,
                pair -> items.row(
                        Key.of(pair.key()),
                        pair.value().length <= LISTED_VALUE_BYTES_MAX
                                ? Value.wrap(pair.value())
                                : call.words().told("(%d bytes)", pair.value().length)));
        call.report().records(facts.number("keys_to_copy", spool.count()).bytes("bytes", spool.bytes()), items);
        if (spool.count() > LISTED_MAX) {
            call.say("only the first %d keys are listed", LISTED_MAX);
        }
    }

    private ExitCode store() throws IOException {
        try {
            report(commit());
            return ExitCode.OK;
        } catch (ImportException e) {
            call.here().say(e.phrase());
            return e.code();
        }
    }

    private void report(RevisionRanges revisions) throws IOException {
        facts.number("keys_copied", spool.count()).bytes("bytes", spool.bytes());
        if (revisions.count() > 1) {
            facts.text("revisions", revisions.toString());
        } else if (revisions.count() == 1) {
            facts.change(revisions.fromNewest(0));
        }
        call.report().facts(facts);
        call.stdout().flush();
        if (revisions.count() > 0) {
            call.say("to take it back: lbclient undo %s", revisions);
        }
    }

    private RevisionRanges commit() throws IOException {
        try (ImportProgress progress = new ImportProgress(call.here(), spool.count())) {
            BatchWriter writer = new BatchWriter(call.client(), progress);
            try {
                spool.replay(spool.count(), writer);
                writer.flush();
                return writer.revisions();
            } catch (LongboatException e) {
                if (writer.keysStored() == 0) {
                    throw e;
                }
                throw new ImportException(ExitCode.of(e), stopped(writer, String.valueOf(e.getMessage())));
            } catch (InterruptedIOException | ClosedByInterruptException _) {
                throw new ImportException(
                        ExitCode.UNAVAILABLE,
                        writer.keysStored() == 0
                                ? Phrase.of("interrupted; nothing was changed")
                                : stopped(writer, Phrase.of("it was interrupted")));
            }
        }
    }

    private Phrase stopped(BatchWriter writer, Object cause) {
        return Phrase.of(
                "the import has stopped after %d of %d keys: %s. Repeat it, or take those back: lbclient undo %s",
                writer.keysStored(), spool.count(), cause, writer.revisions());
    }
}
