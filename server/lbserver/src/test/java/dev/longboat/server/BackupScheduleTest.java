package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.BackupStatus;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.KeepPolicy;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.ReaderPin;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.s3.schedule.BackupOrigin;
import dev.longboat.s3.schedule.BackupPolicy;
import dev.longboat.s3.schedule.BackupSchedule;
import dev.longboat.server.config.BackupConfig;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.Setting;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When a server takes backups, and when it gives one up. What the store does while the bucket is
/// slow happens here inside a request to the bucket.
final class BackupScheduleTest {
    private static final Duration EVERY = Duration.ofHours(1);

    private final SimClock clock = new SimClock();

    private final SimDisk disk = new SimDisk();
    private final Store store = Store.open(
            new StorePorts(disk, clock, new SimRandomness(1), false),
            StoreOptions.tiny().toBuilder()
                    .retention(new Retention.Versions(1))
                    .quotaBytes(5 << 20)
                    .build());
    private final ObjectStore objects = ObjectStore.on(new SimDisk());
    private String name = "n1";
    private boolean isLeading = true;
    private boolean reachesOthers = true;
    private boolean isLosingMajority;
    private KeepPolicy keep = new KeepPolicy(2, Duration.ZERO);
    private final Random random = new Random(1);
    private final List<String> reads = new ArrayList<>();
    private Duration verifyEvery = Duration.ofMinutes(1);
    private long sentBytes;
    private int requests;
    private Runnable duringNextUpload = () -> {};
    private BackupStatus status = BackupStatus.UNKNOWN;
    private BackupSchedule schedule = start();

    private final class Server implements BackupOrigin {
        @Override
        public Store store() {
            return store;
        }

        @Override
        public String series() {
            return "test";
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public boolean isLeading() {
            return isLeading;
        }

        @Override
        public boolean isLosingMajority() {
            return isLosingMajority;
        }

        @Override
        public boolean reaches(String node) {
            return reachesOthers;
        }
    }

    private final class Bucket implements ObjectStore {
        @Override
        public SortedMap<String, Long> list(String folder) throws IOException {
            requests++;
            return objects.list(folder);
        }

        @Override
        public byte[] read(String name) throws IOException {
            requests++;
            if (!name.startsWith(BackupRepository.OWNER)) {
                reads.add(name);
            }
            return objects.read(name);
        }

        @Override
        public boolean create(String name, byte[] bytes) throws IOException {
            if (name.startsWith(BackupRepository.OWNER)) {
                return objects.create(name, bytes);
            }
            Runnable now = duringNextUpload;
            duringNextUpload = () -> {};
            now.run();
            requests++;
            sentBytes += bytes.length;
            return objects.create(name, bytes);
        }

        @Override
        public void delete(String name) throws IOException {
            objects.delete(name);
        }
    }

    private BackupSchedule start() {
        return start(EVERY);
    }

    private BackupSchedule start(Duration every) {
        return new BackupSchedule(
                new Server(), Bucket::new, new BackupPolicy(every, keep, verifyEvery), clock, next -> status = next);
    }

    @BeforeEach
    void initialise() throws IOException {
        new BackupRepository(objects).initialise();
    }

    @AfterEach
    void close() {
        store.close();
    }

    private Set<String> backups() throws IOException {
        return objects.list("backups").keySet();
    }

    private void stepAfter(Duration time) {
        clock.advance(time);
        schedule.step();
        schedule.upkeep().step();
    }

    private void change() {
        byte[] value = new byte[2000];
        random.nextBytes(value);
        store.put(Key.of("key" + random.nextInt(500)), value);
    }

    private BackupCatalogue verifyNewest() throws IOException {
        return FinishedBackup.on(new BackupRepository(objects).open()).verify();
    }

    private void verifyAll() throws IOException {
        for (String number : backups()) {
            FinishedBackup.on(new BackupRepository(objects).open(Long.parseLong(number)))
                    .verify();
        }
    }

    private void damage(String place) throws IOException {
        byte[] bytes = objects.read(place);
        bytes[bytes.length / 2] ^= 1;
        objects.delete(place);
        objects.create(place, bytes);
    }

    /// Writes a thousand keys, while the space is guarded.
    private void write(String prefix, int valueBytes) {
        for (int i = 0; i < 1000; i++) {
            store.put(Key.of(prefix + i), new byte[valueBytes]);
            schedule.guard();
        }
    }

    @Test
    void storeThatIsClosedForASnapshot_isNoFailure() {
        schedule.step();
        change();
        store.close();
        clock.advance(Duration.ofSeconds(5));
        schedule.step();
        assertThat(status).isEqualTo(new BackupStatus(status.takenMillis(), 0, false));
    }

    @Test
    void backups_areTakenWhenDue_alsoAcrossARestart() throws IOException {
        schedule.step();
        long first = clock.wallMillis();
        change();
        schedule = start();
        stepAfter(EVERY.dividedBy(2));
        assertThat(status.takenMillis()).hasValue(first);

        stepAfter(EVERY.dividedBy(2));
        change();
        stepAfter(EVERY);

        assertThat(backups()).containsExactly("0000000002", "0000000003");
        assertThat(status).isEqualTo(new BackupStatus(OptionalLong.of(clock.wallMillis()), 0, false));
    }

    @Test
    void idleStore_sendsNothing_andItsAgeStaysTrue() {
        change();
        schedule.step();
        sentBytes = 0;
        schedule = start();

        stepAfter(EVERY.multipliedBy(5));

        assertThat(sentBytes).isZero();
        assertThat(status.takenMillis()).hasValue(clock.wallMillis());
    }

    @Test
    @Tag("ci")
    void roundEverySecond_costsWhatHasChanged_andEveryKeptBackupStaysWhole() throws IOException {
        write("old/", 1000);
        keep = KeepPolicy.DEFAULT;
        schedule = start(Duration.ofSeconds(1));
        schedule.step();
        List<Long> bytes = new ArrayList<>();
        List<Integer> counts = new ArrayList<>();
        for (int round = 0; round < 41; round++) {
            change();
            sentBytes = 0;
            requests = 0;
            clock.advance(Duration.ofSeconds(1));
            schedule.step();
            bytes.add(sentBytes);
            counts.add(requests);
        }
        assertThat(bytes.stream().sorted().toList().get(20)).isLessThan(12_000);
        assertThat(counts.stream().sorted().toList().get(20)).isEqualTo(3);

        stepAfter(Duration.ofMinutes(5));
        stepAfter(Duration.ofMinutes(1));
        int pieces = objects.list("pieces").size();
        stepAfter(Duration.ofMinutes(10));

        assertThat(objects.list("pieces")).hasSizeLessThan(pieces);
        assertThat(verifyNewest().revision()).isEqualTo(store.revision());
        verifyAll();
        assertThat(status.failures()).isZero();
    }

    @Test
    void sender_goesOnWhenItNoLongerLeads() throws IOException {
        schedule.step();
        isLeading = false;
        change();

        stepAfter(EVERY);

        assertThat(backups()).hasSize(2);
    }

    @Test
    void sender_doesNotWaitForItsTurn_whileTheMajorityStops() throws IOException {
        schedule.step();
        change();
        stepAfter(Duration.ofSeconds(5));
        assertThat(backups()).hasSize(1);

        isLosingMajority = true;
        stepAfter(Duration.ofSeconds(5));

        assertThat(verifyNewest().revision()).isEqualTo(store.revision());
    }

    @Test
    void leader_knowsTheAge_andTakesOverOnlyFromASenderThatIsGone() throws IOException {
        schedule.step();
        long first = clock.wallMillis();
        name = "n2";
        schedule = start();
        change();
        stepAfter(EVERY);
        stepAfter(Duration.ofSeconds(20));
        assertThat(status.takenMillis()).hasValue(first);

        reachesOthers = false;
        stepAfter(Duration.ofSeconds(5));

        assertThat(BackupListing.of(objects).headers())
                .extracting(IndexHeader::writer)
                .containsExactly("n1", "n2");
    }

    @Test
    void anyDamagedOrMissingObject_isCountedAndMended() throws IOException {
        IntStream.range(0, 150).forEach(_ -> change());
        stepAfter(Duration.ZERO);
        List<String> pieces = List.copyOf(objects.list("pieces").keySet());
        for (String piece : pieces) {
            damage("pieces/" + piece);
        }
        objects.delete("pieces/" + pieces.getFirst());
        damage("backups/0000000001");

        stepAfter(Duration.ofMinutes(1));
        stepAfter(Duration.ofMinutes(1));

        assertThat(status.failures()).isEqualTo(pieces.size() + 1);
        assertThat(backups()).hasSize(1);
        verifyAll();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7})
    void idleServer_readsEachObjectOnceInAPeriod(int days) throws IOException {
        verifyEvery = Duration.ofDays(days);
        schedule = start();
        for (int backup = 0; backup < 4; backup++) {
            change();
            stepAfter(EVERY);
        }
        stepAfter(EVERY);
        stepAfter(EVERY);
        List<String> expected = new ArrayList<>();
        objects.list("pieces").keySet().forEach(piece -> expected.add("pieces/" + piece));
        backups().forEach(index -> expected.add("backups/" + index));
        expected.add(expected.getLast()); // The newest index is also read in order to mend it.

        for (int period = 0; period < 3; period++) {
            reads.clear();
            IntStream.range(0, days * 24).forEach(_ -> stepAfter(Duration.ofHours(1)));
            assertThat(reads).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @Test
    void mendThatFails_isTriedAgain_andAnOlderIndexIsCheckedToo() throws IOException {
        change();
        stepAfter(Duration.ZERO);
        damage("pieces/" + objects.list("pieces").firstKey());
        duringNextUpload = () -> {
            throw new UncheckedIOException(new IOException("refused"));
        };
        stepAfter(Duration.ofMinutes(1));
        stepAfter(Duration.ofMinutes(1));
        verifyAll();
        long failures = status.failures();

        damage("backups/0000000001");
        stepAfter(Duration.ofMinutes(1));
        stepAfter(Duration.ofMinutes(1));

        assertThat(status.failures()).isEqualTo(failures + 1);
    }

    @Test
    void damagedNewestIndex_isFollowedByABackup_evenIfNothingChanges() throws IOException {
        schedule.step();
        change();
        stepAfter(EVERY);
        damage("backups/0000000002");
        schedule = start();

        stepAfter(Duration.ZERO);

        assertThat(verifyNewest().revision()).isEqualTo(store.revision());
        assertThat(status.failures()).isOne();
    }

    @Test
    @Tag("ci")
    void pinnedBackup_staysReadable_whileItIsPruned() throws IOException {
        change();
        schedule.step();
        FinishedBackup read = FinishedBackup.on(new BackupRepository(objects).open());
        write("key", 10);
        try (ReaderPin pin = new ReaderPin(objects, 1, clock)) {
            for (int round = 0; round < 10; round++) {
                pin.renew();
                change();
                stepAfter(EVERY.dividedBy(2));
            }
            assertThat(backups()).doesNotContain("0000000001");
            read.verify();
        }
        stepAfter(EVERY);
        stepAfter(EVERY);

        assertThatThrownBy(read::verify).hasMessageContaining("missing");
    }

    @Test
    void backupsThatVanish_areReported_andBegunAnew() throws IOException {
        schedule.step();
        objects.delete("backups/0000000001");

        stepAfter(Duration.ofMinutes(1));

        assertThat(status.failures()).isOne();
        assertThat(backups()).containsExactly("0000000002");
    }

    @Test
    void stalledRequest_isCountedWhileItLasts() {
        duringNextUpload = () -> {
            clock.advance(Duration.ofSeconds(30));
            schedule.guard();
            schedule.guard();
        };

        schedule.step();

        assertThat(status.failures()).isOne();
    }

    @Test
    void keep_takesACountOrAnAge_andWarnsOfAShortCount(@TempDir Path folder) throws ConfigException {
        try (EtcdServers servers = new EtcdServers(folder)) {
            for (String text : List.of("auto", "30d", "24")) {
                BackupConfig config = servers.config(Map.of(
                                Setting.BACKUP_TO,
                                folder + "/kept",
                                Setting.BACKUP_EVERY,
                                "1s",
                                Setting.BACKUP_KEEP,
                                text))
                        .backups();
                assertThat(config.warning().isPresent()).isEqualTo(text.equals("24"));
            }
        }
    }

    @Test
    void refusal_isCounted_andTriedAgainSoon() throws IOException {
        duringNextUpload = () -> {
            throw new UncheckedIOException(new IOException("refused"));
        };
        schedule.step();
        schedule.step();
        assertThat(status).isEqualTo(new BackupStatus(OptionalLong.empty(), 1, true));

        stepAfter(Duration.ofSeconds(2));

        assertThat(backups()).hasSize(1);
        assertThat(status.isFailing()).isFalse();
    }

    @Test
    @Tag("ci")
    void slowBucket_takesNoneOfTheQuota_andGetsItsBackup() throws IOException {
        write("old/", 3000);
        long revision = store.revision();
        duringNextUpload = () -> {
            write("old/", 0);
            write("new/", 2000);
        };
        schedule.step();
        assertThat(store.statistics().keys()).isEqualTo(2000);
        assertThat(status.failures()).isZero();
        assertThat(verifyNewest().revision()).isEqualTo(revision);
    }

    @Test
    @Tag("ci")
    void bucketThatHangs_holdsUpNoWrite_andKeepsNoFilesThatTheStoreNeeds() throws IOException {
        disk.capacityBytes(6 << 20);
        write("old/", 3000);
        duringNextUpload = () -> {
            write("old/", 0);
            write("new/", 2000);
        };

        schedule.step();

        assertThat(store.statistics().keys()).isEqualTo(2000);
        assertThat(backups()).isEmpty();
        stepAfter(Duration.ofSeconds(2));
        assertThat(backups()).hasSize(1);
    }

    @Test
    void stop_doesNotWaitForTheBucket() throws IOException {
        duringNextUpload = () -> {
            schedule.stop();
            store.close();
        };

        schedule.step();

        assertThat(backups()).isEmpty();
    }

    @Test
    @Tag("ci")
    void server_backsUpToADirectory_andReportsTheAgeAfterARestart(@TempDir Path folder) throws Exception {
        Map<Setting, String> settings = Map.of(
                Setting.BACKUP_TO,
                EtcdServers.destination(folder.resolve("kept")),
                Setting.HTTP_PORT,
                "0",
                Setting.BACKUP_ON_STOP,
                "5m");
        List<Set<String>> afterStops = new ArrayList<>();
        for (int start = 0; start < 2; start++) {
            try (EtcdServers servers = new EtcdServers(folder)) {
                int port =
                        servers.start(settings).web().orElseThrow().listening().port();

                await().atMost(HangTimeout.DURATION)
                        .untilAsserted(() -> assertThat(page(port, "/metrics"))
                                .containsPattern("\nlongboat_backup_age_seconds \\d")
                                .contains("\nlongboat_backup_failures_total 0"));

                assertThat(page(port, "/api/v1/status")).contains("\"backup\":{\"taken_ms\":");
            }
            afterStops.add(Set.of(folder.resolve("kept/backups").toFile().list()));
        }
        assertThat(afterStops.getLast()).contains("0000000001").isEqualTo(afterStops.getFirst());
    }

    private static String page(int port, String path) throws IOException {
        try (InputStream body =
                URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void wrongSettings_areNamed(@TempDir Path folder) {
        try (EtcdServers servers = new EtcdServers(folder)) {
            assertThatThrownBy(() -> servers.config(Map.of(
                            Setting.BACKUP_TO, "gs://bucket",
                            Setting.BACKUP_EVERY, "often",
                            Setting.BACKUP_KEEP, "0",
                            Setting.BACKUP_VERIFY_EVERY, "0s",
                            Setting.S3_ENDPOINT, "localhost")))
                    .hasMessageContainingAll("s3://bucket/prefix", "1s to 365d", "1 to 1000", "not a URL");
            assertThatThrownBy(() -> servers.config(Map.of(Setting.BACKUP_KEEP, "3")))
                    .hasMessageContaining("needs --backup-to");
            assertThatThrownBy(() -> servers.config(Map.of(Setting.BACKUP_TO, folder + "/data/backups")))
                    .hasMessageContaining("lies within --data");
        }
    }
}
