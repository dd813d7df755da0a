package dev.longboat.server.config;

import dev.longboat.disk.FileErrors;
import dev.longboat.server.host.OperatingSystem;
import dev.longboat.text.MalformedTextException;
import dev.longboat.text.TextReader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLParser;

/// The configuration file: YAML with one level of settings and their values.
///
/// ```yaml
/// # lb.yaml
/// port: 50051
/// data: /var/lib/longboat
/// memory: 2GiB
/// listen: [127.0.0.1, 192.0.2.1]
/// ```
///
/// Immutable.
public final class ConfigFile {
    /// Matches the white space that only lays a line out: its indentation up to the value, and what
    /// stands before a comment or the end of the line. The parser refuses tabs there.
    private static final Pattern LAYOUT =
            Pattern.compile("(?m)^[ \\t]*(?:(?:-|[\\w-]+[ \\t]*:)[ \\t]+)?|[ \\t]+(?=(?:#[^\"'\\r\\n]*)?$)");

    /// Matches a setting's name with the no-break space that a web page puts behind it.
    private static final Pattern NO_BREAK_SPACE = Pattern.compile("(?m)^([\\w-]+:)\\xA0");

    /// Matches a value in double quotes in which a backslash stands before a letter.
    private static final Pattern ESCAPED_PATH =
            Pattern.compile("(?m)^([\\w-]+)[ \\t]*:[ \\t]*\"(?:[^\"\\\\\\n]|\\\\\\\\)*+\\\\\\w");

    private ConfigFile() {}

    /// Reads a file. Faults are added to the list, so that all of them can be reported together.
    static Map<Setting, Given> read(Path file, List<String> faults) {
        String text;
        try {
            text = TextReader.readString(file);
        } catch (MalformedTextException e) {
            faults.add(String.valueOf(e.getMessage()));
            return Map.of();
        } catch (IOException e) {
            faults.add("the configuration file " + file + " cannot be read: "
                    + (e instanceof NoSuchFileException ? "there is no such file" : FileErrors.describe(e)));
            return Map.of();
        }
        List<String> misread = OperatingSystem.here() == OperatingSystem.WINDOWS ? escapedPaths(text) : List.of();
        misread.forEach(fault -> faults.add(file + ": " + fault));
        return misread.isEmpty() ? parse(text, file.toString(), faults) : Map.of();
    }

    /// YAML takes a backslash in double quotes for an escape, and would quietly make another path
    /// of `"C:\ProgramData"`.
    static List<String> escapedPaths(String text) {
        return ESCAPED_PATH
                .matcher(text)
                .results()
                .map(found -> found.group(1) + " has a backslash in double quotes; write a path without quotes, or in"
                        + " single quotes")
                .toList();
    }

    public static Map<Setting, Given> parse(String text, String name, List<String> faults) {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        String yaml = LAYOUT.matcher(NO_BREAK_SPACE.matcher(text).replaceAll("$1 "))
                .replaceAll(found -> found.group().replace('\t', ' '));
        try (JsonParser parser = new YAMLFactory().createParser(ObjectReadContext.empty(), yaml)) {
            JsonToken first = parser.nextToken();
            if (first == null) {
                return given;
            }
            if (first != JsonToken.START_OBJECT) {
                faults.add(place(name, parser) + ": settings stand as \"name: value\", one on a line");
                return given;
            }
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                readSetting(parser, name, given, faults);
            }
            if (hasMore(parser)) {
                faults.add(place(name, parser) + ": a second document begins here; remove the --- before it");
            }
        } catch (JacksonException e) {
            int line = e.getLocation() == null ? 0 : e.getLocation().getLineNr();
            boolean hasTab = yaml.lines().skip(Math.max(line - 1, 0)).limit(1).anyMatch(it -> it.contains("\t"));
            faults.add(name + ":" + line + ": this is not YAML: " + cause(e.getOriginalMessage())
                    + (hasTab ? "; write spaces instead of the tab" : ""));
        }
        return given;
    }

    /// Moves past empty documents, and returns whether another one follows.
    private static boolean hasMore(JsonParser parser) {
        for (JsonToken next = parser.nextToken(); next != null; next = parser.nextToken()) {
            if (!next.isScalarValue() || (isValue(next) && !parser.getString().isEmpty())) {
                return true;
            }
        }
        return false;
    }

    private static void readSetting(JsonParser parser, String name, Map<Setting, Given> given, List<String> faults) {
        String key = parser.currentName();
        String place = place(name, parser);
        Setting setting = Setting.ofKey(key.toLowerCase(Locale.ROOT)).orElse(null);
        Optional<String> value = value(parser, setting != null && setting.isList(), name, faults);
        if (value.isEmpty() && (setting != null || EtcdFlags.hint(key).isEmpty())) {
            faults.add(place + ": " + key + " needs one value"
                    + (setting == Setting.RETENTION_FOR ? ", or a list such as [session/=1h, mail/=1d]" : ""));
            return;
        }
        if (setting == null) {
            faults.add(place + ": there is no setting " + key
                    + EtcdFlags.hint(key).orElseGet(() -> Nearest.hint(key, Setting.keys())));
        } else if (given.put(setting, new Given(value.orElseThrow(), place)) != null) {
            faults.add(place + ": " + key + " stands here twice");
        }
    }

    /// Returns a value, or the values of a list joined by commas; empty when it is neither.
    private static Optional<String> value(JsonParser parser, boolean mayBeList, String name, List<String> faults) {
        JsonToken first = parser.nextToken();
        if (isValue(first)) {
            return Optional.of(text(parser, name, faults));
        }
        if (first != JsonToken.START_ARRAY || !mayBeList) {
            parser.skipChildren();
            return Optional.empty();
        }
        List<String> values = new ArrayList<>();
        boolean good = true;
        for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
            good &= isValue(next);
            values.add(good ? text(parser, name, faults) : "");
            parser.skipChildren();
        }
        return good && !values.isEmpty() ? Optional.of(String.join(",", values)) : Optional.empty();
    }

    /// Returns the text of a value. An alias is a fault, because the parser gives its name and not
    /// what it stands for.
    private static String text(JsonParser parser, String name, List<String> faults) {
        if (parser instanceof YAMLParser yaml && yaml.isCurrentAlias()) {
            faults.add(place(name, parser) + ": *" + parser.getString() + " is an alias; write the value itself");
        }
        return parser.getString();
    }

    private static boolean isValue(@Nullable JsonToken token) {
        return token != null && token.isScalarValue() && token != JsonToken.VALUE_NULL;
    }

    private static String place(String name, JsonParser parser) {
        return name + ":" + parser.currentTokenLocation().getLineNr();
    }

    /// Returns the sentences of the parser's message, without its indented excerpts of the file.
    private static String cause(String message) {
        return message.lines()
                .filter(line -> !line.isEmpty() && !line.startsWith(" "))
                .collect(Collectors.joining(", "));
    }
}
