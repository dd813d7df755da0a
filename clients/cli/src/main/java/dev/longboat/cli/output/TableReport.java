package dev.longboat.cli.output;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Note;
import dev.longboat.api.WatchEvent;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.language.Words;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Writes answers for people: in aligned columns, with long values cut, and without anything that
/// could control the terminal. Confined to the main thread.
public final class TableReport implements Report {
    /// The number of characters after which a cell of a table is cut. `get` never cuts a value.
    private static final int VALUE_SHOWN_MAX = 80;

    /// The length above which a value is not fetched for a table.
    private static final int ROW_VALUE_BYTES_MAX = 1 << 20;

    /// The number of rows that determine the widths of the columns. Later rows may be wider.
    private static final int ROWS_MEASURED = 100;

    /// The column of a detailed list with the time. Those of [#NOTES] follow it.
    private static final int COLUMN_WRITTEN = 4;

    /// The author, the person and the message, as a row shows them if they have no column.
    private static final List<Function<String, Phrase>> NOTES =
            List.of(it -> Phrase.of("by %s", it), it -> Phrase.of("for %s", it), Phrase::exactly);

    private final StandardOutput stdout;
    private final Supplier<ZoneId> zone;
    private final Words words;
    private final ValueView values;

    /// The widths of the columns that [#more] fills. It is empty before the first row.
    private int[] moreWidths = {};

    public TableReport(StandardOutput stdout, Supplier<ZoneId> zone, Words words, ValueView values) {
        this.values = values;
        this.stdout = stdout;
        this.zone = zone;
        this.words = words;
    }

    @Override
    public void written(KeyVersion version) throws IOException {
        stdout.line(words.told(
                "OK  revision %d  version %d  %s", version.revision(), version.version(), bytes(version.valueBytes())));
    }

    private static Phrase bytes(long count) {
        return count == 1 ? Phrase.of("1 byte") : Phrase.of("%d bytes", count);
    }

    @Override
    public void found(KeyValue pair) throws IOException {
        stdout.line(values.shown(pair.value()));
    }

    @Override
    public void deleted(List<Key> asked, List<Key> deleted) throws IOException {
        stdout.line(words.told("%d of %d deleted", deleted.size(), asked.size()));
    }

    @Override
    public void count(long keys) throws IOException {
        stdout.line(Long.toString(keys));
    }

    @Override
    public Rows rows(boolean keysOnly, Detail detail) {
        return new Table(keysOnly, detail);
    }

    @Override
    public int valueBytesMax() {
        return ROW_VALUE_BYTES_MAX;
    }

    /// A table says that a value is too long to show.
    @Override
    public KeyValue complete(KeyValue pair) {
        return pair;
    }

    @Override
    public void facts(Facts facts) throws IOException {
        List<Facts.Field> fields = facts.fields();
        int width = fields.stream()
                .mapToInt(field -> label(field.name()).length())
                .max()
                .orElse(0);
        for (Facts.Field field : fields) {
            stdout.line(
                    (Columns.padded(label(field.name()), width) + "  " + words.told(field.shown())).stripTrailing());
        }
    }

    @Override
    public void records(Facts head, Records records) throws IOException {
        facts(head);
        if (!records.rows().isEmpty()) {
            List<List<String>> lines = lines(records, true);
            write(lines, Columns.widths(lines));
        }
    }

    /// The columns are as wide as the widest cell so far.
    @Override
    public void more(Records records) throws IOException {
        List<List<String>> lines = lines(records, moreWidths.length == 0);
        if (moreWidths.length == 0) {
            moreWidths = new int[records.columns().size()];
        }
        lines.forEach(line -> Columns.widen(moreWidths, line));
        write(lines, moreWidths);
    }

    /// A table of one page has no empty columns.
    @Override
    public void page(Records records, boolean isLast) throws IOException {
        if (!records.rows().isEmpty()) {
            more(isLast && moreWidths.length == 0 ? records.withoutEmptyColumns() : records);
        }
    }

    private void write(List<List<String>> lines, int[] widths) throws IOException {
        for (List<String> line : lines) {
            stdout.line(Columns.aligned(line, widths));
        }
    }

    private List<List<String>> lines(Records records, boolean withHead) {
        List<List<String>> lines = new ArrayList<>();
        if (withHead) {
            lines.add(records.columns().stream().map(this::heading).toList());
        }
        for (List<Object> row : records.rows()) {
            List<String> cells = new ArrayList<>();
            for (int i = 0; i < row.size(); i++) {
                cells.add(cell(records.columns().get(i), row.get(i)));
            }
            lines.add(cells);
        }
        return lines;
    }

    private String cell(String column, Object cell) {
        return switch (cell) {
            case Phrase phrase -> words.told(phrase);
            case Instant time -> local(time);
            case Boolean truth -> words.told(truth ? "yes" : "no");
            case Long time when column.endsWith("_ms") -> StatFields.shown(Duration.ofMillis(time));
            case Duration time -> Records.shown(time) + " ms";
            case String _ when column.equals("reason") -> Records.shown(cell); // Its cause comes last.
            case String _ when column.equals("message") -> Records.shown(cell);
            default -> cut(Records.shown(cell));
        };
    }

    private String local(Instant time) {
        return Facts.LOCAL_SECONDS.format(time.atZone(zone.get()));
    }

    private String label(String name) {
        return words.translated(name.replace("_ms", "").replace('_', ' '));
    }

    private String heading(String column) {
        return label(column).toUpperCase(Locale.ROOT);
    }

    /// Changes are written as they come, so the columns cannot be aligned to all of them.
    @Override
    public void change(WatchEvent event, boolean keysOnly) throws IOException {
        String put = words.told("put");
        String deleted = words.told("deleted");
        String what = Columns.padded(
                event instanceof WatchEvent.Put ? put : deleted, Math.max(put.length(), deleted.length()));
        String value = event instanceof WatchEvent.Put now && !keysOnly ? "  " + shown(now.now()) : "";
        String before = event.previous()
                .map(was -> "  " + (keysOnly ? words.told("(was there)") : words.told("(was %s)", shown(was))))
                .orElse("");
        String author = author(event);
        String by = author.isEmpty() ? "" : words.told("by %s", author) + "  ";
        stdout.line(
                "%8d  %s  %s%s%s%s".formatted(event.revision(), what, by, ShownText.of(event.key()), value, before));
    }

    /// Returns who made a change. If an erased version uncovers an older one, its author did not.
    private static String author(WatchEvent event) {
        return switch (event) {
            case WatchEvent.Put put ->
                put.now().version().revision() == put.revision()
                        ? put.now().version().author()
                        : "";
            case WatchEvent.Deleted deleted -> deleted.author();
        };
    }

    private String shown(KeyValue pair) {
        return pair.value().isLoaded() ? cut(ShownText.of(pair.value())) : words.told("(too long to show)");
    }

    private static String cut(String value) {
        return value.codePointCount(0, value.length()) <= VALUE_SHOWN_MAX
                ? value
                : value.substring(0, value.offsetByCodePoints(0, VALUE_SHOWN_MAX)) + "…";
    }

    /// A table that keeps its first rows until the widths of the columns are known. It has a column
    /// for authors, persons or messages if one of those rows has any.
    private final class Table implements Rows {
        private final boolean keysOnly;
        private final Detail detail;
        private List<Integer> withoutColumn = List.of();
        private final List<List<String>> measured = new ArrayList<>();
        private int[] widths = new int[0];

        Table(boolean keysOnly, Detail detail) {
            this.keysOnly = keysOnly;
            this.detail = detail;
        }

        @Override
        public void row(KeyValue pair, Note note) throws IOException {
            KeyVersion version = pair.version();
            List<String> cells = new ArrayList<>();
            cells.add(ShownText.of(pair.key()));
            cells.add(Long.toString(version.revision()));
            cells.add(Long.toString(version.version()));
            cells.add(Long.toString(version.valueBytes()));
            detail(cells, version.stampMs(), version.author(), note);
            if (!keysOnly) {
                cells.add(shown(pair));
            }
            take(cells);
        }

        @Override
        public void ended(KeyEvent.Deleted ended, Note note) throws IOException {
            List<String> cells = new ArrayList<>(
                    List.of(ShownText.of(ended.key()), Long.toString(ended.revision()), words.told("deleted"), "-"));
            detail(cells, ended.stampMs(), ended.author(), note);
            if (!keysOnly) {
                cells.add("");
            }
            take(cells);
        }

        private void detail(List<String> cells, long stampMs, String author, Note note) {
            if (detail != Detail.PLAIN) {
                cells.add(
                        stampMs == 0
                                ? ""
                                : local(Instant.ofEpochMilli(stampMs))
                                        + String.format(Locale.ROOT, ".%03d", stampMs % 1000));
                cells.addAll(List.of(author, cut(ShownText.of(note.onBehalfOf())), cut(ShownText.of(note.message()))));
            }
        }

        private void take(List<String> cells) throws IOException {
            if (widths.length > 0) {
                for (int note : withoutColumn) {
                    String text = cells.get(COLUMN_WRITTEN + 1 + note);
                    if (!text.isEmpty()) {
                        cells.set(
                                COLUMN_WRITTEN,
                                cells.get(COLUMN_WRITTEN) + "  "
                                        + words.told(NOTES.get(note).apply(text)));
                    }
                }
                narrow(cells);
                stdout.line(Columns.aligned(cells, widths));
                return;
            }
            measured.add(cells);
            if (measured.size() == ROWS_MEASURED) {
                writeMeasured();
            }
        }

        @Override
        public void end() throws IOException {
            if (widths.length == 0 && !measured.isEmpty()) {
                writeMeasured();
            }
        }

        private void narrow(List<String> cells) {
            withoutColumn.reversed().forEach(note -> cells.remove(COLUMN_WRITTEN + 1 + note));
        }

        private void writeMeasured() throws IOException {
            List<String> head = new ArrayList<>(
                    List.of(words.told(keysOnly ? "KEY REVISION VERSION BYTES" : "KEY REVISION VERSION BYTES VALUE")
                            .split(" ")));
            if (detail != Detail.PLAIN) {
                head.addAll(
                        COLUMN_WRITTEN,
                        List.of(words.told("WRITTEN"), words.told("BY"), heading("on_behalf_of"), heading("message")));
                withoutColumn = IntStream.range(0, NOTES.size())
                        .filter(note -> measured.stream()
                                .allMatch(row ->
                                        row.get(COLUMN_WRITTEN + 1 + note).isEmpty()))
                        .boxed()
                        .toList();
            }
            measured.addFirst(head);
            measured.forEach(this::narrow);
            widths = Columns.widths(measured);
            write(measured, widths);
            measured.clear();
        }
    }
}
