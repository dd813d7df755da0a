package dev.longboat.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Transaction;
import dev.longboat.api.TrimSettings;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.peers.Entrance;
import dev.longboat.peers.MemberOptions;
import dev.longboat.peers.Plan;
import dev.longboat.raft.NodeOptions;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs quorums in one process, with real sockets and directories.
@Tag("ci")
final class QuorumTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final StoreOptions STORE = StoreOptions.defaults().toBuilder()
            .memoryBytes(16 << 20)
            .ballastBytes(0)
            .build();

    /// An address of the loopback that only this process uses.
    private static final String HOST = hostOf(ProcessHandle.current().pid());

    private final Plan plan = Plan.parse("a=%1$s:17201,b=%1$s:17202,c=%1$s:17203".formatted(HOST));
    private final List<Quorum> opened = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /// Without a backlog, a member that lags at all must copy the store.
    private volatile long backlogBytes = 1 << 20;

    private volatile StoreOptions store = STORE;

    @TempDir
    Path folder;

    private static String hostOf(long process) {
        return "127." + (1 + (process >> 16)) + "." + (process >> 8 & 0xff) + "." + (process & 0xff);
    }

    @AfterEach
    void close() throws IOException {
        for (Quorum quorum : opened) {
            quorum.close();
        }
        threads.close();
    }

    private Quorum open(Entrance entrance) {
        MemberOptions usual = MemberOptions.of(entrance, store);
        NodeOptions node = new NodeOptions(store, backlogBytes, 1 << 20);
        try {
            Quorum quorum = Quorum.open(
                    folder.resolve(entrance.name()),
                    new MemberOptions(entrance, usual.address(), false, node, usual.version(), usual.joinCommand()));
            opened.add(quorum);
            return quorum;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Quorum open(String name) {
        return open(new Entrance.Listed(name, plan, false));
    }

    private List<Quorum> three() {
        List<CompletableFuture<Quorum>> opening = Stream.of("a", "b", "c")
                .map(name -> CompletableFuture.supplyAsync(() -> open(name), threads))
                .toList();
        List<Quorum> three = opening.stream().map(CompletableFuture::join).toList();
        three.forEach(quorum -> await(() -> quorum.member().here().getReady()));
        return three;
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().ignoreExceptions().until(condition);
    }

    private static boolean writes(Quorum quorum, Lock lock) {
        return quorum.store()
                .commit(Transaction.when(lock.condition()).then(Operation.put("plan", "sail")))
                .succeeded();
    }

    /// QU1.
    @Test
    void memberThatOpensWithOldOptions_changesNoSetting() throws IOException {
        List<Quorum> three = three();
        Store first = three.getFirst().store();
        await(() -> first.put("a", "1").revision() > 0);
        three.getLast().close();
        store = STORE.toBuilder()
                .retention(new Retention.Age(LONG))
                .retentionFor("a", Duration.ofMinutes(1))
                .dropsDeletedKeys(true)
                .leasesMax(1)
                .build();

        Quorum again = open("c");

        await(() -> again.store().put("a", "2").revision() > 0);
        assertThat(again.store().settings()).isEqualTo(StoreSettings.defaults());
        assertThat(again.store().trimSettings()).isEqualTo(TrimSettings.defaults());
        assertThat(again.store().prefixHorizons().rules()).isEmpty();
    }

    @Test
    void lock_goesToTheNextWhenItsQuorumIsClosed_andItsConditionFailsThen() throws Exception {
        List<Quorum> three = three();
        Lock first = three.get(0).lock("lead", LONG);
        Future<Lock> waiting = threads.submit(() -> three.get(1).lock("lead", LONG));
        assertThat(three.get(2).tryLock("lead", LONG)).isEmpty();
        assertThat(three.get(2).holder("lead")).contains("a");
        assertThat(writes(three.get(2), first)).isTrue();
        assertThat(waiting).isNotDone();

        three.get(0).close();
        Lock second = waiting.get();

        assertThat(first.isHeld()).isFalse();
        assertThat(second.fence()).isGreaterThan(first.fence());
        assertThat(writes(three.get(2), first)).isFalse();
        assertThat(writes(three.get(2), second)).isTrue();
        Future<Lock> inVain = threads.submit(() -> three.get(2).lock("lead", LONG));
        three.get(2).close();
        assertThatThrownBy(inVain::get).hasCauseInstanceOf(StoreClosedException.class);
        assertThat(second.isHeld()).isTrue();
    }

    /// QU1.
    @Test
    void lock_isLostWithTheMajority_andIsFreeWhenThatIsBack() throws Exception {
        List<Quorum> three = three();
        Lock lock = three.get(0).lock("lead", Duration.ofSeconds(2));

        three.get(1).member().close();
        three.get(2).member().close();
        lock.lost().join();

        assertThat(lock.isHeld()).isFalse();
        assertThat(open("b").lock("lead", LONG).fence()).isGreaterThan(lock.fence());
    }

    @Test
    void closing_givesNoLockToAWaiterOfTheSameQuorum() throws Exception {
        List<Quorum> three = three();
        Quorum closing = three.get(0);
        List<String> keys = List.of("one", "two", "three", "four", "five", "six");
        List<Future<Lock>> waiters = new ArrayList<>();
        for (String key : keys) {
            var _ = closing.lock(key, LONG);
            waiters.add(threads.submit(() -> closing.lock(key, LONG)));
        }

        closing.close();

        assertThat(keys).allSatisfy(key -> assertThat(three.get(1).holder(key)).isEmpty());
        for (Future<Lock> waiter : waiters) {
            assertThatThrownBy(waiter::get).hasCauseInstanceOf(StoreClosedException.class);
        }
    }

    @Test
    void closing_withoutALeader_doesNotWaitForEachLockInTurn() throws Exception {
        List<Quorum> three = three();
        Phaser releases = new Phaser(8);
        for (int i = 0; i < 8; i++) {
            // A release first reports the loss. Here it goes on only when all have begun.
            var _ = three.get(0).lock("job/" + i, LONG).lost().thenRun(releases::arriveAndAwaitAdvance);
        }
        three.get(1).member().close();
        three.get(2).member().close();

        Future<Quorum> closed = threads.submit(() -> {
            three.get(0).close();
            return three.get(0);
        });

        try {
            Awaitility.await("all releases have begun").until(() -> releases.getPhase() == 1);
        } finally {
            releases.forceTermination();
        }
        assertThat(closed).succeedsWithin(HangTimeout.DURATION);
    }

    /// QU1.
    @Test
    void lock_whoseKeyIsDeleted_isLostAtItsNextRenewal() {
        List<Quorum> three = three();
        Lock first = three.get(0).tryLock("lead", Duration.ofSeconds(10)).orElseThrow();

        three.get(2).store().delete("lead");
        Lock second = three.get(1).tryLock("lead", LONG).orElseThrow();

        Awaitility.await().until(first.lost()::isDone);
        assertThat(second.isHeld()).isTrue();
    }

    /// Each piece takes a round trip, so short ones make a value travel for long.
    @Test
    @Tag("long")
    void lock_isKept_whileALargeValueHoldsUpAllWrites() throws InterruptedException {
        store = STORE.toBuilder().extentBytes(4096).build();
        String name = three().getFirst().member().here().getLeader();
        Quorum leader = opened.stream()
                .filter(each -> each.member().here().getName().equals(name))
                .findAny()
                .orElseThrow();
        Lock lock = leader.lock("lead", Duration.ofSeconds(3));

        leader.store().put(Key.of("large"), new byte[20 << 20]);

        assertThat(lock.isHeld()).isTrue();
    }

    /// Opens the member c after it has missed some jobs. It is alone, so it keeps its old store.
    ///
    /// @param written is given the revisions of all jobs
    private Quorum memberThatMustCopy(List<Long> written) throws IOException {
        List<Quorum> three = three();
        written.add(three.get(2).store().put("job/0", "").revision());
        three.get(2).close();
        for (int i = 1; i < 30; i++) {
            written.add(three.get(0).store().put("job/" + i, "").revision());
        }
        three.get(1).close();
        three.get(0).close();
        backlogBytes = 0;
        return open("c");
    }

    @Test
    void holder_isTold_whileTheStoreIsExchangedForACopy() throws Exception {
        Quorum late = memberThatMustCopy(new ArrayList<>());
        Store old = late.store();

        open("a");

        Awaitility.await()
                .pollInterval(Duration.ofMillis(1))
                .ignoreException(NotLeadingException.class)
                .until(() -> late.holder("job/29").isPresent());
        assertThat(late.store()).isNotSameAs(old);
    }

    /// QU2.
    @Test
    void subscription_missesNothing_whenItsStoreIsExchangedForACopy() throws Exception {
        List<Long> written = new ArrayList<>();
        Quorum late = memberThatMustCopy(written);
        Store old = late.store();
        List<Long> told = new CopyOnWriteArrayList<>();
        Subscription subscription =
                late.subscribe(WatchQuery.prefix("job/").from(1), event -> told.add(event.revision()));

        Quorum again = open("a");
        await(() -> !late.store().equals(old));
        await(() -> again.member().here().getReady() && late.member().here().getReady());
        written.add(late.store().put("job/30", "").revision());

        await(() -> told.size() >= written.size());
        assertThat(told).isEqualTo(written);
        late.close();
        subscription.ended().join();
    }

    @Test
    void secureMembers_joinByTheInvitationsOfTheFirst_andAListenerThatThrowsEndsItsSubscription() throws Exception {
        Quorum first = open(new Entrance.Listed("a", plan, true));
        Quorum second =
                open(Entrance.Invited.parse(first.member().invitePlanned().getFirst()));
        await(() -> second.member().here().getVoter() && second.member().here().getReady());
        Subscription subscription = second.subscribe(WatchQuery.key("plan"), _ -> {
            throw new ArithmeticException();
        });

        first.store().put("plan", "sail");

        assertThatThrownBy(subscription.ended()::join).hasCauseInstanceOf(ArithmeticException.class);
    }

    /// QU2. Both listeners are in the second event of a revision when the majority goes away.
    @Test
    void subscription_outlastsAnOutage_andRepeatsOnlyACallThatHasWrittenNothing() throws Exception {
        List<Quorum> three = three();
        Quorum a = three.getFirst();
        CompletableFuture<Boolean> outage = new CompletableFuture<>();
        CountDownLatch inside = new CountDownLatch(2);
        CountDownLatch failed = new CountDownLatch(2);
        Consumer<WatchEvent> reload = event -> {
            if (event.key().equals(Key.of("config/2"))) {
                inside.countDown();
                outage.join();
            }
            try {
                var _ = a.store().get(event.key());
            } catch (NotLeadingException e) {
                failed.countDown();
                throw e;
            }
        };
        List<Key> read = new CopyOnWriteArrayList<>();
        List<Key> counted = new CopyOnWriteArrayList<>();
        Consumer<WatchEvent> count = _ -> a.store().increment("calls", 1);
        var _ = a.subscribe(WatchQuery.prefix("config/"), reload.andThen(event -> read.add(event.key())));
        var _ = a.subscribe(
                WatchQuery.prefix("config/"), count.andThen(reload).andThen(event -> counted.add(event.key())));
        a.store().commit(Transaction.of(Operation.put("config/1", ""), Operation.put("config/2", "")));
        inside.await();

        three.get(1).member().close();
        three.get(2).member().close();
        outage.complete(true);
        failed.await();
        Quorum b = open("b");
        await(() -> b.member().here().getReady());
        b.store().put("config/3", "");

        await(() -> read.contains(Key.of("config/3")) && counted.contains(Key.of("config/3")));
        assertThat(read).containsExactly(Key.of("config/1"), Key.of("config/2"), Key.of("config/3"));
        assertThat(counted).containsExactly(Key.of("config/1"), Key.of("config/3"));
        assertThat(a.store().get("calls").orElseThrow().value().text()).isEqualTo("3");
    }

    @Test
    void listenerThatKeepsAClosedStore_endsItsSubscription() {
        Quorum a = three().getFirst();
        Subscription subscription = a.subscribe(WatchQuery.key("plan"), _ -> {
            throw new StoreClosedException("the store is closed");
        });

        a.store().put("plan", "sail");

        assertThatThrownBy(subscription.ended()::join).hasRootCauseInstanceOf(StoreClosedException.class);
    }
}
