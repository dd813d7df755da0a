package dev.longboat.formats;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads an INI file. Confined to one thread.
///
/// The format has no specification, and its libraries change values: Commons Configuration splits
/// `opts = -Dx="y"` at the second `=`, and Jini drops the quotes within it. Neither names a line,
/// nor reads the indented values of Python's files.
final class IniPairs {
    private static final Pattern SECTION = Pattern.compile("\\[([^\\[].*?)]\\s*+(?:[#;].*)?");
    private static final Pattern BARE_NAME = Pattern.compile("(?U)[\\w.-]++");
    private static final Pattern USUAL_ASSIGNMENT = Pattern.compile("(?U)\\w[\\w.\\h\\[\\]-]*+(?:=|:\\s)");
    private static final Pattern ANY_ASSIGNMENT = Pattern.compile(".(?:=|:\\s|:$)");

    /// Matches the lines by which MySQL and MariaDB read other files.
    static final Pattern INCLUDE = Pattern.compile("!include(?:dir)?\\s++[^=\\s].*");

    /// Matches a folder of Windows, such as `C:\data\`, `\\host\share\` or `%TEMP%\`.
    private static final Pattern FOLDER = Pattern.compile("(?=(?:[A-Za-z]:|\\\\|\\.\\.?|%\\w++%)\\\\).*[^\\s,;]\\\\");

    /// Matches the no-break spaces that a web page puts around a separator.
    private static final Pattern PADDING = Pattern.compile("^\\h++|(?<!\\h)\\h++$");

    /// Matches `=` or `:`, but not the colon within a name such as `fruit:model = x`.
    private static final Pattern SEPARATOR = Pattern.compile("=|:(?![^\\s=/]++\\s*+=)");

    /// Matches a value that is in quotes as a whole. It may end with a backslash, as paths do.
    private static final Pattern QUOTED =
            Pattern.compile("(\"(?:[^\"\\\\]++|\\\\\"(?!\\s*+$)|\\\\\\\\?+)*+\"|'[^']*+')\\s*+(?:[#;].*)?");

    /// Matches the values that tell of TOML with an error, or of a format with blocks.
    private static final Pattern FOREIGN =
            Pattern.compile("\"\"\"|'{3}|\\{\\s*+(?:$|\\w++\\s*+=)|\\[\\s*+(?:$|[\"'{\\[]|\\d++[,\\]])");

    private final Input input;
    private final boolean isGuessed;
    private final StringBuilder value = new StringBuilder();

    /// How many items each name that ends with `[]` has had, by its key.
    private final Map<String, Integer> items = new HashMap<>();

    /// The line of the section in which each key first came, if repeated keys become lists.
    private final Map<String, Long> sectionLines = new HashMap<>();

    private long sectionLine;
    private String section = "";
    private long line;

    /// The entry whose value may go on in the next line.
    private @Nullable Entry open;

    private int blankLines;
    private IniComments comments = new IniComments();

    /// Whether the last line of the open value ends with a backslash that is not in quotes.
    private boolean hasBackslash;

    /// Whether that line looks like a path of Windows.
    private boolean isPath;

    private record Entry(String key, long line, int indentation) {}

    private IniPairs(Input input, boolean isGuessed) {
        this.input = input;
        this.isGuessed = isGuessed;
    }

    static void read(Input input, boolean isGuessed) throws IOException {
        IniPairs file = new IniPairs(input, isGuessed);
        BufferedReader lines = new BufferedReader(input);
        for (String text = lines.readLine(); text != null; text = lines.readLine()) {
            file.take(Input.withoutMark(text));
        }
        file.endEntry();
    }

    /// Notes a line that another program may read otherwise.
    private void warn(Warning.Kind kind) {
        input.note(kind, line);
    }

    private void take(String written) throws IOException {
        line++;
        String text = written.strip();
        int indentation = written.length() - written.stripLeading().length();
        boolean isIndented = open != null && indentation > open.indentation();
        if (text.isEmpty() || text.startsWith("#") || text.startsWith(";")) {
            if (!text.isEmpty() && (isIndented || (hasBackslash && !isPath))) {
                warn(Warning.Kind.COMMENTS); // It stands where the value could go on.
            }
            blankLines += text.isEmpty() ? 1 : 0;
            return;
        }
        boolean mayJoin =
                hasBackslash && blankLines == 0 && !SECTION.matcher(text).matches();
        if (INCLUDE.matcher(text).matches()) {
            endEntry();
            warn(Warning.Kind.INCLUDES);
        } else if (mayJoin && !isName(text, isIndented)) {
            value.deleteCharAt(value.length() - 1).append(cut(text));
            warn(Warning.Kind.JOINED);
        } else if (isIndented) {
            continueValue(text);
            warn(Warning.Kind.JOINED);
        } else {
            if (mayJoin && !isPath) {
                warn(Warning.Kind.NOT_JOINED);
            }
            endEntry();
            begin(text, indentation);
        }
        blankLines = 0;
    }

    /// Whether a line is a new name although the value before it ends with a backslash.
    private boolean isName(String text, boolean isIndented) throws FormatException {
        boolean isBare = !isIndented && BARE_NAME.matcher(withoutComment(text)).matches();
        if (!isPath && (isIndented || text.startsWith("-"))) {
            return false;
        } else if (value.length() < 2 || value.charAt(value.length() - 2) != ' ') {
            return isBare || ANY_ASSIGNMENT.matcher(text).find();
        } else if (isBare || USUAL_ASSIGNMENT.matcher(text).lookingAt()) {
            throw new FormatException(line - 1, Problem.CONTINUATION);
        }
        return false;
    }

    /// An indented assignment is part of the value for Python, and a key of its own for Git or PHP.
    /// It is taken for the former only in a value that begins below its name.
    private void continueValue(String text) throws FormatException {
        if (!value.isEmpty() && value.charAt(0) != '\n' && text.matches("(?U)[\\w.\\h-]++=(?!=).*|\\[.*]")) {
            throw new FormatException(line, Problem.INDENTED_NAME);
        }
        value.repeat('\n', blankLines + 1).append(notingEnd(text));
    }

    private void begin(String text, int indentation) throws IOException {
        input.beginPair(line);
        Matcher header = SECTION.matcher(text);
        Matcher separator = SEPARATOR.matcher(text);
        if (header.matches()) {
            section = header.group(1).strip() + "/";
            sectionLine = line;
        } else if (BARE_NAME.matcher(withoutComment(text)).matches()) {
            input.add(section + withoutComment(text), "", line);
        } else if (text.startsWith("[") || !separator.find() || separator.start() == 0) {
            throw isGuessed ? unfit() : new FormatException(line, Problem.SECTION);
        } else {
            String name = PADDING.matcher(text.substring(0, separator.start())).replaceAll("");
            if (name.endsWith("[]")) {
                name = name.substring(0, name.length() - 2) + "/" + (items.merge(section + name, 1, Integer::sum) - 1);
            }
            requireOneSection(section + name);
            open = new Entry(section + name, line, indentation);
            value.append(
                    firstLine(PADDING.matcher(text.substring(separator.end())).replaceAll(" ")));
        }
    }

    /// Repeated sections, such as WireGuard's peers, are records whose fields belong together.
    private void requireOneSection(String key) throws FormatException {
        if (input.options().makesLists()) {
            long first = sectionLines.computeIfAbsent(key, _ -> sectionLine);
            if (first != sectionLine) {
                throw new FormatException(line, Problem.SECTION_TWICE, first);
            }
        }
    }

    private String firstLine(String written) throws FormatException {
        String text = written.strip();
        Matcher quoted = QUOTED.matcher(text);
        if (isGuessed && FOREIGN.matcher(text).lookingAt()) {
            throw unfit();
        } else if (quoted.matches()) {
            if (quoted.end(1) < text.length()) {
                warn(Warning.Kind.COMMENTS); // "a";"b" may be a list.
            }
            String inner = text.substring(1, quoted.end(1) - 1);
            return text.startsWith("'") ? inner : inner.replace("\\\"", "\"");
        } else if (text.startsWith("\"") && text.indexOf('"', 1) < 0) {
            throw new FormatException(line, Problem.QUOTE);
        }
        // A colour such as #fff is a value, and so is a lone # or ;.
        return cut(text.matches("#\\S.*|[#;]") ? text : written);
    }

    /// Drops a comment from a value and counts it, because some programs take it for text.
    private String cut(String text) {
        String kept = comments.strip(text);
        if (!kept.equals(text.strip())) {
            warn(Warning.Kind.COMMENTS);
        }
        return notingEnd(kept);
    }

    private String notingEnd(String text) {
        hasBackslash = text.endsWith("\\");
        isPath = FOLDER.matcher(text).matches();
        return text;
    }

    private static String withoutComment(String text) {
        return new IniComments().strip(text);
    }

    private void endEntry() throws IOException {
        if (open != null) {
            input.add(open.key(), value.toString(), open.line());
            open = null;
            value.setLength(0);
            comments = new IniComments();
            hasBackslash = false;
        }
    }

    private FormatException unfit() {
        return new FormatException(line, Problem.GUESS_UNFIT, "INI");
    }
}
