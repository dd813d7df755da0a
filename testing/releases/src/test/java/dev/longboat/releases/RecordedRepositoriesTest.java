package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.engine.Store;
import dev.longboat.rig.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Restores the backup repositories and archives of every release by `lbclient`.
final class RecordedRepositoriesTest {
    @TempDir
    private Path directory;

    static Stream<Recording> repositoriesAndArchives() {
        return Recording.named("repository.*|archive");
    }

    static Stream<Recording> repositories() {
        return Recording.sampled("repository.*");
    }

    static Stream<Recording> repositoriesOfClusters() {
        return Recording.named("cluster-backups");
    }

    @ParameterizedTest
    @MethodSource("repositoriesAndArchives")
    @Tag("ci")
    void newestBackup_ofARelease_isRestored(Recording recording) throws IOException {
        try (Processes processes = new Processes(recording.unpack(directory));
                Store store = restore(processes, "backup")) {
            StoreContents.check(recording, store);
        }
    }

    @ParameterizedTest
    @MethodSource("repositories")
    @Tag("ci")
    void olderBackup_ofARelease_isRestoredByItsName(Recording recording) throws IOException {
        try (Processes processes = new Processes(recording.unpack(directory));
                Store store = restore(processes, "backup/backups/0000000001")) {
            assertThat(store.get("kept").orElseThrow().value().text()).isEqualTo("third kept");
        }
    }

    @ParameterizedTest
    @MethodSource("repositories")
    @Tag("ci")
    void server_onTheStoreOfARelease_continuesItsRepository(Recording recording) throws IOException {
        try (Store store = RecordedStoresTest.open(recording.unpack(directory).resolve("data"))) {
            store.put("later", "yes");
        }
        String recorded = newestIndex();
        try (Processes processes = new Processes(directory)) {
            processes.launch(
                    "data", Ports.free(), withKey("--backup-to", directory + "/backup", "--backup-every", "1s"));
            processes.awaitReady("data");
            await().atMost(Processes.PATIENCE).until(() -> newestIndex().compareTo(recorded) > 0);
        }
        try (Processes processes = new Processes(directory);
                Store store = restore(processes, "backup")) {
            assertThat(store.get("later")).isPresent();
            assertThat(store.get("large").orElseThrow().value().bytes()).hasSize(1_100_000);
        }
    }

    @ParameterizedTest
    @MethodSource("repositoriesOfClusters")
    @Tag("ci")
    void backup_ofAClusterOfARelease_isRestoredWithItsLargeCommit(Recording recording) throws IOException {
        try (Processes processes = new Processes(recording.unpack(directory));
                Store store = restore(processes, "backup")) {
            assertThat(Path.of(newestIndex())).content().contains("format 2\nseries cluster-");
            assertThat(store.get("kept").orElseThrow().value().text()).isEqualTo("last");
            assertThat(store.get("app/KEY1").orElseThrow().value().text()).isEqualTo("replaced");
            assertThat(store.get("app/KEY200")).isEmpty();
        }
    }

    static Stream<Recording> backupsOfEveryKind() {
        return Recording.sampled("backup-incremental|repository.*|archive|cluster-backups");
    }

    @ParameterizedTest
    @MethodSource("backupsOfEveryKind")
    @Tag("ci")
    void backup_ofARelease_isReadWithoutAServer(Recording recording) throws IOException {
        try (Processes processes = new Processes(recording.unpack(directory));
                Store store = restore(processes, "backup")) {
            Processes.Result read = processes.client(
                    Map.of(),
                    List.of(),
                    withKey("get", "kept", "-o", "raw", "--backup=" + directory.resolve("backup")));
            assertThat(read.lines())
                    .anyMatch(line -> line.contains("reading the backup"))
                    .contains(store.get("kept").orElseThrow().value().text());
        }
    }

    /// Adds the key file to a command line, if the recording has one.
    private String[] withKey(String... arguments) {
        Stream<String> option =
                Stream.of(directory.resolve("backup.key")).filter(Files::exists).map(key -> "--backup-key-file=" + key);
        return Stream.concat(Stream.of(arguments), option).toArray(String[]::new);
    }

    private String newestIndex() throws IOException {
        try (Stream<Path> indexes = Files.list(directory.resolve("backup/backups"))) {
            return indexes.map(Path::toString).max(String::compareTo).orElseThrow();
        }
    }

    private Store restore(Processes processes, String backup) throws IOException {
        Path data = directory.resolve("restored");
        String from = "--from=" + directory.resolve(backup);
        Processes.Result result = processes.client(
                Map.of(), List.of(), withKey("restore", from, "--data=" + data, "--revision-bump=1000"));
        assertThat(result.exitCode()).as("%s", result).isZero();
        return RecordedStoresTest.open(data);
    }
}
