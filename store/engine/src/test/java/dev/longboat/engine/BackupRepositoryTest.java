package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.BackupException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupPart;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.RepositoryUpload;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The backups of a repository stay whole, whoever writes, prunes or is cut off (BK2).
final class BackupRepositoryTest {
    private final SimClock clock = new SimClock();
    private final Random random = new Random(1);
    private final Store store = open(1);
    private final ObjectStore objects = ObjectStore.on(new SimDisk());
    private final BackupRepository repository = new BackupRepository(objects);
    private long sentBytes;

    /// Runs something before each change of the objects.
    private record Observed(ObjectStore objects, Step beforeChange) implements ObjectStore {
        @Override
        public SortedMap<String, Long> list(String folder) throws IOException {
            return objects.list(folder);
        }

        @Override
        public byte[] read(String name) throws IOException {
            return objects.read(name);
        }

        @Override
        public boolean create(String name, byte[] bytes) throws IOException {
            beforeChange.run();
            return objects.create(name, bytes);
        }

        @Override
        public void delete(String name) throws IOException {
            beforeChange.run();
            objects.delete(name);
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private Store open(long seed) {
        return Store.open(new StorePorts(new SimDisk(), clock, new SimRandomness(seed), false), StoreOptions.tiny());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void write(int values) {
        for (int i = 0; i < values; i++) {
            byte[] value = new byte[3000];
            random.nextBytes(value);
            store.put(Key.of("key" + random.nextInt(20)), value);
        }
        clock.advance(Duration.ofMinutes(1));
    }

    private RepositoryUpload send(Store from, ObjectStore to, String series) throws IOException {
        RepositoryUpload upload = new BackupRepository(to).upload(series, clock);
        try (BackupSource source = new BackupSource(from.core().image(), upload.held())) {
            for (Optional<BackupPart> part = source.next(); part.isPresent(); part = source.next()) {
                upload.accept(part.get());
                if (part.get() instanceof BackupPart.End end) {
                    sentBytes = end.sentBytes();
                }
            }
        }
        return upload;
    }

    private void backUp(String series, int keep) throws IOException {
        send(store, objects, series).publish(() -> {}).prune(keep);
    }

    /// Verifies every backup, and returns their numbers.
    private List<Long> verified() throws IOException {
        List<Long> numbers = new ArrayList<>();
        for (String name : objects.list("backups").keySet()) {
            numbers.add(Long.valueOf(name));
            FinishedBackup.on(repository.open(numbers.getLast())).verify();
        }
        return numbers;
    }

    private Set<String> listedPieces() throws IOException {
        Set<String> listed = new TreeSet<>();
        for (String name : objects.list("backups").keySet()) {
            new String(objects.read("backups/" + name), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> line.startsWith("piece "))
                    .forEach(line -> listed.add(line.split(" ", -1)[1]));
        }
        return listed;
    }

    @Test
    void laterBackups_sendWhatIsNew_andOnlyTheOwnSeriesIsPruned() throws IOException {
        write(100);
        backUp("other", 1);
        for (int round = 0; round < 5; round++) {
            write(1);
            backUp("own", 2);
            assertThat(sentBytes).isLessThan(30_000);
        }

        assertThat(verified()).containsExactly(1L, 5L, 6L);
        assertThat(objects.list("pieces").keySet()).isEqualTo(listedPieces());
        assertThat(StoreRestore.restore(
                                FinishedBackup.on(repository.open()),
                                new StorePorts(new SimDisk(), clock, new SimRandomness(2), false),
                                "data",
                                0,
                                StoreOptions.tiny())
                        .revision())
                .isEqualTo(store.revision());
    }

    @Test
    void anotherStore_isRefused_andWritesNothing() throws IOException {
        backUp("own", 1);
        try (Store other = open(2)) {
            assertThatThrownBy(() -> send(other, objects, "own")).hasMessageContaining("holds backups of store");
        }
        assertThat(objects.list("pieces").keySet()).isEqualTo(listedPieces());
    }

    @Test
    void interruptionAtAnyChange_leavesAWholeBackup_andTheNextOneCleansUp() throws IOException {
        backUp("own", 1);
        boolean isCut = true;
        for (int cut = 0; isCut; cut++) {
            write(3);
            int[] left = {cut};
            try {
                ObjectStore failing = new Observed(objects, () -> {
                    if (left[0]-- == 0) {
                        throw new IOException("cut");
                    }
                });
                send(store, failing, "own").publish(() -> {}).prune(1);
                isCut = false;
            } catch (IOException e) {
                assertThat(e).hasMessage("cut");
            }
            assertThat(verified()).isNotEmpty();

            write(1);
            backUp("own", 1);
            assertThat(verified()).hasSize(1);
            assertThat(objects.list("pieces").keySet()).isEqualTo(listedPieces());
        }
    }

    @Test
    void writerWhoIsOvertakenAtAnyChange_harmsNoBackup() throws IOException {
        backUp("own", 1);
        int[] left = {-1};
        for (int pause = 0; left[0] < 0; pause++) {
            write(3);
            left[0] = pause;
            ObjectStore slow = new Observed(objects, () -> {
                for (int i = 0; i < 2 && left[0] == 0; i++) {
                    write(1);
                    backUp("own", 1);
                }
                left[0]--;
            });
            try {
                send(store, slow, "own").publish(() -> {}).prune(1);
            } catch (BackupException e) {
                assertThat(e).hasMessageContaining("somebody else");
            }
            assertThat(verified()).hasSize(1);
        }
    }

    @Test
    void pruning_sparesThePiecesOfTheNextBackup_andForeignObjects() throws IOException {
        objects.create("pieces/notes.txt", new byte[1]);
        RepositoryUpload.Published first = send(store, objects, "own").publish(() -> {});
        write(5);
        RepositoryUpload second = send(store, objects, "own");

        first.prune(1);
        second.publish(() -> {}).prune(1);

        assertThat(verified()).containsExactly(2L);
        assertThat(objects.list("pieces")).containsKey("notes.txt");
    }

    @Test
    void lostPiece_isFoundByVerify_andSentAgain() throws IOException {
        write(5);
        backUp("own", 1);
        for (String piece : listedPieces()) {
            objects.delete("pieces/" + piece);
        }
        assertThatThrownBy(this::verified).isInstanceOf(CorruptionException.class);

        backUp("own", 1);

        assertThat(verified()).containsExactly(2L);
    }

    @Test
    void damagedIndex_keepsAllThatItMayList() throws IOException {
        write(5);
        backUp("own", 1);
        byte[] index = objects.read("backups/0000000001");
        objects.delete("backups/0000000001");
        objects.create("backups/0000000001", new byte[10]);
        write(5);

        backUp("own", 1);

        objects.delete("backups/0000000001");
        objects.create("backups/0000000001", index);
        assertThat(verified()).containsExactly(1L, 2L);
    }

    @Test
    void momentDuringABackupToADirectory_isRefused(@TempDir Path target) throws IOException {
        SimDisk disk = new SimDisk();
        write(1);
        Instant began = Instant.ofEpochMilli(clock.wallMillis());
        try (BackupDirectory directory = BackupDirectory.open(disk, clock);
                BackupSource source = new BackupSource(store.core().image(), directory.held())) {
            write(1);
            directory.acceptAll(source);
        }

        assertThatThrownBy(() -> StoreRestore.restoreAsOf(
                        FinishedBackup.on(disk), target, began.plusSeconds(30), OptionalLong.empty(), _ -> {}))
                .hasMessageContaining("was taken at " + began);
    }

    @Test
    void index_hasTheDocumentedLines() throws IOException {
        backUp("own", 1);

        assertThat(new String(objects.read("backups/0000000001"), StandardCharsets.US_ASCII))
                .matches("Longboat backup index\nformat 1\nseries own\n(piece 0000000001-[0-9a-f]{64} \\d+\n)+"
                        + "Longboat backup\n(?s:.*)(crc32c [0-9a-f]{8}\n){2}");
    }
}
