package dev.longboat.survey;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.Grant;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Rights;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.Seeds;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares surveys of random stores with a simple model, for principals with all rights and with
/// few (O1, O2).
final class SurveyModelTest {
    private static final int COMMITS = 100;
    private static final int QUESTIONS = 30;

    @Test
    @Tag("ci")
    void everyAnswer_isThatOfTheModel() {
        Seeds.of(SurveyModelTest.class).run(30, seed -> {
            Random random = new Random(seed);
            StorePorts ports = new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(seed), false);
            try (Store store = Store.open(ports, StoreOptions.tiny())) {
                SurveyModel model = new SurveyModel();
                for (int i = 0; i < COMMITS; i++) {
                    commit(random, store, model);
                }
                for (int i = 0; i < QUESTIONS; i++) {
                    ask(random, store, model);
                }
            }
        });
    }

    /// Puts and deletes some keys at one revision.
    private static void commit(Random random, Store store, SurveyModel model) {
        List<String> living = model.living();
        Map<String, Optional<String>> changes = new TreeMap<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            if (living.isEmpty() || random.nextInt(3) > 0) {
                changes.put(text(random, 1, 5), Optional.of("x".repeat(random.nextInt(3))));
            } else {
                changes.put(living.get(random.nextInt(living.size())), Optional.empty());
            }
        }
        Operation[] operations = changes.entrySet().stream()
                .map(change -> change.getValue()
                        .<Operation>map(value -> Operation.put(change.getKey(), value))
                        .orElseGet(() -> new Operation.Delete(KeyRange.only(Key.of(change.getKey())))))
                .toArray(Operation[]::new);
        model.commit(store.commit(Transaction.of(operations)).revision(), changes);
    }

    private static void ask(Random random, Store store, SurveyModel model) {
        List<String> readable = random.nextBoolean() ? List.of("") : List.of(text(random, 1, 3), text(random, 1, 3));
        Predicate<String> mayRead = key -> readable.stream().anyMatch(key::startsWith);
        Rights rights = Rights.of(readable.stream()
                .map(prefix -> new Grant(Right.READ, KeyRange.prefix(prefix)))
                .toList());
        long revision = 1L + random.nextInt((int) store.revision());
        String prefix = text(random, 0, 3);
        boolean withDeleted = random.nextBoolean();
        KeyFilter filter = new KeyFilter(text(random, 0, 2), withDeleted, random.nextBoolean());
        int limit = 1 + random.nextInt(5);

        SurveyModel.Seen expected = model.at(revision, mayRead);
        try (Survey survey = Survey.of(new GuardedStore(store, new Principal("eva", rights, false)), revision)) {
            String what = "'" + prefix + "' at " + revision + " for who may read " + readable + ", " + filter;
            assertThat(Shown.all(from -> survey.children(prefix.getBytes(UTF_8), from, withDeleted, limit)))
                    .as("children of %s", what)
                    .isEqualTo(expected.children(prefix, withDeleted));
            assertThat(Shown.all(from -> survey.keys(prefix.getBytes(UTF_8), filter, Search.EXACT, from, limit)))
                    .as("keys of %s", what)
                    .isEqualTo(expected.keys(prefix, filter));
            assertThat(survey.tally(prefix.getBytes(UTF_8)))
                    .as("tally of %s", what)
                    .isEqualTo(expected.tally(prefix));
        }
    }

    private static String text(Random random, int lengthMin, int lengthMax) {
        int length = lengthMin + random.nextInt(lengthMax - lengthMin + 1);
        return Stream.generate(() -> List.of("a", "b", "/").get(random.nextInt(3)))
                .limit(length)
                .collect(Collectors.joining());
    }
}
