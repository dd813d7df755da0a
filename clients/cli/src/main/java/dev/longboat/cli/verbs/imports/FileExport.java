package dev.longboat.cli.verbs.imports;

import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.verbs.options.SkipOption;
import dev.longboat.formats.Format;
import dev.longboat.formats.FormatException;
import dev.longboat.formats.Pair;
import dev.longboat.formats.PairWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// Writes keys to standard output as a file, with the options of `export` for that. Confined to the
/// main thread.
final class FileExport {
    @Option(
            names = "--strip-prefix",
            description =
                    "Leave PREFIX out of the keys. By default env, properties, yaml and json-tree leave out its folder.")
    private boolean strips;

    @Option(names = "--keep-prefix", description = "Write whole keys in every format.")
    private boolean keeps;

    @Option(
            names = "--as-text",
            description =
                    "With -o csv: put an apostrophe before what a spreadsheet would rewrite, such as 007, 1.10 or true.")
    private boolean asText;

    @Option(
            names = "--typed",
            description =
                    "With -o yaml or json-tree: write plain numbers, true, false, null, [] and {} without quotes; 007 and 1.10 stay text.")
    private boolean isTyped;

    @Option(
            names = "--without-ttl",
            description = "Leave out when keys expire, so that an import makes them permanent.")
    private boolean isPermanent;

    /// Refuses these options for a target that is no file.
    void requireNone(Call call) {
        if (strips || keeps || asText || isTyped || isPermanent || format(call).isConfiguration()) {
            throw new UsageException(
                    "--strip-prefix, --keep-prefix, --typed, --as-text, --without-ttl and the formats of configurations are for files only");
        }
    }

    ExitCode run(Call call, byte[] prefix, View view) throws IOException {
        Format format = format(call);
        if (strips && keeps) {
            throw new UsageException("give either --strip-prefix or --keep-prefix, not both");
        } else if (isTyped && !format.isNested()) {
            throw new UsageException("--typed needs -o yaml or -o json-tree");
        }
        int stripped = strips ? prefix.length : keeps ? 0 : PairWriter.strippedByDefault(format, prefix);
        RangeQuery query = RangeQuery.of(KeyRange.prefix(prefix)).in(view).valueBytesMax(Pair.VALUE_BYTES_MAX);
        try (Stream<KeyValue> range = call.source().range(query)) {
            EndingPairs pairs = new EndingPairs(call.source(), range.iterator());
            if (!pairs.hasNext() && !call.skipped().isEmpty()) {
                return SkipOption.refuse(call);
            } else if (!pairs.hasNext()) {
                call.say("no key begins with '%s'", ShownText.of(prefix));
                if (format.isConfiguration()) {
                    return ExitCode.NOT_FOUND;
                }
            }
            return write(call, pairs, format, stripped, format == Format.CSV && !isPermanent && hasLeases(call, query));
        } catch (FormatException e) {
            call.say("nothing was exported: %s", FileImport.phrase(e.problem().sentence(), e.arguments()));
            return ExitCode.REFUSED;
        }
    }

    /// The header of a table comes first, and has a column for expiries only if there are any.
    private static boolean hasLeases(Call call, RangeQuery query) {
        try (Stream<KeyValue> range = call.source().range(query.withoutValues())) {
            EndingPairs pairs = new EndingPairs(call.source(), range.iterator());
            while (pairs.hasNext()) {
                KeyVersion version = pairs.next().version();
                if (version.lease() != 0 || pairs.endElsewhere(version).isPresent()) {
                    return true;
                }
            }
            return false;
        }
    }

    private ExitCode write(Call call, EndingPairs pairs, Format format, int stripped, boolean hasLeases)
            throws IOException {
        PairWriter writer = PairWriter.of(format, call.stdout().stream(), asText, isTyped, hasLeases);
        ExitCode code = ExitCode.OK;
        long ended = 0;
        long folders = 0;
        while (pairs.hasNext()) {
            KeyValue pair = pairs.next();
            if (format.isConfiguration()
                    && Pair.isFolderEntry(pair.key().bytes(), pair.value().size())) {
                folders++;
            } else if (pair.value().isLoaded()) {
                KeyVersion version = pair.version();
                long expires = Pair.PERMANENT;
                Optional<Instant> elsewhere = pairs.endElsewhere(version);
                if ((version.lease() != 0 || elsewhere.isPresent()) && !isPermanent) {
                    Optional<Instant> end = elsewhere.or(() -> call.source().leaseEnd(version));
                    ended += end.isEmpty() ? 1 : 0;
                    expires = end.map(Instant::toEpochMilli).orElse(Pair.EXPIRED);
                }
                writer.write(
                        PairWriter.stripped(pair.key().bytes(), stripped),
                        pair.value().bytes(),
                        expires);
            } else if (format.isConfiguration()) {
                call.say(
                        "nothing was exported: %s",
                        Phrase.of(
                                "the value of '%s' is longer than %d MiB",
                                ShownText.of(pair.key()), Pair.VALUE_BYTES_MAX >> 20));
                return ExitCode.REFUSED;
            } else {
                call.say(
                        "'%s' is left out, because its value is longer than %d MiB; get --out FILE saves it",
                        ShownText.of(pair.key()), Pair.VALUE_BYTES_MAX >> 20);
                code = ExitCode.REFUSED;
            }
        }
        writer.finish();
        if (folders > 0) {
            call.say("empty entries of folders that were left out: %d; ndjson has them", folders);
        }
        long quoted = writer.quotedLiterals();
        if (quoted > 0) {
            call.say(
                    "values that look like numbers, booleans, null, [] or {} but were exported as strings: %d; --typed writes them without quotes",
                    quoted);
        }
        List<String> numbers = writer.quotedNumbers();
        if (!numbers.isEmpty()) {
            call.say(
                    "numbers that stay strings, because a reader would change their digits: %d, such as '%s'",
                    numbers.size(), ShownText.of(numbers.getFirst()));
        }
        if (ended > 0) {
            call.say("keys whose lease has ended since, so that an import leaves them out: %d", ended);
        }
        return code;
    }

    private static Format format(Call call) {
        return switch (Objects.requireNonNullElse(call.format(), OutputFormat.ndjson)) {
            case table, raw, ndjson -> Format.NDJSON;
            case json -> Format.JSON;
            case csv -> Format.CSV;
            case env -> Format.ENV;
            case properties -> Format.PROPERTIES;
            case yaml -> Format.YAML;
            case json_tree -> Format.JSON_TREE;
        };
    }
}
