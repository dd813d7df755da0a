package dev.longboat.formats;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.csv.CSVFormat;

/// Splits a table into rows and cells by RFC 4180, exactly as Commons CSV does. That library takes
/// several calls for each character, which would be most of the time of a large import. Confined to
/// one thread.
final class CsvRows {
    private static final int END = -1;
    private static final char QUOTE = '"';

    private final Reader text;
    private final char separator;
    private final boolean isPadded;
    private final char[] buffer;
    private final StringBuilder cell = new StringBuilder();
    private int at;
    private int limit;
    private long line;

    /// @param line the number of the text's first line
    CsvRows(Reader text, CSVFormat dialect, long line, int bufferChars) {
        this.text = text;
        this.separator = dialect.getDelimiterString().charAt(0);
        this.isPadded = dialect.getIgnoreSurroundingSpaces();
        this.line = line;
        this.buffer = new char[bufferChars];
    }

    /// Returns the line in which the next row begins.
    long line() {
        return line;
    }

    /// Returns the cells of the next row; none at the end of the text.
    List<String> next() throws IOException {
        List<String> cells = new ArrayList<>();
        long first = line;
        for (int end = peek() == END ? END : separator; end == separator; end = take()) {
            if (isPadded) {
                skipSpaces();
            }
            cells.add(peek() == QUOTE ? quoted(first) : plain());
        }
        return cells;
    }

    private String plain() throws IOException {
        cell.setLength(0);
        do {
            int from = at;
            int to = from;
            while (to < limit && !endsCell(buffer[to])) {
                to++;
            }
            at = to;
            if (to < limit && cell.isEmpty() && !isPadded) {
                return new String(buffer, from, to - from);
            }
            cell.append(buffer, from, to - from);
        } while (!endsCell(peek()));
        return isPadded ? cell.toString().stripTrailing() : cell.toString();
    }

    private String quoted(long first) throws IOException {
        cell.setLength(0);
        at++;
        while (peek() != END) {
            int from = at;
            int to = from;
            while (to < limit && buffer[to] != QUOTE && buffer[to] != '\n' && buffer[to] != '\r') {
                to++;
            }
            at = to;
            cell.append(buffer, from, to - from);
            if (to == limit) {
                continue;
            }
            char special = buffer[at++];
            if (special != QUOTE) {
                line += special == '\r' && peek() == '\n' ? 0 : 1;
            } else if (peek() == QUOTE) {
                at++;
            } else {
                skipSpaces();
                if (endsCell(peek())) {
                    return cell.toString();
                }
                break;
            }
            cell.append(special);
        }
        throw new FormatException(first, Problem.QUOTE);
    }

    private void skipSpaces() throws IOException {
        while (!endsCell(peek()) && Character.isWhitespace(buffer[at])) {
            at++;
        }
    }

    private boolean endsCell(int c) {
        return c == separator || c == '\n' || c == '\r' || c == END;
    }

    /// Takes what ends a cell.
    private int take() throws IOException {
        int end = peek();
        if (end != END) {
            at++;
            line += end == separator ? 0 : 1;
        }
        if (end == '\r' && peek() == '\n') {
            at++;
        }
        return end;
    }

    private int peek() throws IOException {
        if (at == limit) {
            at = 0;
            limit = Math.max(0, text.read(buffer));
        }
        return at < limit ? buffer[at] : END;
    }
}
