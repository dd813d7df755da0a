package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.internal.StoreReport;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRestore;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Opens the stores and restores the backups of every release, and reads them back (UP1).
final class RecordedStoresTest {
    private static final StoreOptions OPTIONS =
            StoreOptions.builder().memoryBytes(16 << 20).ballastBytes(0).build();

    /// By this much the recorded restores have moved the revision on.
    private static final long REVISION_BUMP = 1000;

    static Stream<Recording> stores() {
        return Recording.named(
                "(?!backup-|repository|archive|etcd|secure|cluster|site|salvaged|diverged|live-copy|known-damage).*");
    }

    static Stream<Recording> olderStores() {
        return stores().filter(recording -> recording.release().equals(Recording.OLDER));
    }

    static Stream<Recording> backups() {
        return Recording.named("backup-.*");
    }

    @Test
    @Tag("ci")
    void recordings_ofEveryRelease_areAsTheyWereRecorded() throws IOException {
        for (String release : Recording.RELEASES.keySet()) {
            Path directory = Recording.directory(release);
            assertThat(Recording.sha256(Files.readAllBytes(directory.resolve("SHA256SUMS"))))
                    .as("SHA256SUMS of %s", release)
                    .isEqualTo(Recording.RELEASES.get(release));
            List<String> sums = new ArrayList<>();
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.filter(file -> Files.isRegularFile(file) && !file.endsWith("SHA256SUMS"))
                        .toList()) {
                    sums.add(Recording.sha256(Files.readAllBytes(file)) + "  " + directory.relativize(file));
                }
            }
            assertThat(sums).containsExactlyInAnyOrderElementsOf(Files.readAllLines(directory.resolve("SHA256SUMS")));
        }
    }

    @ParameterizedTest
    @MethodSource("stores")
    @Tag("ci")
    void store_ofARelease_readsBackAndTakesWrites(Recording recording, @TempDir Path directory) throws IOException {
        Path data = recording.unpack(directory).resolve("data");
        StoreReport before = StoreVerifier.verify(data, _ -> {});
        assertThat(before.isSound()).as("%s", before).isTrue();
        assertThat(before.isOlderFormat()).isEqualTo(recording.release().equals(Recording.OLDER));

        try (Store store = open(data)) {
            assertThat(store.revision()).isEqualTo(before.revision());
            StoreContents.check(recording, store);
        }
        checkLivesOn(recording, data);
    }

    /// Some of what an upgrade writes is used only by compactions and by the collection of
    /// segments. The first round has no compaction, because that would make up for what a table
    /// leaves out.
    @ParameterizedTest
    @MethodSource("olderStores")
    @Tag("ci")
    void upgradedStore_keepsItsValues_whenSegmentsAreCollectedAndTablesCompacted(Recording recording)
            throws IOException {
        SimDisk disk = recording.disk();
        StorePorts ports = new StorePorts(disk, new SimClock(), new SimRandomness(1), false);
        long revision;
        List<String> upgraded;
        try (Store store = Store.open(ports, OPTIONS)) {
            revision = store.revision();
            upgraded = StoreContents.keysUpTo(store, revision);
        }
        StoreOptions.Builder small =
                StoreOptions.tiny().toBuilder().ballastBytes(0).tableBytesMax(1 << 20);
        for (StoreOptions options : List.of(
                small.mergeFanIn(32).collectBelowPercent(0).build(),
                small.mergeFanIn(2).collectBelowPercent(75).build())) {
            try (Store store = Store.open(ports, options)) {
                for (int i = 0; i < 12; i++) {
                    store.put(Key.of("later"), new byte[30_000]);
                }
            }
            try (Store store = Store.open(ports, OPTIONS)) {
                assertThat(StoreContents.keysUpTo(store, revision)).isEqualTo(upgraded);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("backups")
    @Tag("ci")
    void backup_ofARelease_isRestored(Recording recording, @TempDir Path directory) throws IOException {
        Path backup = recording.unpack(directory).resolve("backup");
        Path data = directory.resolve("data");
        assertThat(FinishedBackup.at(backup).verify().damaged()).isEmpty();
        assertThat(StoreVerifier.isOlderFormat(FinishedBackup.at(backup)))
                .isEqualTo(recording.release().equals(Recording.OLDER));

        StoreRestore.restore(backup, data, REVISION_BUMP);

        checkLivesOn(recording, data);
        try (Store store = open(data)) {
            assertThat(store.backup(backup).revision()).isEqualTo(store.revision());
        }
        assertThat(StoreVerifier.isOlderFormat(FinishedBackup.at(backup))).isFalse();
        assertThat(FinishedBackup.at(backup).verify().damaged()).isEmpty();
    }

    @Test
    @Tag("ci")
    void readBack_ofAStoreThatDiffersInOneStamp_fails() throws IOException {
        Recording recording = new Recording("241a98a9", "clean");
        try (Store store = UpgradeTest.open(recording.disk())) {
            StoreAnswers answers = new StoreAnswers(store);
            assertThatThrownBy(() -> ReadBack.of(recording).check(command -> {
                        List<JsonNode> answer = answers.to(command);
                        if (command.equals("history kept")) {
                            ((ObjectNode) answer.getLast()).put("stamp_ms", 1);
                        }
                        return answer;
                    }))
                    .hasMessageContaining("history kept");
        }
    }

    /// Checks that a store that has been opened is sound, opens again, and keeps a write.
    private static void checkLivesOn(Recording recording, Path data) {
        assertThat(StoreVerifier.verify(data, _ -> {}).findings()).isEmpty();
        long revision;
        try (Store store = open(data)) {
            StoreContents.check(recording, store);
            revision = store.revision();
            store.put(Key.of("later"), new byte[5000]);
        }
        try (Store store = open(data)) {
            assertThat(store.get("later").orElseThrow().version().revision()).isEqualTo(revision + 1);
        }
    }

    /// Opens a store with a clock that stands still, so that no lease ends.
    static Store open(Path data) {
        return Store.open(new StorePorts(LinuxDisk.at(data), new SimClock(), new SimRandomness(1), false), OPTIONS);
    }
}
