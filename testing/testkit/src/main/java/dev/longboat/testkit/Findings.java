package dev.longboat.testkit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The failures of a search with many seeds. Those whose messages begin alike, but for their
/// numbers, ids and lists, form one group. Safe for concurrent use.
final class Findings {
    private static final Pattern DETAIL = Pattern.compile("\\[.*]|\\b\\p{XDigit}*\\d\\p{XDigit}*\\b", Pattern.DOTALL);
    private static final int KIND_CHARS_MAX = 100;
    private static final int SEEDS_SHOWN_MAX = 10;

    private final Map<String, Group> groups = new LinkedHashMap<>();

    private record Group(AssertionError first, List<Long> seeds) {}

    /// @param failure names the seed, and has what the property threw as its cause
    synchronized void add(long seed, AssertionError failure) {
        String kind = DETAIL.matcher(String.valueOf(failure.getCause()))
                .replaceAll("#")
                .replaceAll("\\s+", " ");
        String shortKind = kind.substring(0, Math.min(kind.length(), KIND_CHARS_MAX));
        groups.computeIfAbsent(shortKind, _ -> new Group(failure, new ArrayList<>()))
                .seeds()
                .add(seed);
    }

    /// @throws AssertionError with all groups, the largest first, unless there is none
    synchronized void requireNone(long seedCount) {
        if (groups.isEmpty()) {
            return;
        }
        List<Group> sorted = groups.values().stream()
                .sorted(Comparator.comparingInt(group -> -group.seeds().size()))
                .toList();
        int failed = sorted.stream().mapToInt(group -> group.seeds().size()).sum();
        AssertionError all = new AssertionError(
                failed + " of " + seedCount + " seeds fail:"
                        + sorted.stream().map(Findings::describe).collect(Collectors.joining()),
                sorted.getFirst().first());
        sorted.stream().skip(1).map(Group::first).forEach(all::addSuppressed);
        throw all;
    }

    private static String describe(Group group) {
        List<Long> seeds = group.seeds();
        return "\n" + seeds.size() + " alike, " + seeds.subList(0, Math.min(seeds.size(), SEEDS_SHOWN_MAX)) + "\n    "
                + group.first().getMessage();
    }
}
