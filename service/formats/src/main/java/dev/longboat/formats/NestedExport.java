package dev.longboat.formats;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Writes YAML or JSON whose names are the parts of the keys between slashes. A folder with exactly
/// the names 0, 1, … is a list. A value is a quoted string, with the escapes that JSON and all
/// versions of YAML share, or in a typed export perhaps a literal. Confined to one thread.
///
/// JSON with names such as `key` and `value` would be imported as a record or a dump. The first
/// letter of one name is then written as an escape. That changes nothing for other readers of JSON,
/// and tells [JsonShape] that the names are nested.
final class NestedExport extends ConfigurationExport {
    private static final String INDENT = "  ";

    /// Matches the names that no reader of YAML takes for anything but text.
    private static final Pattern PLAIN =
            Pattern.compile("(?i)(?!(?:y|n|yes|no|on|off|true|false|null)\\z)[a-z][\\w.-]*+");

    /// YAML needs `?` before a name of over 1,024 characters, and an escape takes six.
    private static final int SIMPLE_NAME_CHARS_MAX = 160;

    /// Matches what JSON and all versions of YAML read alike, and without losing a digit: not
    /// `007`, `1.10` or `1e3`, and no number with more digits than a double holds.
    private static final Pattern LITERAL = Pattern.compile(
            "true|false|null|\\[]|\\{}" + "|(?!-0\\z)-?(?=(?:\\d\\.?){1,15}\\z)(?:0|[1-9]\\d*)(?:\\.(?:0|\\d*[1-9]))?");

    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][-+]?\\d++)?|0[xo]\\p{XDigit}++");

    private static final Set<String> YAML_LITERALS = Set.of("True", "TRUE", "False", "FALSE", "Null", "NULL", "~");

    private final boolean isYaml;
    private final boolean isTyped;
    private Appendable to = out;
    private boolean needsMark;

    NestedExport(OutputStream out, boolean isYaml, boolean isTyped) {
        super(out);
        this.isYaml = isYaml;
        this.isTyped = isTyped;
    }

    @Override
    public long quotedLiterals() {
        return isTyped ? 0 : pairs.values().stream().filter(this::isLiteral).count();
    }

    @Override
    public List<String> quotedNumbers() {
        return pairs.entrySet().stream()
                .filter(pair -> NUMBER.matcher(pair.getValue()).matches() && !isLiteral(pair.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean isLiteral(String value) {
        return LITERAL.matcher(value).matches() || (isYaml && YAML_LITERALS.contains(value));
    }

    @Override
    void check(String name, String value) throws FormatException {
        int depth = 1;
        for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
            if (++depth > Pair.DEPTH_MAX) {
                throw new FormatException(0, Problem.NAME_TOO_DEEP, FormatException.shown(name), Pair.DEPTH_MAX);
            } else if (pairs.containsKey(name.substring(0, slash))) {
                throw refusal(Problem.VALUE_AND_FOLDER, name.substring(0, slash));
            }
        }
        String next = pairs.ceilingKey(name + "/");
        if (next != null && next.startsWith(name + "/")) {
            throw refusal(Problem.VALUE_AND_FOLDER, name);
        }
    }

    @Override
    void writeAll() throws IOException {
        out.append(isYaml ? "---\n" : "");
        if (pairs.isEmpty()) {
            out.append("{}");
        } else if (isYaml) {
            yaml("", "\n");
        } else {
            needsMark = JsonShape.formatOf(jsonHead(), new ArrayList<>()) != Format.JSON_TREE;
            json("", "\n");
        }
        out.append('\n');
    }

    /// Returns the beginning of the JSON, from which an import tells its kind.
    private String jsonHead() throws IOException {
        StringBuilder head = new StringBuilder();
        to = head;
        json("", "\n");
        to = out;
        return head.substring(0, Math.min(head.length(), Input.HEAD_CHARS));
    }

    /// The names in a folder, in the order in which they are written.
    private record Children(List<String> names, boolean isList) {}

    private Children children(String folder) {
        Set<String> names = new TreeSet<>();
        String key = pairs.ceilingKey(folder);
        while (key != null && key.startsWith(folder)) {
            int slash = key.indexOf('/', folder.length());
            names.add(key.substring(folder.length(), slash < 0 ? key.length() : slash));
            key = slash < 0 ? pairs.higherKey(key) : pairs.ceilingKey(key.substring(0, slash) + (char) ('/' + 1));
        }
        List<String> indexes =
                IntStream.range(0, names.size()).mapToObj(Integer::toString).toList();
        return names.containsAll(indexes) ? new Children(indexes, true) : new Children(List.copyOf(names), false);
    }

    /// @param newLine a line feed with the indentation of the folder
    private void json(String folder, String newLine) throws IOException {
        Children children = children(folder);
        String separator = children.isList() ? "[" : "{";
        for (String name : children.names()) {
            if (to instanceof StringBuilder head && head.length() > Input.HEAD_CHARS) {
                return;
            }
            to.append(separator).append(newLine).append(INDENT);
            separator = ",";
            if (!children.isList()) {
                boolean isMarked = needsMark && name.matches("[a-zA-Z]\\w*");
                needsMark &= !isMarked;
                quoted(name, isMarked);
                to.append(": ");
            }
            String value = pairs.get(folder + name);
            if (value == null) {
                json(folder + name + "/", newLine + INDENT);
            } else {
                scalar(value);
            }
        }
        to.append(newLine).append(children.isList() ? ']' : '}');
    }

    private void yaml(String folder, String newLine) throws IOException {
        Children children = children(folder);
        String separator = "";
        for (String name : children.names()) {
            to.append(separator);
            separator = newLine;
            String value = pairs.get(folder + name);
            if (children.isList()) {
                to.append("- ");
            } else {
                yamlName(name, newLine);
                to.append(value == null ? newLine + INDENT : " ");
            }
            if (value == null) {
                yaml(folder + name + "/", newLine + INDENT);
            } else {
                scalar(value);
            }
        }
    }

    private void yamlName(String name, String newLine) throws IOException {
        boolean isLong = name.length() > SIMPLE_NAME_CHARS_MAX;
        to.append(isLong ? "? " : "");
        if (PLAIN.matcher(name).matches()) {
            to.append(name);
        } else {
            quoted(name, false);
        }
        to.append(isLong ? newLine : "").append(':');
    }

    private void scalar(String value) throws IOException {
        if (isTyped && isLiteral(value)) {
            to.append(value);
        } else {
            quoted(value, false);
        }
    }

    private void quoted(String text, boolean isMarked) throws IOException {
        to.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int escape = "\n\r\t\"\\".indexOf(c);
            if (escape >= 0) {
                to.append('\\').append("nrt\"\\".charAt(escape));
            } else if ((isMarked && i == 0)
                    || Character.isISOControl(c)
                    || "\u2028\u2029\ufeff\ufffe\uffff".indexOf(c) >= 0) {
                to.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                to.append(c);
            }
        }
        to.append('"');
    }
}
