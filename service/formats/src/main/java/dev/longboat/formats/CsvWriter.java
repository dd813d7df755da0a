package dev.longboat.formats;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;

/// Writes every table that is meant for spreadsheets, by RFC 4180, with lines that end with a line
/// feed. Confined to one thread.
///
/// A cell that would be run as a formula gets an apostrophe before it, and its row says `yes` in a
/// last column `escaped`. In such a row, a cell that begins with an apostrophe gets one too. A cell
/// with any usual separator is quoted, so that it stays one cell.
public final class CsvWriter {
    private static final CSVFormat DIALECT =
            CSVFormat.RFC4180.builder().setRecordSeparator('\n').get();
    private static final Pattern FORMULA = Pattern.compile("(?U)(?!-\\d++(?:\\.\\d++)?\\z)\\s*+[=+@-]");
    private static final CSVFormat QUOTING =
            DIALECT.builder().setQuoteMode(QuoteMode.ALL).get();

    /// Matches the numbers that a spreadsheet saves as it has read them.
    private static final Pattern STABLE = Pattern.compile("(?!-0\\z|.{12})-?(?:0|[1-9]\\d*+)(?:\\.\\d{0,3}[1-9])?");

    /// Matches what a spreadsheet takes for a truth value, a number, an amount, a date or a time.
    private static final Pattern TYPED =
            Pattern.compile("(?i)\\s*+(?:true|false|(?=.*\\d)(?:[\\d .,:/%()+\\p{Sc}-]++|(?<=\\d)[et](?=[\\d+-])"
                    + "|[ap]m|jan|feb|mar(?:ch)?+|apr|may|jun|jul|aug|sept?+|oct|nov|dec)++)\\s*+");

    private static final int TYPED_CHARS_MAX = 400;

    private final Appendable out;
    private final boolean asText;

    /// Begins a table whose rows are not yet known, and writes its header.
    ///
    /// @param asText whether to escape also what a spreadsheet would rewrite, such as `1.10`
    public CsvWriter(Appendable out, List<String> columns, boolean asText) throws IOException {
        this.out = out;
        this.asText = asText;
        List<String> header = new ArrayList<>(columns);
        header.add(CsvLayout.ESCAPED);
        print(out, header);
    }

    /// Writes a whole table, which has the column `escaped` only if it needs it.
    public static void table(Appendable out, List<String> columns, List<List<String>> rows) throws IOException {
        if (rows.stream()
                .flatMap(List::stream)
                .anyMatch(cell -> FORMULA.matcher(cell).lookingAt())) {
            CsvWriter writer = new CsvWriter(out, columns, false);
            for (List<String> row : rows) {
                writer.row(row);
            }
        } else {
            print(out, columns);
            for (List<String> row : rows) {
                print(out, row);
            }
        }
    }

    public void row(List<String> row) throws IOException {
        List<String> cells = new ArrayList<>(row);
        boolean isEscaped = cells.stream().anyMatch(this::isComputed);
        if (isEscaped) {
            cells.replaceAll(cell -> isComputed(cell) || cell.startsWith("'") ? "'" + cell : cell);
        }
        cells.add(isEscaped ? "yes" : "");
        print(out, cells);
    }

    private boolean isComputed(String cell) {
        boolean mayBeFormula = !cell.isEmpty() && !Character.isLetterOrDigit(cell.charAt(0));
        return (mayBeFormula && FORMULA.matcher(cell).lookingAt())
                || (asText
                        && cell.length() <= TYPED_CHARS_MAX
                        && TYPED.matcher(cell).matches()
                        && !STABLE.matcher(cell).matches());
    }

    private static boolean hasSeparator(String cell) {
        return cell.contains(" ") || cell.contains(";") || cell.contains("|") || cell.contains("\t");
    }

    private static void print(Appendable out, List<String> cells) throws IOException {
        for (int i = 0; i < cells.size(); i++) {
            CSVFormat dialect = hasSeparator(cells.get(i)) ? QUOTING : DIALECT;
            dialect.print(cells.get(i), out, i == 0);
        }
        DIALECT.println(out);
    }
}
