package dev.longboat.cli.output;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.Value;
import dev.longboat.api.WatchEvent;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.client.ServerStat;
import dev.longboat.client.SurveyCalls.WaitingRule;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Writes answers for spreadsheets and databases, by RFC 4180, with a header line. Lines end with a
/// line feed only. Keys and values that are UTF-8 are in the columns `key` and `value`, and others
/// in `key_base64` and `value_base64`. Confined to the main thread.
///
/// A terminal gets control characters escaped. Files and pipes get every cell as it is, with one
/// warning if a spreadsheet would run a cell as a formula.
public final class CsvReport implements Report {
    private static final List<String> VERSION = List.of(
            "key", "key_base64", "revision", "create_revision", "version", "ordinal", "stamp_ms", "value_bytes");
    private static final List<String> VALUE = List.of("value", "value_base64");
    private static final List<String> AUTHOR = List.of("author");

    /// Matches a cell that begins like a formula and is not just a number.
    private static final Pattern FORMULA = Pattern.compile("(?![+-][\\d.,]+(?:[eE][+-]?\\d+)?\\z)\\s*[=+@-].");

    private final StandardOutput stdout;
    private final ProcessEnvironment here;
    private final ZoneId zone;
    private boolean changesBegun;
    private boolean moreBegun;
    private boolean hasWarned;

    public CsvReport(StandardOutput stdout, ProcessEnvironment here) {
        this.stdout = stdout;
        this.here = here;
        this.zone = here.zone();
    }

    @Override
    public void written(KeyVersion version) throws IOException {
        line(VERSION);
        line(cells(version));
    }

    @Override
    public void found(KeyValue pair) throws IOException {
        Rows rows = rows(false);
        rows.row(pair);
        rows.end();
    }

    @Override
    public void deleted(List<Key> asked, List<Key> deleted) throws IOException {
        line(List.of("asked", "deleted"));
        line(List.of(asked.size(), deleted.size()));
    }

    @Override
    public void count(long keys) throws IOException {
        line(List.of("count"));
        line(List.of(keys));
    }

    @Override
    public void stat(ServerStat stat, List<PrefixHorizon> rules, List<WaitingRule> waits) throws IOException {
        fields(StatFields.of(stat, rules, waits, zone));
    }

    @Override
    public void facts(Facts facts) throws IOException {
        fields(facts.fields());
    }

    /// Writes only the rows, without the facts in `head`. Bytes that are not UTF-8 are escaped as
    /// in tables.
    @Override
    public void records(Facts head, Records records) throws IOException {
        line(records.columns());
        lines(records);
    }

    @Override
    public void more(Records records) throws IOException {
        if (!moreBegun) {
            line(records.columns());
            moreBegun = true;
        }
        lines(records);
    }

    private void lines(Records records) throws IOException {
        for (List<Object> row : records.rows()) {
            line(row.stream().map(CsvReport::plain).toList());
        }
    }

    private static String plain(Object cell) {
        return switch (cell) {
            case Key key when key.isText() -> key.text();
            case Value value when value.isText() -> value.text();
            default -> Records.shown(cell);
        };
    }

    private void fields(List<StatFields.Field> fields) throws IOException {
        line(List.of("name", "value"));
        for (StatFields.Field field : fields) {
            line(List.of(field.name(), field.value()));
        }
    }

    /// Writes a line for each pair. In a history, a delete has no version, so those cells are
    /// empty. The author comes last.
    @Override
    public Rows rows(boolean keysOnly, Detail detail) throws IOException {
        boolean authors = detail != Detail.PLAIN;
        List<String> head = keysOnly ? VERSION : joined(VERSION, VALUE);
        line(authors ? joined(head, AUTHOR) : head);
        return new Rows() {
            @Override
            public void row(KeyValue pair) throws IOException {
                List<Object> cells = cells(pair.version());
                write(
                        keysOnly ? cells : joined(cells, cells(pair)),
                        pair.version().author());
            }

            private void write(List<Object> cells, String author) throws IOException {
                line(authors ? joined(cells, List.of(author)) : cells);
            }

            @Override
            public void ended(KeyEvent.Deleted ended) throws IOException {
                List<Object> cells = deletion(ended.key(), ended.revision(), ended.ordinal(), ended.stampMs());
                write(keysOnly ? cells : joined(cells, List.of("", "")), ended.author());
            }

            @Override
            public void end() {}
        };
    }

    @Override
    public void change(WatchEvent event, boolean keysOnly) throws IOException {
        if (!changesBegun) {
            changesBegun = true;
            List<String> head = joined(List.of("event", "at_revision"), VERSION);
            line(joined(keysOnly ? head : joined(head, VALUE), AUTHOR));
        }
        switch (event) {
            case WatchEvent.Put put -> {
                List<Object> cells =
                        joined(List.of("put", put.revision()), cells(put.now().version()));
                List<Object> whole = keysOnly ? cells : joined(cells, cells(put.now()));
                line(joined(whole, List.of(put.now().version().author())));
            }
            case WatchEvent.Deleted gone -> {
                List<Object> cells = joined(
                        List.of("deleted", gone.revision()),
                        deletion(gone.key(), gone.revision(), gone.ordinal(), gone.stampMs()));
                List<Object> whole = keysOnly ? cells : joined(cells, List.of("", ""));
                line(joined(whole, List.of(gone.author())));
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

    private static List<Object> deletion(Key key, long revision, long ordinal, long stampMs) {
        return joined(cells(key), List.of(revision, "", "", ordinal, stampMs, ""));
    }

    private static List<Object> cells(Key key) {
        return key.isText() ? List.of(key.text(), "") : List.of("", base64(key.bytes()));
    }

    private static List<Object> cells(KeyValue pair) {
        if (!pair.value().isLoaded()) {
            return List.of("", "");
        }
        Value value = pair.value();
        return value.isText() ? List.of(value.text(), "") : List.of("", base64(value.bytes()));
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static <T> List<T> joined(List<? extends T> first, List<? extends T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }

    private void line(List<?> cells) throws IOException {
        stdout.line(cells.stream().map(cell -> quoted(safe(cell.toString()))).collect(Collectors.joining(",")));
    }

    private String safe(String cell) {
        if (here.outIsTerminal()) {
            return ShownText.of(cell);
        }
        if (!hasWarned && FORMULA.matcher(cell).lookingAt()) {
            hasWarned = true;
            here.say(
                    "warning: a cell begins with =, +, - or @, which a spreadsheet runs as a formula; import it as text");
        }
        return cell;
    }

    /// Puts a cell in quotes if it has a quote or a usual separator, or white space at an end.
    private static String quoted(String cell) {
        boolean plain = cell.equals(cell.strip()) && cell.chars().noneMatch(c -> ",;\t|\"\n\r".indexOf(c) >= 0);
        return plain ? cell : '"' + cell.replace("\"", "\"\"") + '"';
    }
}
