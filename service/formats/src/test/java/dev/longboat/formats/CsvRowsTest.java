package dev.longboat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;

/// [CsvRows] finds the cells, lines and errors that Commons CSV finds.
final class CsvRowsTest {
    private static final String LETTERS = "ab,,;\t \"\"\r\n\n\u00e9";

    @Test
    void randomTexts_areSplitAsByTheLibrary() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(14), 0, LETTERS.length()).forEach(at -> text.append(LETTERS.charAt(at)));
            char separator = ",;\t".charAt(random.nextInt(3));
            CSVFormat dialect = CSVFormat.RFC4180
                    .builder()
                    .setDelimiter(separator)
                    .setIgnoreSurroundingSpaces(separator != '\t' && random.nextBoolean())
                    .get();

            assertThat(ours(text.toString(), dialect, 1 + random.nextInt(8)))
                    .as("%s in %s", text.chars().boxed().toList(), dialect)
                    .isEqualTo(library(text.toString(), dialect));
        }
    }

    private static List<Object> ours(String text, CSVFormat dialect, int bufferChars) throws IOException {
        List<Object> found = new ArrayList<>();
        CsvRows rows = new CsvRows(new StringReader(text), dialect, 1, bufferChars);
        try {
            long line = rows.line();
            for (List<String> cells = rows.next(); !cells.isEmpty(); cells = rows.next()) {
                found.add(List.of(line, cells));
                line = rows.line();
            }
        } catch (FormatException e) {
            found.add(e.line());
        }
        return found;
    }

    private static List<Object> library(String text, CSVFormat dialect) throws IOException {
        List<Object> found = new ArrayList<>();
        long line = 1;
        try (CSVParser parser = CSVParser.parse(text, dialect)) {
            for (CSVRecord row : parser) {
                found.add(List.of(line, row.toList()));
                line = parser.getCurrentLineNumber() + 1;
            }
        } catch (UncheckedIOException _) {
            found.add(line);
        }
        return found;
    }
}
