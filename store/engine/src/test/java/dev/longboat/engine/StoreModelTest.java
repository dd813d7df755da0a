package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Retention;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.Seeds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs long random histories and compares the store with a simple model after every step: what
/// reads see (E1, E3), also after flushes, merges, restarts and kills (E2), and the ordinals and
/// stamps of every key (E5), even when the wall clock steps back. The same history gives the same
/// answers under any options, and also when many of its transactions are in progress at once.
final class StoreModelTest {
    private static final int STEPS = 200;

    @Test
    void randomHistory_answersLikeTheModel() {
        Seeds.of(StoreModelTest.class).run(8, seed -> run(seed, StoreOptions.tiny(), 24, 20_000, false));
    }

    @Test
    @Tag("ci")
    void randomHistory_onWindows_answersLikeTheModel() {
        Seeds.of(StoreModelTest.class).run(8, seed -> {
            StoreOptions tiny = StoreOptions.tiny();
            ModelledStore store = new ModelledStore(seed, tiny, 12, 20_000, false);
            store.disk.likeWindows();
            run(store, tiny, STEPS);
        });
    }

    @Test
    @Tag("ci")
    void longHistoryOfFewKeys_answersLikeTheModel() {
        Seeds.of(StoreModelTest.class).run(4, seed -> run(seed, StoreOptions.tiny(), 4, 300, false));
    }

    @Test
    @Tag("ci")
    void randomHistory_onThreads_answersLikeTheModel() {
        Seeds.of(StoreModelTest.class).run(5, seed -> run(seed, StoreOptions.tiny(), 8, 9_000, true));
    }

    @Test
    @Tag("ci")
    void randomHistory_compressing_answersLikeTheModel() {
        Seeds.of(StoreModelTest.class).run(4, StoreModelTest::runCompressing);
    }

    static void runCompressing(long seed) {
        run(seed, StoreWorkload.compressing(StoreOptions.tiny()), 12, 20_000, seed % 2 == 0);
    }

    @Test
    @Tag("ci")
    void oneHistory_underAnyOptions_givesTheSameAnswers() {
        Seeds.of(StoreModelTest.class).run(2, seed -> {
            Map<String, Long> answers = new LinkedHashMap<>();
            int steps = Effort.of(STEPS / 4, STEPS);
            variants().forEach((name, options) -> answers.put(name, run(seed, options, 16, 12_000, false, steps)));
            List<Long> all = new ArrayList<>(answers.values());
            assertThat(all).describedAs(answers.toString()).containsOnly(all.getFirst());
        });
    }

    /// Reads stop seeing what a retention policy gives up at once, however far the merges have come
    /// (E8).
    @Test
    @Tag("ci")
    void fewVersions_answerLikeTheModel() {
        Seeds.of(StoreModelTest.class).run(6, seed -> {
            Retention retention = new Retention.Versions(1 + (int) Math.floorMod(seed, 3L));
            StoreOptions tiny =
                    StoreOptions.tiny().toBuilder().retention(retention).build();
            long answers = run(seed, tiny, 6, 9_000, false);
            StoreOptions large = tiny.toBuilder()
                    .memtableRowsMax(1_000_000)
                    .segmentBytes(8 << 20)
                    .build();
            assertThat(run(seed, large, 6, 9_000, false)).isEqualTo(answers);
        });
    }

    /// With many runs, most merges have older runs below them. Such a merge may leave out less than
    /// one at the bottom, and the position of its tables decides which merge is at the bottom next.
    @Test
    @Tag("ci")
    void manyRuns_answerLikeTheModel() {
        Seeds.of(StoreModelTest.class).run(4, StoreModelTest::runMerges);
    }

    /// A deleted key counts as never seen from the moment at which the horizon passes it, however
    /// far the merges have come (E5, E8).
    @Test
    @Tag("ci")
    void droppedKeys_answerLikeTheModel_underAnyOptions() {
        runDropping(false);
    }

    @Test
    @Tag("ci")
    void rulesForPrefixes_answerLikeTheModel_underAnyOptions() {
        runDropping(true);
    }

    private static void runDropping(boolean byRules) {
        StoreOptions tiny = StoreOptions.tiny();
        List<StoreOptions> variants = List.of(
                tiny,
                tiny.toBuilder().memtableRowsMax(4).mergeFanIn(5).blockBytes(64).build(),
                tiny.toBuilder()
                        .memtableRowsMax(300)
                        .segmentBytes(8 << 20)
                        .blockBytes(64)
                        .build());
        Seeds.of(StoreModelTest.class).run(2, seed -> {
            List<Long> answers = variants.stream()
                    .map(options -> runDropping(seed, options, byRules))
                    .toList();
            assertThat(answers).containsOnly(answers.getFirst());
        });
    }

    private static long runDropping(long seed, StoreOptions options, boolean byRules) {
        try (ModelledStore store = new ModelledStore(seed, options, seed % 2 == 0 ? 5 : 24, 300, false)) {
            for (int step = 0; step < STEPS || store.restartedKeys() == 0; step++) {
                assertThat(step).describedAs("steps until a key begins anew").isLessThan(10 * STEPS);
                store.droppingStep(byRules);
            }
            store.checkAll();
            return store.answers();
        }
    }

    static void runMerges(long seed) {
        StoreOptions options = StoreOptions.tiny().toBuilder()
                .memtableRowsMax(6)
                .mergeFanIn(3)
                .tableBytesMax(4096)
                .build();
        run(seed, options, 60, 400, false);
    }

    private static Map<String, StoreOptions> variants() {
        StoreOptions tiny = StoreOptions.tiny();
        Map<String, StoreOptions> variants = new LinkedHashMap<>();
        variants.put("tiny", tiny);
        variants.put("nothing inline", tiny.toBuilder().inlineValueBytesMax(0).build());
        variants.put("much inline", tiny.toBuilder().inlineValueBytesMax(4096).build());
        variants.put(
                "a table for every row", tiny.toBuilder().memtableRowsMax(1).build());
        variants.put(
                "wide merges", tiny.toBuilder().memtableRowsMax(5).mergeFanIn(7).build());
        variants.put(
                "memory alone",
                tiny.toBuilder()
                        .memtableRowsMax(1_000_000)
                        .segmentBytes(8 << 20)
                        .build());
        variants.put("compressing", StoreWorkload.compressing(tiny));
        variants.put(
                "compressing, all inline",
                StoreWorkload.compressing(
                        tiny.toBuilder().inlineValueBytesMax(4096).build()));
        variants.put(
                "compressing, nothing inline",
                StoreWorkload.compressing(
                        tiny.toBuilder().inlineValueBytesMax(0).build()));
        variants.put(
                "large",
                StoreOptions.builder()
                        .memoryBytes(64L << 20)
                        .segmentBytes(4 << 20)
                        .frameBytesMax(1 << 20)
                        .zeroAheadBytes(0)
                        .inlineValueBytesMax(512)
                        .extentBytes(64 << 10)
                        .memtableRowsMax(50)
                        .replayBytesMax(1 << 20)
                        .mergeFanIn(4)
                        .blockBytes(4096)
                        .tableBytesMax(1 << 20)
                        .ballastBytes(0)
                        .build());
        variants.put(
                "tiny blocks",
                StoreOptions.builder()
                        .memoryBytes(8L << 20)
                        .segmentBytes(64 << 10)
                        .frameBytesMax(16 << 10)
                        .zeroAheadBytes(0)
                        .inlineValueBytesMax(8)
                        .extentBytes(4096)
                        .memtableRowsMax(9)
                        .replayBytesMax(8 << 10)
                        .mergeFanIn(3)
                        .blockBytes(64)
                        .tableBytesMax(4096)
                        .ballastBytes(4096)
                        .build());
        return variants;
    }

    static long run(long seed, StoreOptions options, int keyCount, int valueBytesMax, boolean threads) {
        return run(seed, options, keyCount, valueBytesMax, threads, STEPS);
    }

    private static long run(
            long seed, StoreOptions options, int keyCount, int valueBytesMax, boolean threads, int steps) {
        return run(new ModelledStore(seed, options, keyCount, valueBytesMax, threads), options, steps);
    }

    private static long run(ModelledStore store, StoreOptions options, int steps) {
        try (store) {
            for (int step = 0; step < steps; step++) {
                try {
                    store.step();
                } catch (RuntimeException | AssertionError e) {
                    throw new AssertionError("step " + step + " of " + options + ": " + e, e);
                }
            }
            store.checkAll();
            return store.answers();
        }
    }
}
