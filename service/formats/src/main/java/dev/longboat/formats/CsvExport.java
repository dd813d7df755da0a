package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;

/// Writes a table for spreadsheets. Confined to one thread.
///
/// A cell that would be run as a formula gets an apostrophe before it, and its row says `yes` in
/// the column `escaped`. In such a row, a cell that begins with an apostrophe gets one too. A cell
/// with any usual separator is quoted, so that it stays one cell.
final class CsvExport extends PairWriter {
    private static final CSVFormat DIALECT =
            CSVFormat.RFC4180.builder().setRecordSeparator('\n').get();
    private static final Pattern FORMULA = Pattern.compile("(?U)(?!-\\d++(?:\\.\\d++)?\\z)\\s*+[=+@-]");
    private static final CSVFormat QUOTING =
            DIALECT.builder().setQuoteMode(QuoteMode.ALL).get();
    private static final Pattern SEPARATOR = Pattern.compile("[;| \\t]");

    /// Matches the numbers that a spreadsheet saves as it has read them.
    private static final Pattern STABLE = Pattern.compile("(?!-0\\z|.{12})-?(?:0|[1-9]\\d*+)(?:\\.\\d{0,3}[1-9])?");

    /// Matches what a spreadsheet takes for a truth value, a number, an amount, a date or a time.
    private static final Pattern TYPED =
            Pattern.compile("(?i)\\s*+(?:true|false|(?=.*\\d)(?:[\\d .,:/%()+\\p{Sc}-]++|(?<=\\d)[et](?=[\\d+-])"
                    + "|[ap]m|jan|feb|mar(?:ch)?+|apr|may|jun|jul|aug|sept?+|oct|nov|dec)++)\\s*+");

    private static final int TYPED_CHARS_MAX = 400;

    private final Writer out;
    private final boolean asText;

    CsvExport(OutputStream out, boolean asText) throws IOException {
        this.asText = asText;
        this.out = new BufferedWriter(new OutputStreamWriter(out, UTF_8));
        DIALECT.printRecord(
                this.out,
                CsvLayout.KEY,
                CsvLayout.VALUE,
                CsvLayout.KEY + CsvLayout.BASE64,
                CsvLayout.VALUE + CsvLayout.BASE64,
                CsvLayout.ESCAPED);
    }

    @Override
    public void write(byte[] key, byte[] value) throws IOException {
        Optional<String> keyText = text(key).filter(text -> !text.isBlank()); // A blank row is skipped.
        Optional<String> valueText = text(value);
        List<String> cells = Arrays.asList(
                keyText.orElse(""),
                valueText.orElse(""),
                keyText.isPresent() ? "" : Base64.getEncoder().encodeToString(key),
                valueText.isPresent() ? "" : Base64.getEncoder().encodeToString(value),
                "");
        if (cells.stream().anyMatch(this::isComputed)) {
            cells.replaceAll(cell -> isComputed(cell) || cell.startsWith("'") ? "'" + cell : cell);
            cells.set(cells.size() - 1, "yes");
        }
        for (int i = 0; i < cells.size(); i++) {
            CSVFormat dialect = SEPARATOR.matcher(cells.get(i)).find() ? QUOTING : DIALECT;
            dialect.print(cells.get(i), out, i == 0);
        }
        DIALECT.println(out);
    }

    private boolean isComputed(String cell) {
        return FORMULA.matcher(cell).lookingAt()
                || (asText
                        && cell.length() <= TYPED_CHARS_MAX
                        && TYPED.matcher(cell).matches()
                        && !STABLE.matcher(cell).matches());
    }

    @Override
    public void finish() throws IOException {
        out.flush();
    }
}
