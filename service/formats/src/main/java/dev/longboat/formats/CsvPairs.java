package dev.longboat.formats;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Reads the rows of a table as spreadsheets save it. Confined to one thread.
final class CsvPairs {
    private static final int BUFFER_CHARS = 16 << 10;

    private final Input input;
    private final CsvLayout layout;
    private final Column key;
    private final Column value;
    private final int escaped;
    private final int expires;

    /// The indexes of the cells that have a key or a value; -1 for one that the table lacks.
    private record Column(int text, int base64) {
        Column(List<String> header, String name) {
            this(header.indexOf(name), header.indexOf(name + CsvLayout.BASE64));
        }
    }

    private CsvPairs(Input input, CsvLayout layout) {
        this.input = input;
        this.layout = layout;
        this.key = new Column(layout.header(), CsvLayout.KEY);
        this.value = new Column(layout.header(), CsvLayout.VALUE);
        this.escaped = layout.header().indexOf(CsvLayout.ESCAPED);
        this.expires = layout.header().indexOf(Pair.EXPIRES);
    }

    /// Returns the number of lines with text above the header.
    static int read(Input input, List<String> columns) throws IOException {
        Optional<CsvLayout> layout = CsvLayout.find(input.head(), columns);
        if (layout.isPresent()) {
            new CsvPairs(input, layout.get()).rows();
            return layout.get().linesSkipped();
        } else if (input.head().isBlank()
                && input.skip(Long.MAX_VALUE) == input.head().length()) {
            return 0;
        }
        List<String> wanted = columns.isEmpty() ? List.of(CsvLayout.KEY, CsvLayout.VALUE) : columns;
        throw new FormatException(0, Problem.NO_HEADER, wanted.toArray());
    }

    private void rows() throws IOException {
        BufferedReader text = new BufferedReader(input);
        for (int i = 0; i < layout.linesBefore(); i++) {
            text.readLine();
        }
        CsvRows rows = new CsvRows(text, layout.dialect(), layout.linesBefore() + 1L, BUFFER_CHARS);
        while (true) {
            long line = rows.line();
            input.beginPair(line);
            List<String> cells = rows.next();
            if (cells.isEmpty()) {
                return;
            }
            add(cells, line);
        }
    }

    private void add(List<String> cells, long line) throws IOException {
        List<String> header = layout.header();
        if (isBlank(cells)) {
            return;
        } else if (cells.size() <= Math.max(key.text(), value.text())) {
            throw new FormatException(line, Problem.CELL_MISSING);
        } else if (cells.size() > header.size() && !isBlank(cells.subList(header.size(), cells.size()))) {
            throw new FormatException(line, Problem.CELL_EXTRA, layout.dialect().getDelimiterString());
        } else if (layout.isHeader(cells)) {
            throw new FormatException(line, Problem.HEADER_TWICE);
        }
        byte[] stored = bytes(cells, value, line);
        if (stored.length == 0 && cell(cells, header.indexOf("value_bytes")).matches("[1-9]\\d*")) {
            throw new FormatException(line, Problem.VALUE_OMITTED);
        }
        input.add(bytes(cells, key, line), stored, line, Pair.expiry(unescaped(cells, expires), line));
    }

    private static boolean isBlank(List<String> cells) {
        for (String cell : cells) {
            if (!cell.isBlank()) {
                return false;
            }
        }
        return true;
    }

    private byte[] bytes(List<String> cells, Column column, long line) throws FormatException {
        String text = unescaped(cells, column.text());
        String encoded = unescaped(cells, column.base64());
        if (!text.isEmpty() && !encoded.isEmpty()) {
            throw new FormatException(line, Problem.RECORD);
        }
        return encoded.isEmpty() ? Input.utf8(text, line) : Input.base64(encoded, line);
    }

    private String unescaped(List<String> cells, int column) {
        String cell = cell(cells, column);
        return cell.startsWith("'") && cell(cells, escaped).equals("yes") ? cell.substring(1) : cell;
    }

    private static String cell(List<String> cells, int index) {
        return index < 0 || index >= cells.size() ? "" : cells.get(index);
    }
}
