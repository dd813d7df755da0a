package dev.longboat.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.NewValue;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Retention;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Transaction;
import dev.longboat.api.TrimSettings;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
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
    void close() {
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

    private static boolean writes(Quorum quorum, FencedLock lock) {
        return quorum.store()
                .commit(Transaction.when(lock.condition()).then(Operation.put("plan", "sail")))
                .succeeded();
    }

    /// QU1.
    @Test
    void memberThatOpensWithOldOptions_changesNoSetting() {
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
        FencedLock first = three.get(0).lock("lead", LONG);
        Future<FencedLock> waiting = threads.submit(() -> three.get(1).lock("lead", LONG));
        assertThat(three.get(2).tryLock("lead", Duration.ZERO, LONG)).isEmpty();
        assertThat(three.get(2).holder("lead")).contains("a");
        assertThat(writes(three.get(2), first)).isTrue();
        assertThat(waiting).isNotDone();

        three.get(0).close();
        FencedLock second = waiting.get();

        assertThat(first.isHeld()).isFalse();
        assertThat(second.token()).isGreaterThan(first.token());
        assertThat(writes(three.get(2), first)).isFalse();
        assertThat(writes(three.get(2), second)).isTrue();
        Future<FencedLock> inVain = threads.submit(() -> three.get(2).lock("lead", LONG));
        three.get(2).close();
        assertThatThrownBy(inVain::get).hasCauseInstanceOf(StoreClosedException.class);
        assertThat(second.isHeld()).isTrue();
    }

    /// QU1.
    @Test
    void lock_isLostWithTheMajority_andIsFreeWhenThatIsBack() throws Exception {
        List<Quorum> three = three();
        FencedLock lock = three.get(0).lock("lead", Duration.ofSeconds(2));

        three.get(1).member().close();
        three.get(2).member().close();
        lock.lost().join();

        assertThat(lock.isHeld()).isFalse();
        assertThat(open("b").lock("lead", LONG).token()).isGreaterThan(lock.token());
    }

    @Test
    void closing_givesNoLockToAWaiterOfTheSameQuorum() throws Exception {
        List<Quorum> three = three();
        Quorum closing = three.get(0);
        List<String> keys = List.of("one", "two", "three", "four", "five", "six");
        List<Future<FencedLock>> waiters = new ArrayList<>();
        for (String key : keys) {
            var _ = closing.lock(key, LONG);
            waiters.add(threads.submit(() -> closing.lock(key, LONG)));
        }

        closing.close();

        assertThat(keys).allSatisfy(key -> assertThat(three.get(1).holder(key)).isEmpty());
        for (Future<FencedLock> waiter : waiters) {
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
    void lock_whoseKeyIsDeleted_isLost() throws InterruptedException {
        List<Quorum> three = three();
        FencedLock first = three.get(0)
                .tryLock("lead", Duration.ZERO, Duration.ofSeconds(10))
                .orElseThrow();

        three.get(2).store().delete("lead");
        FencedLock second = three.get(1).tryLock("lead", Duration.ZERO, LONG).orElseThrow();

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
        FencedLock lock = leader.lock("lead", Duration.ofSeconds(3));

        leader.store().put(Key.of("large"), new byte[20 << 20]);

        assertThat(lock.isHeld()).isTrue();
    }

    /// Opens the member c after it has missed some jobs. It is alone, so it keeps its old store.
    ///
    /// @param written is given the revisions of all jobs
    private Quorum memberThatMustCopy(List<Long> written) {
        return memberThatMustCopy(written, _ -> {});
    }

    /// Without a leader, a member reads the past only if its last entry is in its tables.
    private static void flush(Quorum member) {
        var _ = member.store().space().vacuum().join();
    }

    /// @param beforeClosing is given the member c
    private Quorum memberThatMustCopy(List<Long> written, Consumer<Quorum> beforeClosing) {
        List<Quorum> three = three();
        written.add(three.get(2).store().put("job/0", "").revision());
        beforeClosing.accept(three.get(2));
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

    @Test
    void whatWasOpenedBeforeAnExchange_goesOnAfterIt() throws Exception {
        List<Long> written = new ArrayList<>();
        Quorum late = memberThatMustCopy(written, QuorumTest::flush);
        Store old = late.store();
        StoreMap<String, String> jobs = late.map("job/", Codec.TEXT, Codec.TEXT);
        Future<FencedLock> lead = threads.submit(() -> late.lock("lead", LONG));
        List<Long> told = new ArrayList<>();
        try (Watch watch = late.watch(WatchQuery.prefix("job/").from(1))) {
            open("a");
            while (told.size() < written.size()) {
                watch.next().events().forEach(event -> told.add(event.revision()));
            }
        }

        assertThat(told).isEqualTo(written);
        assertThat(late.store()).isNotSameAs(old);
        lead.get().requireHeld();
        assertThat(jobs).hasSize(30);
        assertThat(late.holder("lead")).contains("c");
    }

    @Test
    void cursorAndValueOfTheFormerStore_areReadToTheirEnd() {
        Value large = Value.of("sail".repeat(20_000));
        List<Long> written = new ArrayList<>();
        Quorum late = memberThatMustCopy(written, c -> {
            List.of("doc/1", "doc/2", "doc/3").forEach(key -> c.put(Key.of(key), large));
            flush(c);
        });
        Store old = late.store();
        View then = View.at(written.getFirst() + 3);
        try (RangeCursor docs = late.range(RangeQuery.prefix("doc/").in(then).withoutValues())) {
            Value first = docs.next().value();
            assertThat(first.isLoaded()).isFalse();

            open("a");
            await(() -> !late.store().equals(old) && late.member().here().getReady());

            assertThat(first.text()).isEqualTo(large.text());
            assertThat(docs.stream().map(pair -> pair.key().text())).containsExactly("doc/2", "doc/3");
        }
    }

    /// Takes a lock by the transaction that a member of 1.5.0 sends.
    private static boolean locksAsFormerRelease(Store store, long lease) {
        return store.commit(Transaction.when(Condition.on("lead").isAbsent())
                        .then(
                                new Operation.Grant(lease, LONG.toMillis()),
                                new Operation.Put(Key.of("lead"), NewValue.of(new byte[] {'a'}), lease)))
                .succeeded();
    }

    /// QU1.
    @Test
    void lock_excludesAMemberOfTheFormerRelease_andTheOtherWayRound() throws Exception {
        List<Quorum> three = three();
        Store former = three.get(0).store();
        long lease = former.core().drawLease();
        assertThat(locksAsFormerRelease(former, lease)).isTrue();
        assertThat(three.get(1).tryLock("lead", Duration.ZERO)).isEmpty();
        assertThat(three.get(1).holder("lead")).contains("a");
        Future<FencedLock> waiting = threads.submit(() -> three.get(1).lock("lead", LONG));

        assertThat(former.revoke(lease)).isEqualTo(1);

        try (FencedLock lock = waiting.get()) {
            assertThat(locksAsFormerRelease(former, former.core().drawLease())).isFalse();
            KeyValue held = former.get("lead").orElseThrow();
            assertThat(held.value().text()).isEqualTo("b");
            assertThat(held.version().createRevision()).isEqualTo(lock.token());
        }
        assertThat(locksAsFormerRelease(former, former.core().drawLease())).isTrue();
    }

    /// QU3.
    @Test
    void quorumAndItsStore_shareOneTransaction_andReadsAreFreshEverywhere() {
        List<Quorum> three = three();
        Quorum a = three.getFirst();
        for (TypedStore outer : List.<TypedStore>of(a, a.store())) {
            assertThatThrownBy(() -> outer.atomically(() -> {
                        a.increment("n");
                        assertThat(a.store().increment("n")).isEqualTo(2);
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(ArithmeticException.class);
        }
        assertThat(a.get("n")).isEmpty();

        Lease lease = a.grant(LONG);
        long revision = a.put("n", "1").revision();
        assertThat(three).allSatisfy(each -> {
            assertThat(each.revision()).isEqualTo(revision);
            assertThat(each.lease(lease.id()).map(LeaseStatus::lease)).contains(lease);
        });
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
