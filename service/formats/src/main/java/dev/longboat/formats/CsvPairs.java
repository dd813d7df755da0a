package dev.longboat.formats;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/// Reads the rows of a table as spreadsheets save it. Confined to one thread.
final class CsvPairs {
    private final Input input;
    private final CsvLayout layout;

    private CsvPairs(Input input, CsvLayout layout) {
        this.input = input;
        this.layout = layout;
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
        long line = layout.linesBefore() + 1L;
        input.beginPair(line);
        try (CSVParser parser = CSVParser.parse(text, layout.dialect())) {
            for (CSVRecord row : parser) {
                add(row.toList(), line);
                line = layout.linesBefore() + parser.getCurrentLineNumber() + 1;
                input.beginPair(line);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause() instanceof CSVException ? new FormatException(line, Problem.QUOTE) : e.getCause();
        }
    }

    private void add(List<String> cells, long line) throws IOException {
        List<String> header = layout.header();
        if (isBlank(cells)) {
            return;
        } else if (cells.size() <= Math.max(header.indexOf(CsvLayout.KEY), header.indexOf(CsvLayout.VALUE))) {
            throw new FormatException(line, Problem.CELL_MISSING);
        } else if (cells.size() > header.size() && !isBlank(cells.subList(header.size(), cells.size()))) {
            throw new FormatException(line, Problem.CELL_EXTRA, layout.dialect().getDelimiterString());
        } else if (layout.isHeader(cells)) {
            throw new FormatException(line, Problem.HEADER_TWICE);
        }
        byte[] value = bytes(cells, CsvLayout.VALUE, line);
        if (value.length == 0 && cell(cells, "value_bytes").matches("[1-9]\\d*")) {
            throw new FormatException(line, Problem.VALUE_OMITTED);
        }
        input.add(bytes(cells, CsvLayout.KEY, line), value, line, Pair.expiry(unescaped(cells, Pair.EXPIRES), line));
    }

    private static boolean isBlank(List<String> cells) {
        return cells.stream().allMatch(String::isBlank);
    }

    private byte[] bytes(List<String> cells, String column, long line) throws FormatException {
        String text = unescaped(cells, column);
        String encoded = unescaped(cells, column + CsvLayout.BASE64);
        if (!text.isEmpty() && !encoded.isEmpty()) {
            throw new FormatException(line, Problem.RECORD);
        }
        return encoded.isEmpty() ? Input.utf8(text, line) : Input.base64(encoded, line);
    }

    private String unescaped(List<String> cells, String column) {
        String cell = cell(cells, column);
        return cell.startsWith("'") && cell(cells, CsvLayout.ESCAPED).equals("yes") ? cell.substring(1) : cell;
    }

    private String cell(List<String> cells, String column) {
        int index = layout.header().indexOf(column);
        return index < 0 || index >= cells.size() ? "" : cells.get(index);
    }
}
