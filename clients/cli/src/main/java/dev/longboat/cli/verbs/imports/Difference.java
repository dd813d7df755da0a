package dev.longboat.cli.verbs.imports;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.run.Call;
import dev.longboat.client.Key;
import dev.longboat.client.KeyRange;
import dev.longboat.client.KeyValue;
import dev.longboat.client.RangeCursor;
import dev.longboat.client.RangeQuery;
import dev.longboat.client.Value;
import dev.longboat.client.View;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// How the pairs of a file differ from the keys of the server. Confined to the main thread.
final class Difference {
    static final int LISTED_MAX = 100;
    private static final int LISTED_VALUE_BYTES_MAX = 200;
    private static final int PAGE_KEYS = 1000;

    /// What an import does to a key, in the order in which a preview lists them.
    enum Effect {
        DELETED,
        CHANGED,
        CREATED,
        UNCHANGED;

        Phrase phrase() {
            return switch (this) {
                case DELETED -> Phrase.of("deleted");
                case CHANGED -> Phrase.of("changed");
                case CREATED -> Phrase.of("new");
                case UNCHANGED -> Phrase.of("unchanged");
            };
        }
    }

    /// @param before the cell that shows the stored value
    private record Step(Effect effect, Object before) {}

    private final NavigableMap<Key, Value> file;
    private final Map<Key, Step> steps = new TreeMap<>();
    private long leased;

    /// Every key of the file counts as new until [#compare] has seen it.
    Difference(NavigableMap<Key, Value> file) {
        this.file = file;
        file.keySet().forEach(key -> steps.put(key, new Step(Effect.CREATED, "")));
    }

    /// Compares the keys of a file at one revision. Each page begins at one of them, so long runs
    /// of other keys are not read.
    static Difference ofOwnKeys(Call call, NavigableMap<Key, Value> file) {
        Difference difference = new Difference(file);
        int longest = file.values().stream().mapToInt(Value::size).reduce(LISTED_VALUE_BYTES_MAX, Math::max);
        long revision = 0;
        Key next = file.isEmpty() ? null : file.firstKey();
        while (next != null) {
            Key end =
                    Key.of(Arrays.copyOf(file.lastKey().bytes(), file.lastKey().size() + 1));
            RangeQuery query = RangeQuery.of(new KeyRange.Between(next, end)).in(View.at(revision));
            try (RangeCursor page = call.client().range(query.limit(PAGE_KEYS).valueBytesMax(longest))) {
                next = null;
                while (page.hasNext()) {
                    KeyValue stored = page.next();
                    if (file.containsKey(stored.key())) {
                        difference.compare(stored);
                    }
                    next = file.higherKey(stored.key());
                }
                revision = revision == 0 ? page.revision() : revision;
            }
        }
        return difference;
    }

    /// Whether [#compare] looks at the value of this key, and not just at its length.
    boolean needsValue(KeyValue stored) {
        Value wanted = file.get(stored.key());
        long bytes = stored.version().valueBytes();
        return bytes <= LISTED_VALUE_BYTES_MAX || (wanted != null && wanted.size() == bytes);
    }

    /// Takes note of a stored key. One that would lose its lease counts as changed.
    void compare(KeyValue stored) {
        Value wanted = file.get(stored.key());
        boolean hasLease = stored.version().lease() != 0;
        boolean isSame = wanted != null
                && !hasLease
                && needsValue(stored)
                && stored.value().equals(wanted);
        Effect effect = wanted == null ? Effect.DELETED : isSame ? Effect.UNCHANGED : Effect.CHANGED;
        steps.put(
                stored.key(),
                new Step(
                        effect,
                        isSame
                                ? ""
                                : cell(
                                        stored.valueOmitted() ? Value.EMPTY : stored.value(),
                                        stored.version().valueBytes())));
        leased += hasLease ? 1 : 0;
    }

    /// Returns how many keys lose their lease, or are deleted with one.
    long leased() {
        return leased;
    }

    List<Key> keys(Effect effect) {
        return steps.entrySet().stream()
                .filter(step -> step.getValue().effect() == effect)
                .map(Map.Entry::getKey)
                .toList();
    }

    void count(Facts facts) {
        facts.number("keys_created", keys(Effect.CREATED).size())
                .number("keys_changed", keys(Effect.CHANGED).size())
                .number("keys_unchanged", keys(Effect.UNCHANGED).size());
    }

    /// Writes the facts, and the first keys with what happens to them.
    void list(Call call, Facts facts) throws IOException {
        Records items = new Records("items", "key", "value", "change", "before");
        steps.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(Step::effect)))
                .limit(LISTED_MAX)
                .forEach(step -> {
                    Value value = file.get(step.getKey());
                    items.row(
                            step.getKey(),
                            value == null ? "" : cell(value, value.size()),
                            step.getValue().effect().phrase(),
                            step.getValue().before());
                });
        call.report().records(facts, items);
        if (steps.size() > LISTED_MAX) {
            call.say("only the first %d keys are listed", LISTED_MAX);
        }
    }

    /// Returns a short value, or the length of a long one.
    static Object cell(Value value, long bytes) {
        return bytes <= LISTED_VALUE_BYTES_MAX ? value : Phrase.of("(%d bytes)", bytes);
    }
}
