package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.backup.internal.KeepPolicy;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.RecoveryOptions;
import dev.longboat.engine.SalvageLoss;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.s3.schedule.BackupOrigin;
import dev.longboat.s3.schedule.BackupPolicy;
import dev.longboat.s3.schedule.BackupSchedule;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimRandomness;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A salvage takes good bytes from scheduled backups, and advises only what can help.
@Tag("ci")
final class RecoverFromBackupsTest {
    private final SimClock clock = new SimClock();
    private final Map<String, Optional<String>> model = new TreeMap<>();

    @TempDir
    private Path folder;

    private record Origin(Store store, String series) implements BackupOrigin {}

    private Store open(String name, Retention retention) throws IOException {
        Disk disk = LinuxDisk.at(Files.createDirectories(folder.resolve(name)));
        return Store.open(
                new StorePorts(disk, clock, new SimRandomness(name.hashCode()), false),
                StoreOptions.tiny().toBuilder().retention(retention).build());
    }

    private ObjectStore place() throws IOException {
        return ObjectStore.on(LinuxDisk.at(Path.of(EtcdServers.destination(folder.resolve("place")))));
    }

    private void backUp(Store store, String series) {
        clock.advance(Duration.ofHours(1));
        BackupSchedule schedule = new BackupSchedule(
                new Origin(store, series),
                this::place,
                new BackupPolicy(Duration.ofHours(1), KeepPolicy.DEFAULT, Duration.ofDays(7)),
                clock,
                _ -> {});
        while (schedule.coverage().gap(store.revision()).isPresent()) {
            schedule.step(); // The lease of another store must expire first.
            clock.advance(Duration.ofSeconds(5));
        }
        assertThat(schedule.failure()).isEmpty();
        schedule.disconnect();
    }

    private void write(Store store, Random random, int count) {
        for (int i = 0; i < count; i++) {
            String key = "key" + random.nextInt(40);
            Optional<String> value = Optional.of((random.nextLong() + " ").repeat(random.nextInt(150)))
                    .filter(_ -> random.nextInt(5) > 0);
            value.ifPresentOrElse(text -> store.put(key, text), () -> store.delete(key));
            model.put(key, value);
        }
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder.resolve("data"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    private static void damage(Path file, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int at = random.nextInt(Math.min(bytes.length, 2 * Disk.BLOCK_BYTES));
        bytes[at] ^= 1;
        switch (random.nextInt(3)) {
            case 0 -> Files.delete(file);
            case 1 -> Files.write(file, Arrays.copyOf(bytes, at));
            default -> Files.write(file, bytes);
        }
    }

    static IntStream seeds() {
        return IntStream.range(64, 80);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void whatTheBackupHas_isNotLost_andEveryOtherLossIsNamed(int seed) throws IOException {
        Random random = new Random(new SimRandomness(seed).nextLong());
        boolean goesOn = seed % 2 == 1;
        Retention retention = random.nextBoolean() ? new Retention.All() : new Retention.Versions(1);
        try (Store store = open("data", retention)) {
            write(store, random, 1 + random.nextInt(150));
            backUp(store, "old");
            write(store, random, goesOn ? random.nextInt(100) : 0);
        }
        for (Path file : contents().keySet()) {
            if (file.toString().matches(".*\\.(seg|tbl|man)")
                    && random.nextInt(file.toString().endsWith("man") ? 2 : 4) == 0) {
                damage(file, random);
            }
        }
        Map<Path, String> before = contents();

        List<SalvageLoss> losses = new ArrayList<>();
        try (ObjectStore backups = place()) {
            StoreRecovery.salvage(
                    folder.resolve("data"),
                    folder.resolve("new"),
                    RecoveryOptions.defaults().withBackups(backups),
                    _ -> {},
                    losses::add);
        }

        assertThat(losses).filteredOn(_ -> !goesOn).isEmpty();
        assertThat(contents()).isEqualTo(before);
        assertThat(folder.resolve("new/.mending")).doesNotExist();
        losses.removeIf(loss -> loss.kind() == SalvageLoss.Kind.HISTORY);
        model.keySet()
                .removeIf(key -> losses.stream()
                        .flatMap(loss -> loss.keys().stream())
                        .anyMatch(keys -> keys.contains(Key.of(key))));
        try (Store store = open("new", retention)) {
            model.forEach((key, value) -> assertThat(
                            store.get(key).map(pair -> pair.value().text()))
                    .as(key)
                    .isEqualTo(value));
        }
    }

    @Test
    void revert_namesTheLastBackupOfTheOldStore_andOnlyKeysThatItHas_andThatAreNotCopied() throws IOException {
        String rotten = "x".repeat(3000) + "rotten";
        long last;
        try (Store store = open("data", new Retention.Versions(1))) {
            store.put(".longboat/import/checkpoint:/registry/", "stage=following");
            List.of("my key", "/registry/pod").forEach(key -> store.put(key, "first"));
            backUp(store, "old");
            List.of("my key", "/registry/pod", "newer").forEach(key -> store.put(key, rotten));
            var _ = store.space().vacuum();
            last = store.revision();
        }
        for (Map.Entry<Path, String> file : contents().entrySet()) {
            Files.writeString(file.getKey(), file.getValue().replace("rotten", "ROTTEN"), StandardCharsets.ISO_8859_1);
        }
        assertThat(recover("new", "--revision-bump=-1")).contains("not a number");
        assertThat(recover("new", "--revision-bump=1000")).contains("compares itself with etcd");
        try (Store store = open("new", new Retention.Versions(1))) {
            assertThat(store.revision()).isEqualTo(last + 1000);
            backUp(store, "new");
        }

        assertThat(recover("again", "--revision-bump=1000").lines().filter(line -> line.contains("lbclient revert")))
                .containsExactly("  lbclient revert --only-missing --yes --backup " + folder
                        + "/place/backups/0000000001 'my key'");
        assertThat(recover("keyless", "--backup-key-file=" + folder.resolve("none")))
                .contains("the backups cannot be read", "made    a single store");
    }

    private String recover(String target, String option) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        new LbServer(Map.of("LB_DATA", folder + "/data", "LB_BACKUP_TO", folder + "/place"), stream, stream)
                .execute("recover", "--to=" + folder.resolve(target), option);
        return printed.toString(StandardCharsets.UTF_8);
    }
}
