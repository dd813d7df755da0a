package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each call sends what the caller asked for, and returns what the server answered. A whole client
/// talks to a server in memory over a real connection.
class LongboatClientTest {
    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = TestClients.connect(server.endpoint());

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void set_thenGet_givesTheValueAndItsClocks() {
        client.put("a", "one");
        KeyVersion written = client.put("a", "two");

        KeyValue found = client.get("a").orElseThrow();
        assertThat(found.value().text()).isEqualTo("two");
        assertThat(found.version()).isEqualTo(written);
        assertThat(written).isEqualTo(new KeyVersion(Key.of("a"), 2, 0, 1, 2, 2, written.stampMs(), 0, "", 3));
    }

    @Test
    void briefClient_doesTheSame_andItsThreadEndsWithIt() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        List<Thread> loops;
        try (LongboatClient brief = LongboatClient.connectBriefly(server.endpoint(), TestClients.OPTIONS)) {
            brief.put("a", "one");
            assertThat(brief.get("a").orElseThrow().value().text()).isEqualTo("one");
            loops = loopsSince(before);
        }
        assertThat(loops).hasSize(1);
        assertThat(loops.getFirst().join(HangTimeout.DURATION)).isTrue();
    }

    @Test
    @Tag("ci")
    void briefClient_thatIsClosedInACallback_endsItsThreadToo() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        LongboatClient brief = LongboatClient.connectBriefly(server.endpoint(), TestClients.OPTIONS);
        brief.put("a", "one");
        Thread loop = loopsSince(before).getFirst();

        Delivery.run(brief::close);

        assertThat(loop.join(HangTimeout.DURATION)).isTrue();
    }

    @Test
    @Tag("ci")
    void briefClient_thatIsClosedByAnInterruptedThread_endsItsThreadToo() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        LongboatClient brief = LongboatClient.connectBriefly(server.endpoint(), TestClients.OPTIONS);
        brief.put("a", "one");
        Thread loop = loopsSince(before).getFirst();

        Thread.currentThread().interrupt();
        brief.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(loop.join(HangTimeout.DURATION)).isTrue();
    }

    /// The connection cannot end while its thread is in the callback, so a wait would be in vain.
    @Test
    void closeInACallback_doesNotWaitForItsOwnThread() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        LongboatClient brief = LongboatClient.connectBriefly(server.endpoint(), TestClients.OPTIONS);
        CompletableFuture<Void> closed = brief.async().put("a", "one").thenRun(brief::close);

        await().until(() -> closed.isDone()
                || loopsSince(before).stream().anyMatch(loop -> loop.getState() == Thread.State.TIMED_WAITING));

        assertThat(closed).isCompleted();
    }

    private static List<Thread> loopsSince(Set<Thread> before) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread) && thread.getName().startsWith("nioEventLoop"))
                .toList();
    }

    @Test
    void get_ofAbsentKey_isEmpty() {
        assertThat(client.get("nobody")).isEmpty();
        assertThat(client.version(Key.of("nobody"), View.NEWEST)).isEmpty();
    }

    @Test
    void emptyValue_isAValue() {
        client.put("a", "");
        assertThat(client.get("a").orElseThrow().value()).isEqualTo(Value.EMPTY);
    }

    @Test
    void bytesOfEveryKind_survive() {
        byte[] key = {0, (byte) 0xff, '/', '\n'};
        byte[] value = {(byte) 0xfe, 0, 1};
        client.put(key, value);
        KeyValue found = client.get(key).orElseThrow();
        assertThat(found.key().bytes()).isEqualTo(key);
        assertThat(found.value().bytes()).isEqualTo(value);
        assertThat(found.key()).hasToString("\\x00\\xff/\\x0a");
    }

    @Test
    void get_inEarlierView_givesWhatWasThere() {
        long first = client.put("a", "one").revision();
        client.put("a", "two");
        client.delete("a");
        assertThat(client.get("a")).isEmpty();
        assertThat(client.get(Key.of("a"), View.at(first)).orElseThrow().value().text())
                .isEqualTo("one");
    }

    @Test
    void get_withinABound_givesTheNewestWithin() {
        client.put("a", "one");
        long second = client.put("a", "two").stampMs();
        client.put("a", "three");
        assertThat(client.get(Key.of("a"), View.NEWEST.ordinalMax(1))
                        .orElseThrow()
                        .value()
                        .text())
                .isEqualTo("one");
        assertThat(client.get(Key.of("a"), View.NEWEST.stampMax(second))
                        .orElseThrow()
                        .value()
                        .text())
                .isEqualTo("two");
    }

    @Test
    void get_ofRevisionToCome_isRefusedWithBothRevisions() {
        client.put("a", "one");
        assertThatThrownBy(() -> client.get(Key.of("a"), View.at(9)))
                .isInstanceOfSatisfying(LongboatException.InvalidRequest.class, refused -> {
                    assertThat(refused.reason()).isEqualTo("REVISION_FUTURE");
                    assertThat(refused.details()).isEqualTo(Map.of("revision", "9", "newest", "1"));
                    assertThat(refused).hasMessageContaining("revision 9 is above the newest, 1");
                });
    }

    @Test
    void delete_saysWhetherThereWasSomething() {
        client.put("a", "one");
        assertThat(client.delete("a")).isTrue();
        assertThat(client.delete("a")).isFalse();
    }

    @Test
    void transaction_runsOneBranchAtOneRevision() {
        Transaction take = Transaction.when(Condition.on("lock").isAbsent())
                .then(Operation.put("lock", "me"), Operation.put("taken", "yes"))
                .otherwise(Operation.get("lock"));

        Commit won = client.commit(take);
        Commit lost = client.commit(take);

        assertThat(won.succeeded()).isTrue();
        assertThat(won.results())
                .hasSize(2)
                .allSatisfy(result -> assertThat(result)
                        .isInstanceOfSatisfying(
                                OperationResult.Put.class,
                                set -> assertThat(set.written().revision()).isEqualTo(won.revision())));
        assertThat(lost.succeeded()).isFalse();
        assertThat(lost.results())
                .singleElement()
                .isInstanceOfSatisfying(
                        OperationResult.Get.class,
                        get -> assertThat(get.found().orElseThrow().value().text())
                                .isEqualTo("me"));
    }

    @Test
    void transaction_takesEveryKindOfConditionAndOperation() {
        long created = client.put("a", "1").revision();
        client.put("b/1", "x");
        client.put("b/2", "y");
        Commit result = client.commit(Transaction.when(
                        Condition.on("a").exists(),
                        Condition.on("a").version(Condition.Is.EQUAL, 1),
                        Condition.on("a").createRevision(Condition.Is.EQUAL, created),
                        Condition.on("a").revision(Condition.Is.LESS, 99),
                        Condition.on("a").ordinal(Condition.Is.GREATER, 0),
                        Condition.on("a").value(Condition.Is.NOT_EQUAL, Value.of("2")))
                .then(
                        new Operation.Range(KeyRange.prefix("b/"), 1),
                        new Operation.Delete(KeyRange.prefix("b/")),
                        Operation.delete("a"),
                        new Operation.Nested(
                                Transaction.when(Condition.on("b/1").exists()).then(Operation.put("c", "3")))));
        assertThat(result.succeeded()).isTrue();
        assertThat(result.results().get(0)).isInstanceOfSatisfying(OperationResult.Range.class, range -> {
            assertThat(range.pairs()).hasSize(1);
            assertThat(range.more()).isTrue();
        });
        assertThat(result.results().get(1)).isEqualTo(new OperationResult.Delete(2));
        assertThat(result.results().get(3))
                .isInstanceOfSatisfying(
                        OperationResult.Nested.class,
                        nested -> assertThat(nested.succeeded()).isTrue());
        assertThat(client.get("c").orElseThrow().value().text()).isEqualTo("3");
    }

    @Test
    void conditionOnTheCreateRevision_stillHoldsAfterTheKeyHasChanged() {
        long created = client.put("a", "one").revision();
        client.put("a", "two");
        Transaction ifSameKey = Transaction.when(Condition.on("a").createRevision(Condition.Is.EQUAL, created));
        assertThat(client.commit(ifSameKey).succeeded()).isTrue();
    }

    @Test
    void stat_countsWhatWasDone() {
        client.put("a", "1");
        client.get("a");
        client.get("b");
        client.prefix("a").forEachRemaining(_ -> {});
        ServerStat stat = client.stat();
        assertThat(stat.totals()).isEqualTo(new ServerStat.Totals(1, 2, 1, 0, 0, 0, 0));
        assertThat(stat.keys()).isEqualTo(1);
        assertThat(stat.storeId()).hasSize(32);
    }

    @Test
    void longValue_goesAndComesInChunks() {
        byte[] long9MiB = new byte[9 << 20];
        long9MiB[long9MiB.length - 1] = 7;
        client.put(Key.of("long"), Value.wrap(long9MiB));
        KeyValue found = client.get("long").orElseThrow();
        assertThat(found.value()).isEqualTo(Value.wrap(long9MiB));
    }

    @Test
    void version_ofLongValue_bringsNoValue() {
        client.put(Key.of("long"), Value.wrap(new byte[2 << 20]));
        assertThat(client.version(Key.of("long"), View.NEWEST).orElseThrow().valueBytes())
                .isEqualTo(2 << 20);
    }

    @Test
    void async_answersTheSame() {
        AsyncLongboatClient async = client.async();
        KeyVersion written = async.put("a", "one").join();
        assertThat(async.get("a").join().orElseThrow().version()).isEqualTo(written);
        async.put(Key.of("long"), Value.wrap(new byte[9 << 20])).join();
        assertThat(async.get("long").join().orElseThrow().value().size()).isEqualTo(9 << 20);
        assertThat(async.commit(Transaction.of(Operation.put("b", "2"))).join().succeeded())
                .isTrue();
        assertThat(async.delete(Key.of("a")).join()).isTrue();
        assertThat(async.get("a").join()).isEmpty();
        assertThat(async.stat().join().totals().sets()).isEqualTo(2);
    }

    @Test
    void async_manyAtOnce_areAllAnswered() {
        var futures = IntStream.range(0, 500)
                .mapToObj(i -> client.async().put("k" + i, "v" + i))
                .toList();
        assertThat(futures.stream().map(future -> future.join().revision()).toList())
                .doesNotHaveDuplicates();
        assertThat(client.count(RangeQuery.prefix("k"))).isEqualTo(500);
    }

    @Test
    void answer_mayBeLongerThanGrpcAllowsByDefault() {
        client.put(Key.of("long"), Value.wrap(new byte[5 << 20]));
        assertThat(client.get("long").orElseThrow().value().size()).isEqualTo(5 << 20);
    }

    @Test
    void close_leavesAnInterruptRaised() {
        Thread.currentThread().interrupt();
        client.close();
        assertThat(Thread.interrupted()).isTrue();
    }

    /// HTTP/2 begins with 24 fixed bytes and a frame of settings, of which number 4 is the window.
    @Test
    void windowOfTheOptions_isAnnouncedToTheServer() throws IOException {
        ClientOptions options = TestClients.OPTIONS.windowBytes(0x123456);
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                LongboatClient other = LongboatClient.connect("127.0.0.1:" + port.getLocalPort(), options);
                Watch _ = other.watchForever(WatchQuery.prefix("").from(1));
                InputStream sent = port.accept().getInputStream()) {
            sent.skipNBytes(24);
            int settingsBytes = sent.readNBytes(9)[2];
            assertThat(sent.readNBytes(settingsBytes)).containsSequence(0, 4, 0, 0x12, 0x34, 0x56);
        }
    }
}
