package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.RangeQuery;
import dev.longboat.backup.internal.BackupPart;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.RepositoryUpload;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A served store with a place for its backup, which a command line calls `BACKUP`. Confined to its
/// test's thread.
final class BackedUpStore {
    final ServedStore served;
    final Store store;
    final Path place;
    final Path scratch;

    BackedUpStore(Path directory) throws IOException {
        served = new ServedStore(
                directory.resolve("data"),
                StoreOptions.builder()
                        .memoryBytes(32 << 20)
                        .ballastBytes(0)
                        .compression("lz4")
                        .build());
        store = served.store();
        place = directory.resolve("backup");
        scratch = Files.createDirectory(directory.resolve("scratch"));
    }

    /// Returns the revision of the backup.
    long backUp() {
        return store.backup(place).revision();
    }

    /// Makes the place a repository, and adds a backup as a schedule would.
    void addToRepository() throws IOException {
        BackupRepository repository =
                new BackupRepository(ObjectStore.on(LinuxDisk.at(Files.createDirectories(place))));
        RepositoryUpload upload = repository.upload("test", Clock.system());
        try (BackupSource source = new BackupSource(store.core().image(), upload.held())) {
            for (Optional<BackupPart> part = source.next(); part.isPresent(); part = source.next()) {
                upload.accept(part.get());
            }
        }
        upload.publish(() -> {});
    }

    /// Runs the program, and returns both of its outputs.
    String run(int exitCode, String line) {
        String[] words = Stream.of(line.split(" "))
                .map(word -> word.replace("BACKUP", place.toString()))
                .toArray(String[]::new);
        assertThat(served.lbclient(Map.of("TMPDIR", scratch.toString()), words))
                .as("%s: %s", line, served.err())
                .isEqualTo(exitCode);
        assertThat(scratch).isEmptyDirectory();
        return served.out() + served.err();
    }

    /// Returns the values of a prefix at the server, each with a mark if it has a lease.
    Map<String, String> values(String prefix) {
        try (var pairs = store.range(RangeQuery.prefix(prefix))) {
            return pairs.stream()
                    .collect(Collectors.toMap(
                            pair -> pair.key().text().substring(prefix.length()),
                            pair -> pair.value().text() + (pair.version().lease() == 0 ? "" : " leased")));
        }
    }

    void close() throws InterruptedException {
        served.close();
    }
}
