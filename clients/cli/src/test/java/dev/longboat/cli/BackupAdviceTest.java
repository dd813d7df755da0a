package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.backup.internal.ArchiveSource;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.StoreRestore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.logging.Logger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whatever uses a backup leads to a better one if there is any, and its advice works as printed.
@Tag("ci")
final class BackupAdviceTest {
    private static final String SEGMENT = "journal/00000001.seg";

    @AutoClose
    private final BackedUpStore it;

    private final Path directory;
    private final BackupRepository repository;

    BackupAdviceTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        it = new BackedUpStore(directory);
        repository = new BackupRepository(ObjectStore.on(LinuxDisk.at(Files.createDirectory(it.place))));
        it.store.put("s/price", "10");
        it.addToRepository();
        it.store.put("s/a", "wanted");
        it.addToRepository();
    }

    private void editAndBackUpThrice() throws IOException {
        for (int price = 18; price <= 20; price++) {
            it.store.put("s/price", "" + price);
            it.addToRepository();
        }
    }

    /// The value is too long for a cache, from which the store would repair it.
    private void damage() throws IOException {
        byte[] value = new byte[3 << 20];
        new Random(1).nextBytes(value);
        it.store.put(Key.of("victim"), value);
        try (FileChannel file = FileChannel.open(directory.resolve("data/" + SEGMENT), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(4), 1 << 19);
        }
        editAndBackUpThrice();
    }

    /// Returns the end of the line that offers the second backup.
    private static String advice(String output) {
        assertThat(output).contains("backup 2 (");
        return output.replaceFirst("(?s).*backup 2 \\(.*?\\): (?:lbclient )?([^\n]*).*", "$1");
    }

    @Test
    void knownDamage_isNamedByEveryVerb_withTheLastSoundBackup() throws IOException {
        damage();

        for (String verb : List.of("get s/a", "history s/a", "export s/", "keys s/", "revert s/a --dry-run")) {
            String output = it.run(0, verb + " --backup BACKUP");
            assertThat(output).contains(SEGMENT);
            assertThat(it.run(0, verb + " " + advice(output))).doesNotContain("damage");
        }
        it.run(0, advice(it.run(11, "verify --backup BACKUP")));
        it.run(0, advice(it.run(0, "backups BACKUP")).replace(" NEW ", " BACKUP.new "));
        assertThat(it.run(2, "backups BACKUP --delete-before 3")).contains("stays has known damage");
        assertThat(advice(it.run(11, "backup --incremental --to BACKUP"))).endsWith("0000000002");

        it.run(0, advice(it.run(11, "restore --from BACKUP/backups/0000000004 --data BACKUP.back")));
        it.run(11, "verify --data BACKUP.back");
        it.run(0, "verify --data BACKUP.back.sound");
    }

    @Test
    void knownDamage_ofAnArchive_isNamed() throws IOException {
        damage();
        Path archive = Files.createFile(directory.resolve("snapshot"));
        try (ArchiveSource source = new ArchiveSource(it.store.core().image(), Clock.system());
                FileChannel file = FileChannel.open(archive, StandardOpenOption.WRITE)) {
            for (Optional<ByteBuffer> bytes = source.next(); bytes.isPresent(); bytes = source.next()) {
                file.write(bytes.get());
            }
        }

        assertThat(it.run(0, "get s/a --backup " + archive)).contains(archive + " was taken from a damaged", SEGMENT);
        assertThat(it.run(0, "backups " + archive)).contains(SEGMENT);
        assertThat(it.run(11, "restore --data BACKUP.back --from " + archive)).contains(SEGMENT, "lbserver recover");
    }

    @Test
    void knownDamage_isLoggedByTheEngine() throws IOException {
        damage();
        List<String> lines = new ArrayList<>();
        Logger logger = Logger.getLogger(StoreRestore.class.getName());
        logger.setFilter(record -> lines.add(record.getLevel() + " " + record.getMessage()));
        try {
            for (long number : List.of(2L, 5L)) {
                StoreRestore.restore(
                        FinishedBackup.on(repository.open(number)),
                        directory.resolve("r" + number),
                        OptionalLong.empty(),
                        _ -> {});
            }
        } finally {
            logger.setFilter(null);
        }

        assertThat(lines).hasSize(2);
        assertThat(lines.getFirst()).contains("WARNING", SEGMENT, "BackupRepository.open(2)");
        assertThat(lines.getLast()).contains("lbserver recover --data " + directory.resolve("r5"));
    }

    @Test
    void purgedKey_isFoundInTheLastBackupBeforeThePurge() throws IOException {
        long between = it.store.put("other", "1").revision();
        it.run(0, "purge s/a");
        it.run(0, "vacuum");
        editAndBackUpThrice();

        assertThat(it.run(0, "get s/a --rev 3 --backup BACKUP")).contains("wanted");
        assertThat(advice(it.run(10, "get s/a --backup BACKUP --rev " + between)))
                .startsWith("in place of --rev");
        assertThat(it.run(0, "history s/a " + advice(it.run(3, "history s/a --backup BACKUP"))))
                .contains("wanted");
        assertThat(it.run(0, "export s/a " + advice(it.run(0, "export s/a --backup BACKUP"))))
                .contains("wanted");
        assertThat(it.run(0, "get s/price --backup BACKUP")).doesNotContain("earlier");
        assertThat(it.run(3, "get never --backup BACKUP")).contains("earlier backups: 4");
        assertThat(advice(it.run(4, "revert s/a --backup BACKUP"))).startsWith("--backup");

        String revert = "revert --prefix s/ --only-missing --yes ";
        it.run(0, revert + advice(it.run(0, revert + "--backup BACKUP")));
        assertThat(it.values("s/")).containsEntry("a", "wanted").containsEntry("price", "20");
    }

    @Test
    void deletedKey_isFoundInAnEarlierBackup_alsoBelowTheHorizon() throws IOException {
        it.store.delete("s/a");
        editAndBackUpThrice();
        assertThat(it.run(0, "get s/a " + advice(it.run(3, "get s/a --backup BACKUP"))))
                .contains("wanted");

        it.run(0, "horizon 5");
        it.addToRepository();
        assertThat(it.run(0, "get s/a " + advice(it.run(3, "get s/a --backup BACKUP"))))
                .contains("wanted");
        assertThat(it.run(0, "get s/a --rev 3 --backup BACKUP")).contains("wanted");
    }
}
