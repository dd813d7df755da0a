package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.client.ClusterCalls.HealthCondition;
import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FailedJob;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.rig.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What a release has noted about work in progress, or about trouble, means the same to this build.
@Tag("ci")
final class RecordedStatesTest {
    private static final StoreOptions OPTIONS =
            StoreOptions.builder().memoryBytes(16 << 20).ballastBytes(0).build();
    private static final List<String> BEFORE_END_MARKERS =
            List.of(Recording.OLDER, "241a98a9", "aa32113c", "17e09a54", "91d0823c");

    private final Path directory;

    RecordedStatesTest(@TempDir Path directory) {
        this.directory = directory;
    }

    static Stream<Recording> marked() {
        return Recording.named("killed").filter(recording -> !BEFORE_END_MARKERS.contains(recording.release()));
    }

    static Stream<Recording> queues() {
        return Recording.named("queue");
    }

    static Stream<Recording> pausedJobs() {
        return Recording.named("paused");
    }

    static Stream<Recording> retentions() {
        return Recording.named("retention");
    }

    static Stream<Recording> knownDamage() {
        return Recording.named("known-damage");
    }

    static Stream<Recording> salvaged() {
        return Recording.sampled("salvaged");
    }

    static Stream<Recording> diverged() {
        return Recording.sampled("diverged");
    }

    static Stream<Recording> copies() {
        return Recording.sampled("live-copy");
    }

    static Stream<Recording> outages() {
        return copies().filter(recording -> String.join("", recording.text()).contains("/outage/"));
    }

    static Stream<Recording> successors() {
        return Recording.named("repository-successor");
    }

    static Stream<Recording> options() {
        return Recording.sampled("cluster-options");
    }

    @ParameterizedTest
    @MethodSource("marked")
    void endMarker_provesThatAJournalHasLostItsEnd(Recording recording) throws IOException {
        Path data = recording.unpack(directory).resolve("data");
        try (Stream<Path> segments = Files.list(data.resolve("journal"))) {
            Path last = segments.max(Comparator.naturalOrder()).orElseThrow();
            byte[] bytes = Files.readAllBytes(last);
            int lost = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("before the kill");
            Files.write(last, Arrays.copyOf(bytes, lost));
        }

        assertThatThrownBy(() -> Store.open(data, OPTIONS))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("END");
        try (Store store =
                Store.open(data, OPTIONS.toBuilder().acceptShortJournal(true).build())) {
            assertThat(store.get("kept").orElseThrow().value().text()).isEqualTo("last");
        }
    }

    @ParameterizedTest
    @MethodSource("queues")
    void queue_keepsTheStateOfEachJob(Recording recording) throws IOException, InterruptedException {
        try (Store store = Store.open(recording.unpack(directory).resolve("data"), OPTIONS)) {
            long lease = store.range(RangeQuery.prefix("mail/")).stream()
                    .mapToLong(pair -> pair.version().lease())
                    .max()
                    .orElseThrow();
            JobQueue<String> jobs = store.queue("mail/", Codec.TEXT);
            assertThat(runAll(jobs)).containsExactly("tried, try 2", "waiting, try 1");

            FailedJob failed = jobs.failed().findFirst().orElseThrow();
            assertThat(failed.reason()).isEqualTo("no such address");
            assertThat(jobs.retry(failed.id())).isTrue();
            store.commit(Transaction.of(new Operation.Revoke(lease)));
            assertThat(runAll(jobs)).containsExactlyInAnyOrder("set aside, try 1", "claimed, try 2");
            assertThat(store.statistics().keys()).isZero();
        }
    }

    /// The job is due by the wall clock, so the test ends its pause and does not look at it before.
    @ParameterizedTest
    @MethodSource("pausedJobs")
    void pausedJob_runsAfterItsPause_andKeepsItsTries(Recording recording) throws IOException, InterruptedException {
        try (Store store = Store.open(recording.unpack(directory).resolve("data"), OPTIONS)) {
            JobQueue<String> jobs = store.queue("mail/", Codec.TEXT);
            assertThat(jobs.size()).isOne();
            assertThat(jobs.failed()).isEmpty();

            store.commit(Transaction.of(
                    new Operation.Revoke(store.leases(0, 1).getFirst().lease().id())));

            assertThat(runAll(jobs)).containsExactly("paused, try 2");
            assertThat(store.statistics().keys()).isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("retentions")
    void rulesForPrefixes_stay_andSoDoesWhatTheyHaveForgotten(Recording recording) throws IOException {
        try (Store store = RecordedStoresTest.open(recording.unpack(directory).resolve("data"))) {
            Duration age = Duration.ofDays(3650);
            assertThat(store.prefixHorizons().rules())
                    .containsExactlyInAnyOrder(RetentionRule.of("session/", age), RetentionRule.of("mail/", age));
            View early = View.at(store.get("mail/a").orElseThrow().version().createRevision());
            assertThat(store.get(Key.of("mail/a"), early).orElseThrow().value().text())
                    .isEqualTo("first");
            assertThatThrownBy(() -> store.get(Key.of("session/a"), early))
                    .isInstanceOf(RevisionException.class)
                    .hasMessageContaining("session/");
        }
    }

    /// Nothing reads the damaged value, so only the list can tell.
    @ParameterizedTest
    @MethodSource("knownDamage")
    void knownDamage_isKnownAtTheNextStart(Recording recording) throws IOException {
        try (Store store = RecordedStoresTest.open(recording.unpack(directory).resolve("data"))) {
            assertThat(store.statistics().damagedFiles()).isOne();
            StoreContents.check(recording, store);
        }
    }

    private static List<String> runAll(JobQueue<String> jobs) throws InterruptedException {
        List<String> done = new ArrayList<>();
        for (long left = jobs.size(); left > 0; left--) {
            jobs.runNext(Duration.ZERO, job -> done.add(job.value() + ", try " + job.tries()));
        }
        return done;
    }

    /// No broker listens on the port that the site is given.
    @ParameterizedTest
    @MethodSource("salvaged")
    void salvagedStore_holdsBackItsUsersAndItsSite(Recording recording) throws IOException {
        List<Integer> ports = Ports.free(2);
        int port = ports.getFirst();
        String root = directory + "/secrets/root.password";
        String loginOfAda = "login ada --password-file " + directory + "/secrets/ada.password";
        try (Processes processes = new Processes(recording.unpack(directory))) {
            processes.launch(
                    "data",
                    port,
                    "--site=bergen",
                    "--mqtt=mqtt://localhost:" + ports.get(1),
                    "--root-password-file=" + root);
            processes.awaitReady("data");

            assertThat(run(processes, port, loginOfAda).exitCode()).isNotZero();
            assertThat(run(processes, port, "login root --password-file " + root)
                            .exitCode())
                    .isZero();
            processes.checkReadsBack(recording, at(port));
            assertThat(run(processes, port, "site status").lines())
                    .anyMatch(line -> line.contains("publishes nothing"));
            assertThat(run(processes, port, "user confirm").exitCode()).isZero();
            assertThat(run(processes, port, loginOfAda).exitCode()).isZero();
        }
    }

    /// The node starts alone, so that only its file can tell it.
    @ParameterizedTest
    @MethodSource("diverged")
    void divergedNode_remembersIt_andKeepsTheLostWrites(Recording recording) throws IOException {
        List<Integer> ports = Ports.free(6);
        String nodes = "--cluster=n1=127.0.0.1:%d,n2=127.0.0.1:%d,n3=127.0.0.1:%d"
                .formatted(ports.get(3), ports.get(4), ports.get(5));
        try (Processes processes = new Processes(recording.unpack(directory));
                LongboatClient first = LongboatClient.connect("localhost:" + ports.get(0));
                LongboatClient third = LongboatClient.connect("localhost:" + ports.get(2))) {
            processes.launch("n3", ports.get(2), "--node=n3", nodes);
            eventually(() -> assertThat(third.cluster().health())
                    .map(HealthCondition::name)
                    .contains("leader_lacks_commits"));

            processes.launch("n1", ports.get(0), "--node=n1", nodes);
            processes.launch("n2", ports.get(1), "--node=n2", nodes);
            eventually(() -> assertThat(first.get("kept")).isPresent());
            processes.checkReadsBack(recording, at(ports.get(0)));
        }
        var _ = StoreRecovery.recover(directory.resolve("n3"), directory.resolve("saved"), _ -> {});
        try (Store saved = Store.open(directory.resolve("saved"), OPTIONS)) {
            assertThat(saved.get("lost/20").orElseThrow().value().text()).isEqualTo("acknowledged");
        }
    }

    /// A node notes in its file `OPTIONS` that it has dealt with a changed option.
    @ParameterizedTest
    @MethodSource("options")
    void node_remembersItsLastOptions_andNotesAChangedOne(Recording recording) throws IOException {
        List<Integer> ports = Ports.free(6);
        String nodes = "--cluster=n1=127.0.0.1:%d,n2=127.0.0.1:%d,n3=127.0.0.1:%d"
                .formatted(ports.get(3), ports.get(4), ports.get(5));
        try (Processes processes = new Processes(recording.unpack(directory))) {
            processes.launch("n1", ports.get(0), "--node=n1", nodes, "--retention=3000d");
            processes.launch("n2", ports.get(1), "--node=n2", nodes, "--retention=3650d");

            await().atMost(Processes.PATIENCE)
                    .untilAsserted(() -> assertThat(directory.resolve("n1/OPTIONS"))
                            .content()
                            .contains("settled retention 3000d"));
        }
    }

    @ParameterizedTest
    @MethodSource("copies")
    void liveCopy_goesOnWhereItWas_andKnowsItsGap(Recording recording) throws IOException {
        List<Integer> ports = Ports.free(4);
        try (Processes processes = new Processes(recording.unpack(directory.resolve("idle")))) {
            processes.launch("data", ports.get(3));
            processes.awaitReady("data");
            processes.checkReadsBack(recording, at(ports.get(3)));
        }
        try (Processes processes = new Processes(recording.unpack(directory));
                LongboatClient copy = LongboatClient.connect("localhost:" + ports.get(0));
                LongboatClient etcd = LongboatClient.connect("localhost:" + ports.get(1))) {
            processes.launch("source", ports.get(1), "--etcd-port=" + ports.get(2));
            eventually(() -> assertThat(etcd.get("app/a")).isPresent());
            etcd.put("app/a", "fourth");
            etcd.put("app/a", "fifth");

            processes.launch("data", ports.get(0), "--follow=etcd://127.0.0.1:" + ports.get(2));

            eventually(() ->
                    assertThat(copy.get("app/a").orElseThrow().value().text()).isEqualTo("fifth"));
            assertThat(String.join(
                            "\n", run(processes, ports.get(0), "history app/a").lines()))
                    .containsSubsequence("fifth", "fourth", "third", "second", "first")
                    .containsOnlyOnce("has a gap");
        }
    }

    /// The last outage has left no gap, whose warning would take the place of this one.
    @ParameterizedTest
    @MethodSource("outages")
    void liveCopy_knowsItsOutage(Recording recording) throws IOException {
        List<Instant> starts = Pattern.compile("from=(\\d+) ")
                .matcher(String.join("", recording.text()))
                .results()
                .map(start -> Instant.ofEpochMilli(Long.parseLong(start.group(1))))
                .toList();
        Instant within = starts.getLast().plusSeconds(1);
        int port = Ports.free();
        try (Processes processes = new Processes(recording.unpack(directory))) {
            processes.launch("data", port);
            processes.awaitReady("data");

            assertThat(run(processes, port, "get app/a --as-of " + within).lines())
                    .anyMatch(line -> line.contains("had an outage"));
        }
    }

    @ParameterizedTest
    @MethodSource("successors")
    void backupsWithNotes_open_andTheLineOfTheSuccessorCounts(Recording recording) throws IOException {
        ObjectStore backups =
                ObjectStore.on(LinuxDisk.at(recording.unpack(directory).resolve("backup")));
        BackupListing listing = BackupListing.of(backups);
        IndexHeader newest = listing.headers().getLast();

        assertThat(listing.lines().ends()).hasSize(2);
        assertThat(listing.lines().current()).containsExactly(newest);
        assertThat(FinishedBackup.on(new BackupRepository(backups).open())
                        .verify()
                        .revision())
                .isEqualTo(newest.revision());
    }

    private static void eventually(Runnable check) {
        await().atMost(Processes.PATIENCE).ignoreExceptions().untilAsserted(check::run);
    }

    private static Processes.Result run(Processes processes, int port, String command) throws IOException {
        return processes.client(at(port), List.of(), command.split(" "));
    }

    private static Map<String, String> at(int port) {
        return Map.of("LB_ENDPOINT", "localhost:" + port);
    }
}
