package dev.longboat.formats;

import java.util.regex.Pattern;

/// Guesses the format of a text from its beginning. The readers of the lenient formats then refuse
/// a line that does not fit the guess. Immutable; holds nothing.
final class FormatGuess {
    /// The first line of an exported .properties file, which could else pass for a .env file.
    static final String PROPERTIES_MARK = "# Java properties";

    /// Matches a string, an array or a table of TOML, assigned as no shell would take it.
    private static final Pattern TOML_ASSIGNMENT =
            Pattern.compile("(?m)^[ \\t]*+\\w*+(?:[.\"-][\\w.\"-]*+[ \\t]*+|[ \\t]++)=[ \\t]*+[\"'\\[{]");

    private static final Pattern DOTTED_NAME = Pattern.compile("(?m)^[ \\t]*+[\\w-]++\\.[\\w.-]++[ \\t]*+=");
    private static final Pattern SECTION =
            Pattern.compile("(?m)^[ \\t]*+\\[\\[?+ *+[^\\[\\]{\\s][^\\r\\n]*][ \\t]*+(?:[#;].*)?$");

    /// Matches a quoted value of a .env file, in which a line may look like anything.
    private static final Pattern QUOTED_VARIABLE =
            Pattern.compile("(?m)^(?:export )?\\w++=(?:'[^']*+'|`[^`]*+`|\"(?:[^\"\\\\]++|\\\\[\\s\\S])*+\")");

    private FormatGuess() {}

    static Format of(Input input) throws FormatException {
        String head = input.head();
        String first = head.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"))
                .findFirst()
                .orElse("");
        if (head.startsWith(PROPERTIES_MARK)) {
            return Format.PROPERTIES;
        } else if (IniPairs.INCLUDE.matcher(first).matches()) {
            return Format.INI;
        } else if (SECTION.matcher(first).matches()
                && !first.matches("\\[\\[? *[\"\\d-].*,.*")
                && !JsonShape.isValid(head)) {
            return TomlPairs.fits(input) ? Format.TOML : Format.INI;
        } else if (JsonShape.begins(head)) {
            return Format.JSON;
        } else if (first.matches("(?i)\"?sep=.*")) {
            return Format.CSV;
        } else if (first.matches("(?s)(export\\s+)?[\\w.\\[\\]-]+\\s*=.*")) {
            return ofAssignments(input, first);
        } else if (first.matches("(---|-|%YAML|[^,;=\\t]+\\t*:)(\\s.*)?")) {
            return Format.YAML;
        } else if (CsvLayout.hasHeader(head)) {
            return Format.CSV;
        } else if (first.isEmpty()) {
            return Format.ENV;
        }
        throw new FormatException(0, Problem.FORMAT_UNKNOWN);
    }

    private static Format ofAssignments(Input input, String first) throws FormatException {
        String text = QUOTED_VARIABLE.matcher(input.head()).replaceAll("");
        boolean hasSections = SECTION.matcher(text).find();
        if ((hasSections || TOML_ASSIGNMENT.matcher(text).find()) && TomlPairs.fits(input)) {
            if (!hasSections && DOTTED_NAME.matcher(text).find()) {
                throw new FormatException(0, Problem.TOML_OR_PROPERTIES);
            }
            return Format.TOML;
        } else if (hasSections || text.lines().anyMatch(line -> line.startsWith(";"))) {
            return Format.INI;
        }
        return first.matches("(?s)(export\\s+)?\\w+\\s*=.*") ? Format.ENV : Format.PROPERTIES;
    }
}
