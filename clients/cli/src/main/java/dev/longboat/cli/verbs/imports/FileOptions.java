package dev.longboat.cli.verbs.imports;

import dev.longboat.cli.process.UsageException;
import dev.longboat.formats.Format;
import dev.longboat.formats.PairReader;
import dev.longboat.formats.PairSink;
import dev.longboat.formats.ReadOptions;
import dev.longboat.formats.UnexpiredPairs;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `import` that say how a file is read. Confined to the main thread.
final class FileOptions {
    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "env, properties, csv, yaml, toml, ini, json, json-tree, ndjson, consul or etcd;"
                    + " by default the name or the content tells.")
    private @Nullable Format format;

    @Option(
            names = "--columns",
            paramLabel = "KEY,VALUE",
            description =
                    "Two fields of JSON records, or two columns of CSV: their names, or numbers if it has no header.")
    private @Nullable String columns;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The encoding of the file, such as windows-1252; default UTF-8.")
    private @Nullable String encoding;

    @Option(
            names = "--document",
            paramLabel = "N",
            description = "Read only this document of the file, counted from 1.")
    private @Nullable Integer document;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            split = ",",
            description = "Merge the documents as Spring does with these profiles active; 'default' activates none.")
    private List<String> profiles = new ArrayList<>();

    @Option(names = "--lists", description = "Of a key that comes twice, keep all values, as KEY/0, KEY/1 and so on.")
    private boolean makesLists;

    @Option(names = "--last-wins", description = "Of a key that comes twice, take the later value.")
    private boolean lastWins;

    @Option(names = "--allow-partial", description = "Take a dump of etcd that lacks keys or all values.")
    private boolean allowsPartial;

    @Option(names = "--without-ttl", description = "Make keys permanent that have an expiry or a lease in the file.")
    private boolean isPermanent;

    /// Refuses these options for a source that is no file.
    void requireNone() {
        if (format != null || columns != null || isPermanent || !options().equals(ReadOptions.DEFAULTS)) {
            throw new UsageException(
                    "--format, --columns, --encoding, --document, --profile, --lists, --last-wins, --allow-partial and --without-ttl are for files only");
        }
    }

    UnexpiredPairs unexpired(PairSink sink) {
        return new UnexpiredPairs(sink, System.currentTimeMillis(), isPermanent);
    }

    PairReader reader(byte[] prefix) {
        List<String> names = columns == null ? List.of() : List.of(columns.split(",", -1));
        boolean areTwo =
                names.size() == 2 && !names.contains("") && !names.getFirst().equals(names.getLast());
        boolean hasColumns = format == null
                || List.of(Format.CSV, Format.JSON, Format.NDJSON).contains(format);
        if (columns != null && !(areTwo && hasColumns)) {
            throw new UsageException("--columns needs two columns of CSV or fields of JSON, such as sku,price or 1,2");
        }
        return new PairReader(Optional.ofNullable(format), ByteBuffer.wrap(prefix), names, options());
    }

    private ReadOptions options() {
        if (document != null && (document < 1 || !profiles.isEmpty())) {
            throw new UsageException("--document counts from 1, and does not go with --profile");
        } else if (makesLists && (lastWins || !profiles.isEmpty())) {
            throw new UsageException("--lists does not go with --last-wins or --profile");
        }
        return new ReadOptions(
                Optional.ofNullable(encoding).map(FileOptions::charset),
                document == null ? 0 : document,
                profiles,
                lastWins,
                makesLists,
                allowsPartial,
                ReadOptions.DEFAULTS.memoryBytesMax());
    }

    private static Charset charset(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException _) {
            throw new UsageException(
                    "--encoding: '%s' is unknown; usual ones are windows-1252, iso-8859-1 and utf-16le", name);
        }
    }
}
