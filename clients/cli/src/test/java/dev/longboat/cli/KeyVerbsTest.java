package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.LongboatGrpc;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The verbs that people know from other stores do what their help says: several keys, prefixes,
/// conditions, counters, locks and commands. The tests run the program against a real store.
final class KeyVerbsTest {
    private final ServedStore served;
    private final Path file;

    KeyVerbsTest(@TempDir Path directory) throws IOException {
        file = directory.resolve("file");
        served = new ServedStore(
                directory.resolve("data"), StoreOptions.defaults().withMemoryBytes(8 << 20));
    }

    @AfterEach
    void close() throws Exception {
        served.close();
    }

    /// Runs the program, which must succeed, and returns its standard output.
    private String told(String... arguments) {
        assertThat(served.lbclient(arguments)).describedAs(served.err()).isZero();
        return served.out();
    }

    @Test
    void severalKeys_areReadAtOneRevision_orByTheirPrefix() {
        told("put", "p/a", "1");
        told("put", "p/b", "2");
        assertThat(told("get", "p/b", "none", "p/a")).isEqualTo("p/b\t2\np/a\t1\n");
        assertThat(served.err()).isEqualTo("lbclient: not found: none\n");
        assertThat(told("get", "--prefix", "p/")).isEqualTo("p/a\t1\np/b\t2\n");
        assertThat(told("get", "p/a", "p/b", "--rev", "2")).isEqualTo("p/a\t1\n");
        assertThat(served.lbclient("get", "none", "neither")).isEqualTo(3);
        assertThat(served.lbclient("get", "p/a", "--prefix", "p/")).isEqualTo(2);
        assertThat(served.lbclient("get", "p/a", "p/b", "--out", file.toString()))
                .isEqualTo(2);
    }

    @Test
    void keys_areListedWithoutTheirValues_andAskedFor() {
        told("set", "p/a", "1");
        told("set", "q", "2");
        assertThat(told("ls")).isEqualTo("p/a\nq\n");
        assertThat(told("keys", "p/")).isEqualTo("p/a\n");
        assertThat(told("exists", "p/a", "q")).isEmpty();
        assertThat(served.lbclient("exists", "p/a", "none")).isEqualTo(3);
        assertThat(served.lbclient("exists", "q", "--rev", "2")).isEqualTo(3);
    }

    @Test
    void deletedPrefix_keepsItsHistory() {
        told("set", "tmp/1", "a");
        told("set", "tmp/2", "b");
        told("set", "z", "c");
        assertThat(told("del", "--prefix", "tmp/", "--dry-run")).startsWith("keys_that_would_change=2\n");
        assertThat(told("ls")).isEqualTo("tmp/1\ntmp/2\nz\n");
        assertThat(told("rm", "--prefix", "tmp/")).startsWith("keys_changed=2\n");
        assertThat(told("ls")).isEqualTo("z\n");
        assertThat(told("get", "tmp/1", "--rev", "3")).isEqualTo("a");
        assertThat(served.lbclient("del", "z", "--dry-run")).isEqualTo(2);
        assertThat(served.lbclient("del")).isEqualTo(2);
    }

    @Test
    void set_underACondition_changesNothing_whenThatDoesNotHold() {
        assertThat(told("set", "k", "1", "--if-absent")).isEqualTo("2\n");
        assertThat(served.lbclient("set", "k", "2", "--if-absent")).isEqualTo(5);
        assertThat(told("set", "k", "2", "--if-rev", "2")).isEqualTo("3\n");
        assertThat(served.lbclient("set", "k", "3", "--if-rev", "2")).isEqualTo(5);
        assertThat(served.err()).contains("nothing was changed");
        assertThat(told("get", "k")).isEqualTo("2");
        assertThat(served.lbclient("set", "k", "3", "--if-rev", "0")).isEqualTo(2);
        assertThat(served.lbclient("set", "k", "3", "--if-rev", "2", "--if-absent"))
                .isEqualTo(2);
    }

    @Test
    void incr_addsToANumber_andKeepsItsLease() {
        assertThat(told("incr", "n")).isEqualTo("1\n");
        assertThat(told("incr", "n", "--", "-3")).isEqualTo("-2\n");
        told("set", "n", "40", "--ttl", "1h");
        assertThat(told("incr", "n", "2", "-o", "json")).startsWith("{\"value\":42,\"revision\":");
        assertThat(told("ttl", "n")).contains("ttl_ms=3600000\n");
        told("set", "n", "7\n");
        assertThat(told("incr", "n")).isEqualTo("8\n");
        served.store().put(Key.of("n"), new byte[] {-1});
        assertThat(served.lbclient("incr", "n")).isEqualTo(4);
        told("set", "n", "many");
        assertThat(served.lbclient("incr", "n")).isEqualTo(4);
        told("set", "n", "" + Long.MAX_VALUE);
        assertThat(served.lbclient("incr", "n")).isEqualTo(4);
        assertThat(told("get", "n")).isEqualTo("" + Long.MAX_VALUE);
    }

    @Test
    void erase_bringsBackNoVersionWhoseLeaseHasEnded_evenIfALaterLeaseHasItsId() {
        told("lease", "grant", "1h", "--id", "7");
        told("set", "n", "40", "--lease", "7");
        long later = served.store().put("n", "50").revision();
        told("lease", "revoke", "7");
        told("lease", "grant", "1h", "--id", "7");

        served.store().commit(Transaction.of(new Operation.Erase(Key.of("n"), later)));

        assertThat(served.lbclient("get", "n")).isEqualTo(3);
        assertThat(told("incr", "n")).isEqualTo("1\n");
    }

    @Test
    void ttl_ofAKeyThatEndsMeanwhile_isNotUnlimited() {
        told("lease", "grant", "1h", "--id", "7");
        told("set", "session", "Ada", "--lease", "7");
        served.before(LongboatGrpc.getGetLeaseMethod(), () -> served.store().revoke(7));

        assertThat(served.lbclient("ttl", "session")).describedAs(served.out()).isEqualTo(3);
    }

    @Test
    void txn_addsToCountersTogether_orNotAtAll() {
        told("set", "word", "many");

        assertThat(told("txn", "then incr a -70", "then incr b")).contains("-70");
        assertThat(served.lbclient("txn", "then incr b", "then incr word")).isEqualTo(4);

        assertThat(told("get", "b")).isEqualTo("1");
    }

    @Test
    void incr_byManyAtOnce_losesNothing() {
        try (ExecutorService many = Executors.newFixedThreadPool(3)) {
            IntStream.range(0, 12)
                    .mapToObj(_ -> CompletableFuture.supplyAsync(() -> served.lbclient("incr", "n"), many))
                    .toList()
                    .forEach(code -> assertThat(code.join()).isZero());
        }
        assertThat(told("get", "n")).isEqualTo("12");
    }

    @Test
    void deleteOfManyKeys_thatIsRefusedMidway_saysWhatItHasChanged() {
        told("set", "k0", "in the first group");
        told("set", "k128", "in the second group");
        served.fullAfter(LongboatGrpc.getTransactMethod(), 1);
        Stream<String> keys = IntStream.rangeClosed(0, 128).mapToObj(i -> "k" + i);

        assertThat(served.lbclient(Stream.concat(Stream.of("del"), keys).toArray(String[]::new)))
                .isEqualTo(5);
        assertThat(served.err()).contains("stopped midway: keys changed: 1, the others were not");
    }

    @Test
    void deleteOfManyKeys_thatMeetsDamageMidway_doesNotAdviseToRunItAgain() {
        told("set", "k0", "in the first group");
        served.damagedAfter(LongboatGrpc.getTransactMethod(), 1);
        Stream<String> keys = IntStream.rangeClosed(0, 128).mapToObj(i -> "k" + i);

        assertThat(served.lbclient(Stream.concat(Stream.of("del"), keys).toArray(String[]::new)))
                .isEqualTo(11);
        assertThat(served.err())
                .contains("keys changed: 1, the others were not")
                .doesNotContain("again");
    }

    @Test
    void jsonThatCannotBeWritten_isAFailureOfThisMachine() throws IOException {
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();

        assertThat(served.lbclient(Map.of(), closed, "set", "k", "v", "-o", "json"))
                .isEqualTo(10);
        assertThat(served.err()).isEqualTo("lbclient: on this machine: Stream closed\n");
    }

    @Test
    void lock_isHeldWhileTheCommandRuns_andItsExitCodeHandedOn() throws IOException {
        assertThat(served.lbclient("lock", "l", "--", "sh", "-c", "echo $LONGBOAT_REVISION >" + file + "; exit 7"))
                .isEqualTo(7);
        assertThat(Files.readString(file)).isEqualTo("3\n"); // Revision 2 is the lock's lease.
        assertThat(served.lbclient("exists", "l")).isEqualTo(3);
        told("set", "l", "of somebody else");
        assertThat(served.lbclient("lock", "l", "--no-wait", "--", "true")).isEqualTo(5);
        assertThat(served.lbclient("lock", "l")).isEqualTo(2);
        assertThat(served.lbclient("lock", "free", "--", "/no/such/program")).isEqualTo(10);
        assertThat(served.lbclient("exists", "free")).isEqualTo(3);
    }

    @Test
    void wordThatOnlyBeginsLikeTheOptionForHelp_isNoSuccess() {
        assertThat(served.lbclient("set", "k", "-hello")).isEqualTo(2);
        assertThat(served.err()).contains("unknown option -hello");
        assertThat(served.lbclient("set", "k", "-Very")).isEqualTo(2);
        assertThat(served.lbclient("del", "-eh5")).isEqualTo(2);
        assertThat(served.lbclient("exists", "-hx")).isEqualTo(2);
        assertThat(served.lbclient("exists", "-hx", "--", "-h")).isEqualTo(2);
        assertThat(served.out()).isEmpty();

        assertThat(told("set", "-h")).contains("Usage:");
        told("set", "k", "--", "-hello");
        assertThat(told("get", "k")).isEqualTo("-hello");
    }

    /// The options of the program would be taken out of it.
    @Test
    void commandThatDoesNotFollowTheDashes_isNotRun() {
        String made = file + ".made";
        told("set", "k", "v");

        assertThat(served.lbclient("lock", "l", "touch", "--timeout", "5", made))
                .isEqualTo(2);
        assertThat(served.err()).contains("a command must follow --: 'touch'");
        assertThat(served.lbclient("lock", "l", "touch", "-e", "--", made)).isEqualTo(2);
        assertThat(served.lbclient("lock", "l", "touch", "-h", made)).isEqualTo(2);
        assertThat(served.lbclient("watch", "k", "touch", "--from-rev", "1", "--count", "1", "--", made))
                .isEqualTo(2);
        assertThat(Path.of(made)).doesNotExist();

        told("lock", "--", "-l", "touch", "--", made);
        assertThat(Path.of(made)).exists();
    }

    @Test
    void lock_thatCannotBeReleased_stillHandsOnTheExitCode() {
        served.fullAfter(LongboatGrpc.getTransactMethod(), 1);
        served.fullAfter(LongboatGrpc.getRevokeLeaseMethod(), 0);

        assertThat(served.lbclient("lock", "l", "--", "true")).isZero();
        assertThat(served.err()).contains("the lock could not be released").doesNotContain("nothing was changed");
    }

    /// An attempt to start this command would end with exit code 10.
    @Test
    @Tag("ci")
    void lock_thatHasEndedBeforeItsClaimIsAnswered_startsNoCommand() {
        served.afterTransaction(() -> {
            served.fullAfter(LongboatGrpc.getRenewLeaseMethod(), 0);
            await().forever().until(() -> served.store().get("l").isEmpty());
        });

        assertThat(served.lbclient("lock", "l", "--ttl", "3s", "--", "/no/such/program"))
                .isEqualTo(5);
        assertThat(served.err()).contains("the command was not run");
    }

    @Test
    void lock_thatSomebodyElseHas_isWaitedFor() {
        served.store().put(Key.of("l"), "of somebody else".getBytes(StandardCharsets.UTF_8));
        CompletableFuture<Integer> waiting =
                CompletableFuture.supplyAsync(() -> served.lbclient("lock", "l", "--", "true"));
        served.store().delete(Key.of("l"));
        assertThat(waiting.join()).isZero();
    }

    @Test
    void lock_andThatOfAJavaProgram_excludeEachOther() throws Exception {
        try (FencedLock _ = served.store().lock("l")) {
            assertThat(served.lbclient("lock", "l", "--no-wait", "--", "true")).isEqualTo(5);
        }
        String script = "touch " + file + "; while [ -e " + file + " ]; do sleep 0.05; done";
        var code = CompletableFuture.supplyAsync(() -> served.lbclient("lock", "l", "--", "sh", "-c", script));
        await().forever().until(() -> Files.exists(file));
        Optional<FencedLock> meanwhile = served.store().tryLock("l", Duration.ZERO);
        Files.delete(file);

        assertThat(meanwhile).isEmpty();
        served.store().lock("l").close();
        assertThat(code.join()).isZero();
    }

    @Test
    @Tag("ci")
    void lock_thatIsLost_endsTheCommand() {
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(
                () -> served.lbclient("lock", "l", "--ttl", "1s", "--", "sh", "-c", "sleep 600; true"));
        long lease = 0;
        while (lease == 0) {
            lease = served.store()
                    .get(Key.of("l"))
                    .map(found -> found.version().lease())
                    .orElse(0L);
            Thread.onSpinWait();
        }
        told("lease", "revoke", Long.toString(lease));
        assertThat(code.join()).isEqualTo(5);
        assertThat(served.err()).contains("the lock was lost");
    }

    /// The lease is still there, and its renewals succeed.
    @ParameterizedTest
    @ValueSource(strings = {"del l", "set l other", "purge l", "ttl l --none", "revert l --at-rev 1"})
    @Tag("ci")
    void lock_whoseKeyIsTakenAway_endsTheCommand(String line) {
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(() ->
                served.lbclient("lock", "l", "--ttl", "1h", "--", "sh", "-c", "touch " + file + "; sleep 600; true"));
        await().forever().until(() -> Files.exists(file));

        var _ = served.lbclient(line.split(" "));

        assertThat(code.join()).isEqualTo(5);
    }

    @Test
    void revert_doesNotBringALockBack() {
        told("set", "jobs/config", "good");
        told("lock", "jobs/lock", "--", "true");
        String whileHeld = Long.toString(served.store().revision() - 2); // The key has ended, then its lease.
        told("set", "jobs/config", "bad");

        told("revert", "--prefix", "jobs/", "--at-rev", whileHeld);

        assertThat(served.err()).contains("their lease or their time has ended").contains("1 (jobs/lock)");
        assertThat(told("get", "jobs/config")).startsWith("good");
        told("lock", "jobs/lock", "--no-wait", "--", "true");
    }

    /// The script handles the signal and goes on with its next step.
    @Test
    @Tag("ci")
    void lock_thatIsLost_endsWhatTheCommandStartsWhileItIsStopped() throws IOException {
        String step = "sleep 600 >/dev/null 2>&1 & echo $! >>" + file + "; wait; ";
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(
                () -> served.lbclient("lock", "l", "--ttl", "3s", "--", "sh", "-c", "trap : TERM; " + step + step));
        await().until(() -> Files.exists(file));

        served.store()
                .revoke(served.store().get(Key.of("l")).orElseThrow().version().lease());

        assertThat(code.join()).isEqualTo(5);
        List<ProcessHandle> steps = Files.readAllLines(file).stream()
                .flatMap(id -> ProcessHandle.of(Long.parseLong(id)).stream())
                .toList();
        try {
            // A process that has ended has no command, even if nobody has waited for it.
            await().until(() ->
                    steps.stream().allMatch(each -> each.info().command().isEmpty()));
        } finally {
            steps.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void watch_runsACommandForEachChange() throws IOException {
        told("set", "c/a", "one");
        told("del", "c/a");
        String note = "(echo $LONGBOAT_EVENT $LONGBOAT_KEY $LONGBOAT_REVISION; cat) >>" + file;
        told("watch", "--prefix", "c/", "--from-rev", "1", "--count", "2", "--", "sh", "-c", note);
        assertThat(Files.readAllLines(file)).isEqualTo(List.of("put c/a 2", "onedeleted c/a 3"));
        assertThat(served.lbclient("watch", "c/a", "--from-rev", "1", "--", "sh", "-c", "exit 9"))
                .isEqualTo(9);
        assertThat(served.err()).contains("failed at revision 2");
        assertThat(served.lbclient("watch", "c/a", "c/b")).isEqualTo(2);
        assertThat(served.lbclient("watch", "--prefix", "c/", "c/b")).isEqualTo(2);
    }

    @Test
    void variablesOfAWatch_meanNothingToAClientInItsCommand() throws IOException {
        told("set", "job", "one");
        told("watch", "job", "--from-rev", "1", "--count", "1", "--", "sh", "-c", "env | grep ^LONGBOAT_ >" + file);
        Map<String, String> variables = Files.readAllLines(file).stream()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

        assertThat(variables).containsEntry("LONGBOAT_KEY", "job");
        assertThat(served.lbclient(variables, "del", "job"))
                .describedAs(served.err())
                .isZero();
    }

    @Test
    void emptyTime_andLeaseZero_areRefused() {
        told("set", "k", "1");
        assertThat(served.lbclient("get", "k", "--as-of", "")).isEqualTo(2);
        assertThat(served.lbclient("set", "k", "2", "--lease", "0")).isEqualTo(2);
        assertThat(served.lbclient("txn", "then set k 2 --lease 0")).isEqualTo(2);
        assertThat(told("get", "k")).isEqualTo("1");
    }

    @Test
    void script_thatIsNotUtf8_isRefused() throws IOException {
        told("set", "caf\ufffd", "kept");
        Files.writeString(file, "then set caf\u00e9 other\n", StandardCharsets.ISO_8859_1);

        int code = served.lbclient("txn", "--file", file.toString());

        assertThat(told("get", "--prefix", "")).isEqualTo("caf\ufffd\tkept\n");
        assertThat(code).isEqualTo(2);
    }

    @Test
    void script_keepsTheLineEndsBetweenQuotes() throws IOException {
        Files.writeString(file, "then set a 'x\ry\r\n\u00e9'\r\nthen set b 2\r\n");
        told("txn", "--file", file.toString());
        assertThat(told("get", "a", "b", "--null")).isEqualTo("a\tx\ry\r\n\u00e9\0b\t2\0");
    }

    @Test
    void newPassword_thatIsNotUtf8_isRefused() throws IOException {
        Files.writeString(file, "\u00e9".repeat(12), StandardCharsets.ISO_8859_1);
        assertThat(served.lbclient("user", "add", "root", "--roles", "root", "--password-file", file.toString()))
                .isEqualTo(2);
    }

    @Test
    void ping_saysThatTheServerIsReady() {
        assertThat(told("ping")).startsWith("ready=true\ntakes_writes=true\nanswer_microseconds=");
        assertThat(told("status")).contains("revision=");
    }
}
