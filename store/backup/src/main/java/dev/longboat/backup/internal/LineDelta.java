package dev.longboat.backup.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes a text as its differences from a base: `copy FIRST COUNT` stands for lines of the base,
/// counted from 0. Immutable; holds no state.
final class LineDelta {
    private static final Pattern COPY = Pattern.compile("copy ([0-9]{1,9}) ([0-9]{1,9})");

    private LineDelta() {}

    static String encode(String base, String text) {
        List<String> known = base.lines().toList();
        Map<String, Integer> places = new HashMap<>();
        for (int at = 0; at < known.size(); at++) {
            places.putIfAbsent(known.get(at), at);
        }
        List<String> lines = text.lines().toList();
        StringBuilder delta = new StringBuilder();
        for (int at = 0; at < lines.size(); ) {
            int first = places.getOrDefault(lines.get(at), known.size());
            int count = 0;
            while (at + count < lines.size()
                    && first + count < known.size()
                    && lines.get(at + count).equals(known.get(first + count))) {
                count++;
            }
            delta.append(count == 0 ? lines.get(at) : "copy " + first + " " + count)
                    .append('\n');
            at += Math.max(1, count);
        }
        return delta.toString();
    }

    /// @throws IndexOutOfBoundsException when the base lacks a line
    static String decode(String base, String delta) {
        List<String> known = base.lines().toList();
        StringBuilder text = new StringBuilder();
        for (String line : delta.lines().toList()) {
            Matcher copy = COPY.matcher(line);
            if (copy.matches()) {
                int first = Integer.parseInt(copy.group(1));
                known.subList(first, first + Integer.parseInt(copy.group(2)))
                        .forEach(each -> text.append(each).append('\n'));
            } else {
                text.append(line).append('\n');
            }
        }
        return text.toString();
    }
}
