package dev.longboat.formats;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;

/// Where the keys and values of a table are, and how its cells are separated. Immutable.
///
/// @param dialect      how a row is parsed
/// @param header       the names of the columns in lower case, with `key` and `value` for the two
///     that are read; a column that is not used has an empty name
/// @param written      those names as the file has them, in lower case; none if it has no header
/// @param linesBefore  the lines before the first row of data
/// @param linesSkipped the lines with text above the header
record CsvLayout(CSVFormat dialect, List<String> header, List<String> written, int linesBefore, int linesSkipped) {
    static final String KEY = "key";
    static final String VALUE = "value";
    static final String BASE64 = "_base64";

    /// The column that marks the rows in which an export has put an apostrophe before some cells.
    static final String ESCAPED = "escaped";

    private static final String SEPARATORS = ",;\t|";
    private static final int LINES_MAX = 50;
    private static final Pattern DECLARATION = Pattern.compile("(?i)\"?sep=(.)\"?[,;\\t ]*");
    private static final Pattern EMPTY_ROW = Pattern.compile("[\\s,;|\"]*");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");
    private static final List<String> KEY_NAMES = List.of(KEY, "name", "clave", "chave");
    private static final List<String> VALUE_NAMES = List.of(VALUE, "valor");

    static boolean hasHeader(String head) throws FormatException {
        return find(head, List.of()).isPresent();
    }

    /// Looks for the header, or for the first row if the columns are given by numbers.
    ///
    /// @param columns see [PairReader]
    static Optional<CsvLayout> find(String head, List<String> columns) throws FormatException {
        boolean isNumbered = !columns.isEmpty() && columns.stream().allMatch(name -> name.matches("[1-9]\\d{0,2}"));
        List<String> lines = head.lines().limit(LINES_MAX).toList();
        String separators = SEPARATORS;
        int skipped = 0;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            Matcher declaration = DECLARATION.matcher(line);
            if (declaration.matches() && !declaration.group(1).equals("\"")) {
                separators = declaration.group(1);
            } else if (!EMPTY_ROW.matcher(line).matches()) {
                for (char separator : occurring(separators, line)) {
                    CSVFormat dialect = dialect(
                            separator,
                            !isNumbered && QUOTED.matcher(line).replaceAll("_").contains(separator + " "));
                    List<String> cells = cells(dialect, line);
                    if (isNumbered) {
                        return Optional.of(new CsvLayout(dialect, numbered(cells, columns), List.of(), i, skipped));
                    }
                    Optional<List<String>> header = header(cells, columns, i + 1);
                    if (header.isPresent()) {
                        List<String> written = cells.stream()
                                .limit(header.get().size())
                                .map(CsvLayout::normalized)
                                .toList();
                        return Optional.of(new CsvLayout(dialect, header.get(), written, i + 1, skipped));
                    }
                }
                skipped++;
            }
        }
        return Optional.empty();
    }

    /// Returns the separators that a line has outside of quotes, in the order of their first use.
    private static List<Character> occurring(String separators, String line) {
        return QUOTED.matcher(line)
                .replaceAll("")
                .chars()
                .filter(code -> separators.indexOf(code) >= 0)
                .distinct()
                .mapToObj(code -> (char) code)
                .toList();
    }

    /// @param isPadded whether spaces around a cell are only there for the eye
    private static CSVFormat dialect(char separator, boolean isPadded) {
        return CSVFormat.RFC4180
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(isPadded && separator != '\t')
                .get();
    }

    /// Returns the cells of a line; none if it is not a whole row.
    private static List<String> cells(CSVFormat dialect, String line) {
        try (CSVParser parser = CSVParser.parse(line, dialect)) {
            return parser.iterator().next().toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    /// Whether a row is the header once more, as in files that were joined.
    boolean isHeader(List<String> cells) {
        int same = 0;
        while (same < Math.min(cells.size(), written.size())
                && normalized(cells.get(same)).equals(written.get(same))) {
            same++;
        }
        return same > 0 && same == written.size();
    }

    static String normalized(String name) {
        return name.replace('\u00a0', ' ').strip().toLowerCase(Locale.ROOT);
    }

    private static Optional<List<String>> header(List<String> cells, List<String> columns, long line)
            throws FormatException {
        List<String> names = cells.stream().map(CsvLayout::normalized).toList();
        int key = index(names, columns.isEmpty() ? KEY_NAMES : columns.subList(0, 1));
        int value = index(names, columns.isEmpty() ? VALUE_NAMES : columns.subList(1, 2));
        if (key < 0 || value < 0 || key == value) {
            return Optional.empty();
        }
        for (int column : List.of(key, value)) {
            if (names.lastIndexOf(names.get(column)) != column) {
                throw new FormatException(line, Problem.COLUMN_TWICE, names.get(column));
            }
        }
        return Optional.of(withRoles(names, key, value));
    }

    private static int index(List<String> names, List<String> wanted) {
        return wanted.stream()
                .mapToInt(name -> names.indexOf(normalized(name)))
                .filter(index -> index >= 0)
                .findFirst()
                .orElse(-1);
    }

    /// Returns a header for a table that has none, and whose first row has these cells.
    private static List<String> numbered(List<String> cells, List<String> columns) {
        int key = Integer.parseInt(columns.getFirst());
        int value = Integer.parseInt(columns.getLast());
        int width = Math.max(cells.size(), Math.max(key, value));
        return withRoles(Collections.nCopies(width, "-"), key - 1, value - 1);
    }

    private static List<String> withRoles(List<String> names, int key, int value) {
        List<String> header = new ArrayList<>(names);
        header.replaceAll(name -> name.equals(KEY) || name.equals(VALUE) ? "-" : name);
        header.set(key, KEY);
        header.set(value, VALUE);
        while (header.getLast().isEmpty()) {
            header.removeLast();
        }
        return header;
    }
}
