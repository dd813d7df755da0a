package dev.longboat.cli.source.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.FuzzCorpus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A snapshot gives what was written at every revision, or is refused.
final class EtcdSnapshotTest {
    private final Path directory;
    private final Path file;

    EtcdSnapshotTest(@TempDir Path directory) {
        this.directory = directory;
        this.file = directory.resolve("snapshot.db");
    }

    private EtcdSnapshot open(byte[] bytes) throws IOException {
        Files.deleteIfExists(file);
        return EtcdSnapshot.open(Files.write(file, bytes), directory, _ -> {});
    }

    private static void check(EtcdSnapshot snapshot, RangeQuery query, Map<String, String> expected) {
        assertThat(snapshot.range(query)
                        .map(pair -> Map.entry(pair.key().text(), pair.value().text())))
                .as("%s", query)
                .containsExactlyElementsOf(expected.entrySet());
    }

    @Test
    @Tag("ci")
    void everyRevision_agreesWithAMap() throws IOException {
        Random random = new Random(1);
        MadeSnapshot made = new MadeSnapshot();
        List<NavigableMap<String, String>> states = new ArrayList<>(List.of(new TreeMap<>()));
        for (int i = 0; i < 200; i++) {
            NavigableMap<String, String> state = new TreeMap<>(states.getLast());
            String key = Integer.toString(random.nextInt(40), 4).replace('3', 'é');
            if (random.nextInt(3) == 0 && state.remove(key) != null) {
                made.delete(key);
            } else {
                String value = ("v" + i).repeat(random.nextInt(200));
                state.put(key, value);
                made.put(key, value);
            }
            states.add(state);
        }

        try (EtcdSnapshot snapshot = open(made.snapshot())) {
            assertThat(snapshot.revision()).isEqualTo(states.size());
            for (int revision = 1; revision <= states.size(); revision++) {
                NavigableMap<String, String> state = states.get(revision - 1);
                View view = View.at(revision);
                check(snapshot, RangeQuery.prefix("").in(view), state);
                check(snapshot, RangeQuery.prefix("1").in(view), state.subMap("1", "2"));
                check(snapshot, RangeQuery.between("11", "").in(view), state.tailMap("11"));
                check(
                        snapshot,
                        RangeQuery.between("", "2").in(view).reversed(),
                        state.headMap("2", false).descendingMap());
                check(snapshot, RangeQuery.of(KeyRange.only(Key.of("12"))).in(view), state.subMap("12", "120"));
            }
            assertThat(directory.toFile().list()).containsExactly("snapshot.db");
        }
    }

    @Test
    void historyLeasesAndCompaction_areThoseOfEtcd() throws IOException {
        try (EtcdSnapshot snapshot = open(SnapshotFuzz.sample().delete("a").snapshot())) {
            HistoryQuery query = HistoryQuery.of(Key.of("b")).limit(2);
            HistoryPage first = snapshot.history(query);
            HistoryPage second = snapshot.history(query.before(first.events().getLast()));

            assertThat(first.events()).extracting(KeyEvent::revision).containsExactly(107L, 106L);
            assertThat(second.events()).hasSize(2).startsWith(new KeyEvent.Deleted(Key.of("b"), 105, 1, 0, ""));
            assertThat(List.of(first.more(), second.more())).containsExactly(true, false);
            assertThat(snapshot.get(Key.of("b"), View.NEWEST).map(KeyValue::version))
                    .contains(new KeyVersion(Key.of("b"), 107, 0, 106, 2, 3, 0, 0, "", 1));
            assertThat(snapshot.lastEvents(KeyRange.prefix("")).map(KeyEvent::revision))
                    .containsExactly(108L, 107L, 104L);
            assertThat(snapshot.leases()).isEqualTo(Map.of(7L, Duration.ofMinutes(1)));
            assertThatThrownBy(() -> snapshot.get(Key.of("b"), View.at(102)))
                    .hasMessageContaining("oldest readable is 103");
            assertThatThrownBy(() -> snapshot.get(Key.of("b"), View.at(109))).hasMessageContaining("future");
        }
    }

    @Test
    void newEtcd_hasNoKeys() throws IOException {
        try (EtcdSnapshot snapshot = open(new MadeSnapshot().snapshot())) {
            assertThat(snapshot.revision()).isOne();
            check(snapshot, RangeQuery.prefix(""), Map.of());
        }
    }

    @Test
    void cutOrFlippedFile_isRefused() {
        byte[] whole = SnapshotFuzz.sample().snapshot();
        for (int at = 0; at < whole.length; at += Effort.of(16, 1)) {
            byte[] cut = Arrays.copyOf(whole, at);
            byte[] flipped = whole.clone();
            flipped[at] ^= 1;

            assertThatThrownBy(() -> open(flipped)).isInstanceOf(CorruptionException.class);
            if (at != whole.length - 32) { // That leaves the whole database.
                assertThatThrownBy(() -> open(cut)).hasMessageContaining("cut off");
            }
        }
    }

    @Test
    void fileThatIsOverwrittenMeanwhile_givesNoOtherValue() throws IOException {
        try (EtcdSnapshot snapshot = open(new MadeSnapshot().put("a", "old").snapshot())) {
            Files.write(file, new MadeSnapshot().put("a", "new").snapshot());

            assertThatThrownBy(() -> snapshot.get(Key.of("a"), View.NEWEST)).hasMessageContaining("has changed");
        }
    }

    @Test
    @Tag("ci")
    void corpusAndItsNeighbours_areReadOrRefused() throws IOException {
        Set<Boolean> outcomes = new HashSet<>();
        for (byte[] input : FuzzCorpus.neighbours(
                FuzzCorpus.at(Path.of("src/test/resources/fuzz/ETCD_SNAPSHOT")), Effort.of(300, 20_000))) {
            outcomes.add(SnapshotFuzz.accepts(input));
        }
        assertThat(outcomes).contains(true, false);
    }
}
