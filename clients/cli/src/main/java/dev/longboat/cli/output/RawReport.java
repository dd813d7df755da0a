package dev.longboat.cli.output;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Note;
import dev.longboat.api.Value;
import dev.longboat.api.WatchEvent;
import dev.longboat.cli.language.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Writes keys and values as plain bytes, for pipes and files. Confined to the main thread.
///
/// A row has tabs between its cells. Output ends with an error before a row that a reader would
/// take for several, or split in the wrong place.
///
/// @param endsWithNul whether a zero byte ends each row, in place of a line feed
public record RawReport(StandardOutput stdout, boolean endsWithNul) implements Report {
    @Override
    public void written(KeyVersion version) throws IOException {
        stdout.line(Long.toString(version.revision()));
    }

    /// Writes exactly the bytes of the value, without a newline (L3).
    @Override
    public void found(KeyValue pair) throws IOException {
        stdout.bytes(pair.value());
    }

    @Override
    public void deleted(List<Key> asked, List<Key> deleted) throws IOException {
        stdout.line(Integer.toString(deleted.size()));
    }

    @Override
    public Rows rows(boolean keysOnly, Detail detail) {
        return new Rows() {
            @Override
            public void row(KeyValue pair, Note note) throws IOException {
                write(keysOnly ? List.of(pair.key()) : List.of(pair.key(), pair.value()), keysOnly ? 1 : 2);
            }

            @Override
            public void ended(KeyEvent.Deleted ended, Note note) throws IOException {
                write(List.of(ended.key()), keysOnly ? 1 : 2);
            }
        };
    }

    @Override
    public void change(WatchEvent event, boolean keysOnly) throws IOException {
        List<Object> row = new ArrayList<>(
                List.of(event.revision(), event instanceof WatchEvent.Put ? "put" : "deleted", event.key()));
        if (event instanceof WatchEvent.Put put && !keysOnly) {
            row.add(put.now().value());
        }
        write(row, keysOnly ? 3 : 4);
    }

    /// @param columns the most cells that a row has; only the last of these may hold tabs
    private void write(List<Object> row, int columns) throws IOException {
        List<byte[]> cells = row.stream().map(RawReport::bytes).toList();
        for (int i = 0; i < cells.size(); i++) {
            for (byte b : cells.get(i)) {
                if ((endsWithNul ? b == 0 : b == '\n' || b == '\r') || (b == '\t' && i < columns - 1)) {
                    stdout.flush();
                    throw unfit(row, b);
                }
            }
        }
        for (int i = 0; i < cells.size(); i++) {
            stdout.text(i == 0 ? "" : "\t").stream().write(cells.get(i));
        }
        stdout.text(endsWithNul ? "\0" : "\n");
    }

    private static byte[] bytes(Object cell) {
        return switch (cell) {
            case Key key -> key.bytes();
            case Value value -> value.bytes();
            default -> Records.shown(cell).getBytes(StandardCharsets.UTF_8);
        };
    }

    private static UnfitOutputException unfit(List<Object> row, byte separator) {
        Object named = row.stream().filter(Key.class::isInstance).findFirst().orElse(row.getFirst());
        return new UnfitOutputException(Phrase.of(
                "the output ends before the row of '%s', because raw rows cannot hold its %s; use -o json, -o csv, or --null for line breaks",
                Records.shown(named), ShownText.of(new byte[] {separator})));
    }

    @Override
    public void count(long keys) throws IOException {
        stdout.line(Long.toString(keys));
    }

    @Override
    public void facts(Facts facts) throws IOException {
        for (Facts.Field field : facts.fields()) {
            stdout.line(field.name() + "=" + field.value());
        }
    }

    /// Writes only the rows, with tabs between the cells. If there are no rows, writes the facts in
    /// `head`.
    @Override
    public void records(Facts head, Records records) throws IOException {
        if (records.rows().isEmpty()) {
            facts(head);
        }
        for (List<Object> row : records.rows()) {
            write(row, row.size());
        }
    }
}
