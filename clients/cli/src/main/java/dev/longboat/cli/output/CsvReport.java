package dev.longboat.cli.output;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Note;
import dev.longboat.api.Value;
import dev.longboat.api.WatchEvent;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.formats.CsvWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Writes answers for spreadsheets and databases, through a [CsvWriter]. Keys and values that are
/// UTF-8 are in columns such as `key` and `value`, and others in `key_base64` and `value_base64`.
/// A terminal gets control characters escaped. Confined to the main thread.
public final class CsvReport implements Report {
    private static final List<String> VERSION = List.of(
            "key", "key_base64", "revision", "create_revision", "version", "ordinal", "stamp_ms", "value_bytes");
    private static final List<String> VALUE = List.of("value", "value_base64");
    private static final List<String> AUTHOR = List.of("author");

    private final StandardOutput stdout;
    private final ProcessEnvironment here;
    private final StringBuilder pending = new StringBuilder();

    /// The table whose rows come one by one; null until it has begun.
    private @Nullable CsvWriter growing;

    public CsvReport(StandardOutput stdout, ProcessEnvironment here) {
        this.stdout = stdout;
        this.here = here;
    }

    @Override
    public void written(KeyVersion version) throws IOException {
        table(VERSION, List.of(cells(version)));
    }

    @Override
    public void found(KeyValue pair) throws IOException {
        Rows rows = rows(false);
        rows.row(pair);
        rows.end();
    }

    @Override
    public void deleted(List<Key> asked, List<Key> deleted) throws IOException {
        table(List.of("asked", "deleted"), List.of(List.of(asked.size(), deleted.size())));
    }

    @Override
    public void count(long keys) throws IOException {
        table(List.of("count"), List.of(List.of(keys)));
    }

    @Override
    public void facts(Facts facts) throws IOException {
        table(
                List.of("name", "value"),
                facts.fields().stream()
                        .map(field -> List.of(field.name(), field.value()))
                        .toList());
    }

    /// Writes only the rows, without the facts in `head`. A column with bytes that are not UTF-8
    /// gets a second one for their Base64.
    @Override
    public void records(Facts head, Records records) throws IOException {
        Records whole = withBase64(
                records,
                i -> records.rows().stream().anyMatch(row -> binary(row.get(i)).isPresent()));
        table(whole.columns(), whole.rows());
    }

    @Override
    public void page(Records records, boolean isLast) throws IOException {
        more(withBase64(records, i -> records.hasBytesIn(records.columns().get(i))));
    }

    private static Records withBase64(Records records, IntPredicate hasBytes) {
        List<String> columns = new ArrayList<>(records.columns());
        List<List<Object>> rows =
                records.rows().stream().<List<Object>>map(ArrayList::new).toList();
        for (int i : IntStream.range(0, columns.size()).filter(hasBytes).toArray()) {
            columns.add(columns.get(i) + "_base64");
            for (List<Object> row : rows) {
                Optional<byte[]> bytes = binary(row.get(i));
                bytes.ifPresent(_ -> row.set(i, ""));
                row.add(bytes.map(CsvReport::base64).orElse(""));
            }
        }
        Records whole = new Records(records.name(), columns.toArray(String[]::new));
        rows.forEach(row -> whole.row(row.toArray()));
        return whole;
    }

    private static Optional<byte[]> binary(Object cell) {
        return switch (cell) {
            case Key key when !key.isText() -> Optional.of(key.bytes());
            case Value value when !value.isText() -> Optional.of(value.bytes());
            default -> Optional.empty();
        };
    }

    @Override
    public void more(Records records) throws IOException {
        CsvWriter table = growing(records.columns());
        for (List<Object> row : records.rows()) {
            line(table, row);
        }
    }

    /// Writes a line for each pair. In a history, a delete has no version, so those cells are
    /// empty. Who wrote it, and why, comes last.
    @Override
    public Rows rows(boolean keysOnly, Detail detail) throws IOException {
        List<String> details = switch (detail) {
            case PLAIN -> List.of();
            case LONG -> AUTHOR;
            case NOTED -> joined(AUTHOR, List.of("on_behalf_of", "message"));
        };
        CsvWriter table = growing(joined(VERSION, keysOnly ? List.of() : VALUE, details));
        return new Rows() {
            @Override
            public void row(KeyValue pair, Note note) throws IOException {
                write(cells(pair, keysOnly), pair.version().author(), note);
            }

            private void write(List<Object> cells, String author, Note note) throws IOException {
                List<String> all = List.of(author, note.onBehalfOf(), note.message());
                line(table, joined(cells, all.subList(0, details.size())));
            }

            @Override
            public void ended(KeyEvent.Deleted ended, Note note) throws IOException {
                write(cells(ended, keysOnly), ended.author(), note);
            }
        };
    }

    @Override
    public void change(WatchEvent event, boolean keysOnly) throws IOException {
        CsvWriter table =
                growing(joined(List.of("event", "at_revision"), VERSION, keysOnly ? List.of() : VALUE, AUTHOR));
        switch (event) {
            case WatchEvent.Put put -> {
                List<String> author = List.of(put.now().version().author());
                line(table, joined(List.of("put", put.revision()), cells(put.now(), keysOnly), author));
            }
            case WatchEvent.Deleted it -> {
                KeyEvent.Deleted ended =
                        new KeyEvent.Deleted(it.key(), it.revision(), it.ordinal(), it.stampMs(), it.author());
                line(table, joined(List.of("deleted", it.revision()), cells(ended, keysOnly), List.of(it.author())));
            }
        }
    }

    private static List<Object> cells(KeyVersion version) {
        return joined(
                cells(version.key()),
                List.of(
                        version.revision(),
                        version.createRevision(),
                        version.version(),
                        version.ordinal(),
                        version.stampMs(),
                        version.valueBytes()));
    }

    private static List<Object> cells(KeyEvent.Deleted ended, boolean keysOnly) {
        List<Object> version = List.of(ended.revision(), "", "", ended.ordinal(), ended.stampMs(), "");
        return joined(cells(ended.key()), version, keysOnly ? List.of() : List.of("", ""));
    }

    private static List<Object> cells(KeyValue pair, boolean keysOnly) {
        return joined(cells(pair.version()), keysOnly ? List.of() : cells(pair.value()));
    }

    private static List<Object> cells(Key key) {
        return key.isText() ? List.of(key.text(), "") : List.of("", base64(key.bytes()));
    }

    private static List<Object> cells(Value value) {
        return value.isText() ? List.of(value.text(), "") : List.of("", base64(value.bytes()));
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    @SafeVarargs
    private static <T> List<T> joined(List<? extends T>... parts) {
        List<T> all = new ArrayList<>();
        for (List<? extends T> part : parts) {
            all.addAll(part);
        }
        return all;
    }

    private void table(List<String> columns, List<? extends List<?>> rows) throws IOException {
        CsvWriter.table(pending, columns, rows.stream().map(this::texts).toList());
        drain();
    }

    private CsvWriter growing(List<String> columns) throws IOException {
        if (growing == null) {
            growing = new CsvWriter(pending, columns, false);
            drain();
        }
        return growing;
    }

    private void line(CsvWriter table, List<?> cells) throws IOException {
        table.row(texts(cells));
        drain();
    }

    private void drain() throws IOException {
        stdout.text(pending.toString());
        pending.setLength(0);
    }

    private List<String> texts(List<?> cells) {
        return cells.stream()
                .map(cell -> switch (cell) {
                    case Key key when key.isText() -> key.text();
                    case Value value when value.isText() -> value.text();
                    case String text -> text;
                    default -> Records.shown(cell);
                })
                .map(text -> here.outIsTerminal() ? ShownText.of(text) : text)
                .toList();
    }
}
