package dev.longboat.console;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.calls.Limits;
import dev.longboat.calls.RefusedException;
import dev.longboat.formats.DistinctKeys;
import dev.longboat.formats.Format;
import dev.longboat.formats.FormatException;
import dev.longboat.formats.ImportPlan;
import dev.longboat.formats.Pair;
import dev.longboat.formats.PairReader;
import dev.longboat.formats.PairSink;
import dev.longboat.formats.ReadOptions;
import dev.longboat.formats.UnexpiredPairs;
import dev.longboat.formats.Warning;
import dev.longboat.proto.v1.ErrorReason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The pairs in the body of a request, all of them checked, and few enough for one revision.
/// Immutable.
///
/// @param nowMillis from when on the times to live count
record ImportFile(PairReader.Summary summary, List<Pair> pairs, long nowMillis) {
    /// What the keys and values of an import may have together.
    static final int BYTES_MAX = ImportPlan.BYTES_MAX;

    private static final int MEMORY_BYTES_MAX = 32 << 20;

    /// @throws RefusedException at the first bad line, or when the file has too much
    static ImportFile read(Question question) {
        List<String> columns = list(question, "columns");
        if (!columns.isEmpty() && columns.size() != 2) {
            throw FileProblem.of("TWO_COLUMNS", "columns names the column of keys and that of values, as in sku,price")
                    .malformed();
        }
        PairReader reader = new PairReader(
                question.format(List.of(Format.values())),
                ByteBuffer.wrap(question.prefix()),
                columns,
                options(question));
        Collector collector = new Collector();
        long nowMillis = question.store().clock().now().toEpochMilli();
        UnexpiredPairs sink = new UnexpiredPairs(collector, nowMillis, question.flag("without_ttl"));
        try {
            PairReader.Summary summary = reader.read(
                    new ByteArrayInputStream(question.request().body()),
                    question.text("name").orElse(""),
                    sink);
            List<Warning> warnings = Stream.concat(summary.warnings().stream(), sink.warning().stream())
                    .toList();
            return new ImportFile(
                    new PairReader.Summary(summary.format(), summary.linesSkipped(), warnings),
                    List.copyOf(collector.pairs),
                    nowMillis);
        } catch (FormatException e) {
            throw FileProblem.of(e).malformed();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ReadOptions options(Question question) {
        Optional<Charset> encoding;
        try {
            encoding = question.text("encoding").map(Charset::forName);
        } catch (IllegalArgumentException _) {
            throw FileProblem.of(
                            "ENCODING_UNKNOWN",
                            "the encoding is unknown; usual ones are windows-1252, iso-8859-1 and utf-16le")
                    .malformed();
        }
        int document = (int) question.number("document", 0, 0, Integer.MAX_VALUE);
        List<String> profiles = list(question, "profile");
        if (document > 0 && !profiles.isEmpty()) {
            throw FileProblem.of("DOCUMENT_OR_PROFILE", "give document or profile, not both")
                    .malformed();
        } else if (question.flag("lists") && (question.flag("last_wins") || !profiles.isEmpty())) {
            throw FileProblem.of("LISTS_ALONE", "lists does not go with last_wins or profile")
                    .malformed();
        }
        return new ReadOptions(
                encoding,
                document,
                profiles,
                question.flag("last_wins"),
                question.flag("lists"),
                question.flag("allow_partial"),
                MEMORY_BYTES_MAX);
    }

    private static List<String> list(Question question, String name) {
        return question.text(name).map(names -> List.of(names.split(",", -1))).orElse(List.of());
    }

    /// Returns something of each warning; empty if there are none.
    <T> Optional<List<T>> warnings(Function<FileProblem, T> part) {
        return Json.ifAny(summary.warnings().stream().map(FileProblem::of).map(part));
    }

    /// Keeps pairs as long as they fit into one revision. Confined to one thread.
    private static final class Collector implements PairSink {
        private final List<Pair> pairs = new ArrayList<>();
        private final DistinctKeys distinct = new DistinctKeys();
        private long bytes;

        @Override
        public void accept(Pair pair) throws FormatException {
            bytes += pair.key().length + pair.value().length;
            if (pairs.size() == Limits.BULK_PUTS_MAX || bytes > BYTES_MAX) {
                throw FileProblem.of(
                                "IMPORT_TOO_LARGE",
                                "an import over HTTP has at most %d keys and %d MiB of keys and values;"
                                        + " lbclient import takes any number",
                                Limits.BULK_PUTS_MAX,
                                BYTES_MAX >> 20)
                        .refusal(ErrorReason.TRANSACTION_TOO_LARGE);
            }
            distinct.accept(pair);
            pairs.add(pair);
        }
    }

    List<Operation> puts() {
        return pairs.stream()
                .<Operation>map(pair -> new Operation.Put(
                        Key.of(pair.key()),
                        NewValue.of(pair.value()),
                        0,
                        Pair.ttlMillis(pair.expiresMillis(), nowMillis)))
                .toList();
    }
}
