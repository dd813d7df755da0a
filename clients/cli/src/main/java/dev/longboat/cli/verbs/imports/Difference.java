package dev.longboat.cli.verbs.imports;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.formats.ImportPlan;
import dev.longboat.formats.ImportPlan.Effect;
import dev.longboat.formats.Pair;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;

/// Fills an [ImportPlan] from the server, and prints it. Confined to the main thread.
final class Difference {
    static final int LISTED_MAX = 100;
    private static final int LISTED_VALUE_BYTES_MAX = 200;
    private static final int PAGE_KEYS = 1000;

    private final NavigableMap<Key, Pair> file;

    /// Of each stored key it keeps the cell that shows its value.
    private final ImportPlan<Object> plan = new ImportPlan<>();

    Difference(NavigableMap<Key, Pair> file) {
        this.file = file;
        file.values().forEach(plan::add);
    }

    /// Compares the keys of a file at one revision. Each page begins at one of them, so long runs
    /// of other keys are not read.
    static Difference ofOwnKeys(Call call, NavigableMap<Key, Pair> file) {
        Difference difference = new Difference(file);
        int longest =
                file.values().stream().mapToInt(pair -> pair.value().length).reduce(LISTED_VALUE_BYTES_MAX, Math::max);
        long revision = 0;
        Key next = file.isEmpty() ? null : file.firstKey();
        while (next != null) {

            RangeQuery query =
                    RangeQuery.of(GivenKeys.through(next, file.lastKey())).in(View.at(revision));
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
        Pair wanted = file.get(stored.key());
        long bytes = stored.version().valueBytes();
        return bytes <= LISTED_VALUE_BYTES_MAX || (wanted != null && wanted.value().length == bytes);
    }

    void compare(KeyValue stored) {
        long bytes = stored.version().valueBytes();
        Value value = needsValue(stored) ? stored.value() : Value.EMPTY;
        plan.compare(stored.key().bytes(), bytes, stored.version().lease() != 0, value::bytes, cell(value, bytes));
    }

    ImportPlan<?> plan() {
        return plan;
    }

    void count(Facts facts) {
        facts.number("keys_created", plan.count(Effect.CREATED))
                .number("keys_changed", plan.count(Effect.CHANGED))
                .number("keys_unchanged", plan.count(Effect.UNCHANGED));
    }

    /// Writes the facts, and the first keys with what happens to them.
    void list(Call call, Facts facts) throws IOException {
        Records items = new Records("items", "key", "value", "change", "before");
        List<ImportPlan.Step<Object>> steps = plan.steps();
        steps.stream()
                .limit(LISTED_MAX)
                .forEach(step -> items.row(
                        GivenKeys.key(step.key()),
                        step.value()
                                .map(value -> cell(Value.wrap(value), value.length))
                                .orElse(""),
                        phrase(step.effect()),
                        step.effect() == Effect.UNCHANGED ? "" : step.stored().orElse("")));
        call.report().records(facts, items);
        if (steps.size() > LISTED_MAX) {
            call.say("only the first %d keys are listed", LISTED_MAX);
        }
    }

    private static Phrase phrase(Effect effect) {
        return switch (effect) {
            case DELETED -> Phrase.of("deleted");
            case CHANGED -> Phrase.of("changed");
            case CREATED -> Phrase.of("new");
            case UNCHANGED -> Phrase.of("unchanged");
        };
    }

    /// Returns a short value, or the length of a long one.
    static Object cell(Value value, long bytes) {
        return bytes <= LISTED_VALUE_BYTES_MAX ? value : Phrase.of("(%d bytes)", bytes);
    }
}
