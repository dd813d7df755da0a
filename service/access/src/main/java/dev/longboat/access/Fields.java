package dev.longboat.access;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is stored about a user, a role, a token or an event, as text in UTF-8. Each line has the
/// name of a field, a space and its value. A field may have several lines. Readers ignore unknown
/// fields, so later versions can add some. Immutable.
///
/// ```
/// password $argon2id$v=19$m=19456,t=2,p=1$…
/// role deploy
/// role reader
/// ```
record Fields(Map<String, List<String>> values) {
    static final Fields NONE = new Fields(Map.of());

    static Fields decode(String text) {
        return new Fields(text.lines()
                .map(line -> line.split(" ", 2))
                .filter(line -> line.length == 2)
                .collect(Collectors.groupingBy(
                        line -> line[0],
                        LinkedHashMap::new,
                        Collectors.mapping(line -> line[1], Collectors.toUnmodifiableList()))));
    }

    byte[] encode() {
        return values.entrySet().stream()
                .flatMap(field -> field.getValue().stream().map(value -> field.getKey() + " " + value + "\n"))
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    /// Returns these fields and one more. Line breaks in the value become spaces.
    Fields with(String name, String value) {
        String line = value.replaceAll("\\R", " ");
        Map<String, List<String>> more = new LinkedHashMap<>(values);
        more.put(name, Stream.concat(all(name).stream(), Stream.of(line)).toList());
        return new Fields(more);
    }

    Fields with(String name, long value) {
        return with(name, Long.toString(value));
    }

    /// Returns these fields and one more, with a line for each value.
    Fields with(String name, Stream<String> lines) {
        Fields fields = this;
        for (String line : lines.toList()) {
            fields = fields.with(name, line);
        }
        return fields;
    }

    List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    Optional<String> first(String name) {
        return all(name).stream().findFirst();
    }

    String text(String name) {
        return first(name).orElse("");
    }

    /// Returns the number in a field; 0 when there is none.
    long number(String name) {
        return first(name).map(Long::parseLong).orElse(0L);
    }
}
