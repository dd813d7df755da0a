package dev.longboat.etcd;

import static dev.longboat.etcd.OpenEtcd.bytes;
import static dev.longboat.etcd.WatchCall.key;
import static dev.longboat.etcd.WatchCall.prefix;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.Transaction;
import dev.longboat.calls.AnswerSender;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.etcdproto.Event;
import dev.longboat.etcdproto.WatchCreateRequest;
import dev.longboat.etcdproto.WatchResponse;
import dev.longboat.testkit.HangTimeout;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The service `Watch`, as a client sees it.
final class WatchTest {
    private static final Duration PATIENCE = HangTimeout.DURATION;
    private static final int FRAGMENT_BYTES = 32 << 10;

    private final OpenEtcd etcd = new OpenEtcd(
            EtcdOptions.DEFAULTS
                    .withRequestBytesMax(FRAGMENT_BYTES)
                    .withAnswerBytesMax(2 << 20)
                    .withProgressInterval(Duration.ofMillis(100)),
            StoreOptions.defaults());
    private final WatchCall call = new WatchCall(etcd.channel);

    @AfterEach
    void close() {
        call.close();
        await().atMost(PATIENCE)
                .until(() -> etcd.resources.statistics().watches().sum() == 0);
        etcd.close();
    }

    private long commit(Operation... operations) {
        return etcd.store.commit(Transaction.of(operations)).revision();
    }

    private long put(String key, String value) {
        return commit(Operation.put(key, value));
    }

    /// Puts keys with values of 1,000 bytes, in one revision.
    private long putMany(int count) {
        return commit(IntStream.range(0, count)
                .mapToObj(i -> Operation.put("k" + i, "v".repeat(1000)))
                .toArray(Operation[]::new));
    }

    @Test
    void watcher_isCreatedAtTheRevision_andGetsWhatFollows() {
        put("a1", "old");
        WatchResponse created = call.create(prefix('a').setPrevKv(true));
        call.halfClose();
        put("b", "other");
        commit(Operation.put("a2", "x"), Operation.put("a1", "new"));
        commit(Operation.delete("a2"));

        assertThat(created.getCreated()).isTrue();
        assertThat(created.getWatchId()).isZero();
        assertThat(created.getHeader().getRevision()).isEqualTo(2);
        assertThat(call.events(3)).containsExactly("4 PUT a2=x", "4 PUT a1=new was old", "5 DELETE a2= was x");
    }

    @Test
    void filters_leaveOutPutsOrDeletes() {
        put("a", "1");
        commit(Operation.delete("a"));
        put("a", "2");

        call.create(key("a").setStartRevision(1).addFilters(WatchCreateRequest.FilterType.NOPUT));
        assertThat(call.events(1)).containsExactly("3 DELETE a=");
        call.create(key("a").setStartRevision(1).addFilters(WatchCreateRequest.FilterType.NODELETE));
        assertThat(call.events(2)).containsExactly("2 PUT a=1", "4 PUT a=2");
    }

    @Test
    void refusal_leavesTheStreamOpen() {
        assertThat(call.create(key("a").setWatchId(1)).getWatchId()).isEqualTo(1);

        assertRefused(key("b").setWatchId(1), "mvcc: duplicate watch ID provided on the WatchStream");
        assertRefused(key("b").setRangeEnd(bytes("b")), "mvcc: watcher range is empty");
        assertRefused(key("b").setRangeEnd(bytes("a")), "mvcc: watcher range is empty");
        assertRefused(key("b").setStartRevision(-1), EtcdError.COMPACTED.text());
        assertThat(call.create(key("")).getWatchId()).isZero();
        assertThat(call.create(key("").setRangeEnd(bytes("\0"))).getWatchId()).isEqualTo(2);
    }

    private void assertRefused(WatchCreateRequest.Builder request, String reason) {
        WatchResponse refusal = call.create(request);
        assertThat(refusal.getCreated() && refusal.getCanceled()).isTrue();
        assertThat(refusal.getWatchId()).isEqualTo(-1);
        assertThat(refusal.getCancelReason()).isEqualTo(reason);
    }

    @Test
    void cancel_endsOneWatcher_andAnUnknownIdIsIgnored() {
        call.create(key("a"));
        call.create(key("b"));
        call.cancel(77);
        call.cancel(0);

        WatchResponse canceled = call.next();
        assertThat(canceled.getCanceled()).isTrue();
        assertThat(canceled.getWatchId()).isZero();
        put("a", "1");
        put("b", "2");
        assertThat(call.events(1)).containsExactly("3 PUT b=2");
    }

    @Test
    void compactedStart_isCreatedAndThenCanceled_butADeleteAtTheMarkIsSeen() {
        put("a", "1");
        long mark = commit(Operation.delete("a"));
        etcd.store.core().compactAsync(mark, new Caller()).join();

        assertThat(call.create(key("a").setStartRevision(mark - 1)).getCanceled())
                .isFalse();
        WatchResponse canceled = call.next();
        assertThat(canceled.getCanceled()).isTrue();
        assertThat(canceled.getCompactRevision()).isEqualTo(mark);
        call.create(key("a").setStartRevision(mark).setPrevKv(true));
        assertThat(call.events(1)).containsExactly("3 DELETE a=");
    }

    @Test
    void startThatAPrefixHasForgotten_isCompactedOnlyThere() {
        etcd.store.configureRetentionRules(List.of(RetentionRule.of("a", Duration.ofMinutes(1))));
        put("b", "1");
        etcd.store.trimTo(Key.of("a"), put("a", "2"));

        assertThat(call.create(key("a").setStartRevision(2)).getCreated()).isTrue();
        assertThat(call.next().getCompactRevision()).isEqualTo(3);
        call.create(key("b").setStartRevision(2));
        assertThat(call.events(1)).containsExactly("2 PUT b=1");
    }

    @Test
    void trimmedStart_isCompactedToo() {
        put("a", "1");
        etcd.store.trimTo(put("a", "2"));

        assertThat(call.create(key("a").setStartRevision(2)).getCreated()).isTrue();
        assertThat(call.next().getCompactRevision()).isEqualTo(3);
    }

    @Test
    void erase_endsTheWatcherAsCompacted_andAPurgeIsADelete() {
        put("a", "1");
        long erased = put("a", "2");
        put("b", "1");
        call.create(key("a"));
        call.create(key("b").setPrevKv(true));

        long erase = commit(new Operation.Erase(Key.of("a"), erased));
        WatchResponse canceled = call.next();
        assertThat(canceled.getCanceled()).isTrue();
        assertThat(canceled.getCompactRevision()).isEqualTo(erase + 1);
        commit(new Operation.Purge(KeyRange.only(Key.of("b"))));
        assertThat(call.events(1)).containsExactly("6 DELETE b=");
    }

    @Test
    void progress_isAnsweredForAWatcherThatNeverHadAnEvent() {
        call.create(key("quiet").setStartRevision(2));
        call.askForProgress();
        assertThat(call.next().getHeader().getRevision()).isEqualTo(1);

        long revision = put("other", "1");
        call.askForProgress();
        WatchResponse progress = call.next();
        assertThat(progress.getWatchId()).isEqualTo(-1);
        assertThat(progress.getHeader().getRevision()).isEqualTo(revision);
    }

    @Test
    void progress_isNotAnswered_withoutWatchersOrForOneOfTheFuture() {
        call.askForProgress();
        assertThat(call.create(key("a").setStartRevision(3)).getCreated()).isTrue();
        call.askForProgress();
        assertThat(call.create(key("b")).getCreated()).isTrue();

        put("a", "too early");
        put("a", "1");
        assertThat(call.events(1)).containsExactly("3 PUT a=1");
    }

    /// Each revision changes a key of both watchers.
    @Test
    @Tag("ci")
    void progress_whileKeysChange_isNeitherAheadOfTheEventsNorBehindThem() {
        call.create(key("a"));
        call.create(key("b"));
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 3000 && !over.get(); i++) {
                commit(Operation.put("a", "v"), Operation.put("b", "v"));
            }
        });
        Map<Long, Long> reached = new HashMap<>(Map.of(0L, 1L, 1L, 1L));
        for (int i = 0; i < 100; i++) {
            call.askForProgress();
            WatchResponse response = call.next();
            for (; response.getWatchId() != -1; response = call.next()) {
                for (Event event : response.getEventsList()) {
                    assertThat(event.getKv().getModRevision())
                            .isEqualTo(reached.merge(response.getWatchId(), 1L, Long::sum));
                }
            }
            assertThat(reached.values()).containsOnly(response.getHeader().getRevision());
        }
        over.set(true);
        writer.join();
    }

    @Test
    void progressNotify_tellsOnlyWatchersThatAskedForIt() {
        call.create(key("a"));
        long revision = put("other", "1");
        call.create(key("b").setProgressNotify(true));

        for (int i = 0; i < 2; i++) {
            WatchResponse progress = call.next();
            assertThat(progress.getWatchId()).isEqualTo(1);
            assertThat(progress.getEventsList()).isEmpty();
            assertThat(progress.getHeader().getRevision()).isEqualTo(revision);
        }
    }

    @Test
    void largeRevision_isOneResponse() {
        call.create(prefix('k'));
        putMany(1200);

        WatchResponse response = call.next();
        assertThat(response.getEventsCount()).isEqualTo(1200);
        assertThat(response.getFragment()).isFalse();
    }

    @Test
    void fragments_ofOneWatcherFollowEachOther() {
        call.create(prefix('k').setFragment(true));
        call.create(prefix('k').setFragment(true));
        putMany(2500);

        for (int watcher = 0; watcher < 2; watcher++) {
            List<WatchResponse> parts = new ArrayList<>(List.of(call.next()));
            while (parts.getLast().getFragment()) {
                parts.add(call.next());
            }
            assertThat(parts).allMatch(part -> part.getSerializedSize() <= FRAGMENT_BYTES);
            assertThat(parts.stream().map(WatchResponse::getWatchId).distinct()).hasSize(1);
            assertThat(parts.stream()
                            .flatMap(part -> part.getEventsList().stream())
                            .map(event -> event.getKv().getKey().toStringUtf8()))
                    .isEqualTo(IntStream.range(0, 2500).mapToObj(i -> "k" + i).toList());
        }
    }

    @Test
    void revisionThatNoResponseHolds_endsTheWatcherAsCompacted() {
        put("k", "1");
        long large = putMany(2500);
        call.create(prefix('k').setStartRevision(1));

        assertThat(call.events(1)).containsExactly("2 PUT k=1");
        WatchResponse canceled = call.next();
        assertThat(canceled.getCompactRevision()).isEqualTo(large + 1);
        assertThat(canceled.getCancelReason()).contains("too large");
    }

    @Test
    void valueThatNoMessageHolds_endsTheWatcherAsCompacted_andIsNotLoaded() {
        put("k", "1");
        long large = put("k", "v".repeat(AnswerSender.COMMON_BYTES_MAX + 1));
        long deleted = commit(Operation.delete("k"));

        call.create(key("k").setStartRevision(1).setFragment(true));
        assertThat(call.events(1)).containsExactly("2 PUT k=1");
        assertThat(call.next().getCompactRevision()).isEqualTo(large + 1);
        call.create(key("k").setStartRevision(deleted).setPrevKv(true));
        assertThat(call.next().getCancelReason()).contains("a value has more than");
        call.create(key("k").setStartRevision(deleted));
        assertThat(call.events(1)).containsExactly("4 DELETE k=");
    }

    @Test
    @Tag("ci")
    void thousandsOfWatchers_eachGetTheirOwnEvents() {
        int count = 3000;
        IntStream.range(0, count).forEach(i -> call.ask(key("k" + i)));
        IntStream.range(0, count)
                .forEach(i -> assertThat(call.next().getWatchId()).isEqualTo(i));
        putMany(count);

        assertThat(IntStream.range(0, count).mapToObj(_ -> call.next()))
                .allMatch(each -> each.getEvents(0).getKv().getKey().equals(bytes("k" + each.getWatchId())))
                .extracting(WatchResponse::getWatchId)
                .doesNotHaveDuplicates();
    }

    @Test
    @Tag("ci")
    void clientThatDoesNotRead_isSentLittle_andMissesNothing() {
        call.create(prefix('k'));
        int revisions = 40;
        IntStream.range(0, revisions).forEach(_ -> putMany(500));

        assertThat(etcd.resources.statistics().watchEvents().sum()).isLessThan(revisions * 500 * 3 / 4);
        for (int i = 0; i < revisions; i++) {
            assertThat(call.next().getEventsList())
                    .hasSize(500)
                    .extracting(event -> event.getKv().getModRevision())
                    .containsOnly(i + 2L);
        }
    }

    @Test
    void stop_endsTheStreamSoThatClientsResume() {
        call.create(key("a"));
        etcd.resources.draining().begin();

        assertThat(call.status().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void jetcd_followsAPrefix() {
        List<WatchEvent> events = new CopyOnWriteArrayList<>();
        WatchOption options = WatchOption.builder()
                .isPrefix(true)
                .withPrevKV(true)
                .withRevision(1)
                .withRequireLeader(true)
                .build();
        try (Client client = etcd.jetcd().build();
                var _ = client.getWatchClient()
                        .watch(
                                ByteSequence.from("a/", StandardCharsets.UTF_8),
                                options,
                                response -> events.addAll(response.getEvents()))) {
            put("a/1", "one");
            commit(Operation.delete("a/1"));

            await().atMost(PATIENCE).until(() -> events.size() == 2);
        }
        assertThat(events.getLast().getEventType()).isEqualTo(WatchEvent.EventType.DELETE);
        assertThat(events.getLast().getPrevKV().getValue().toString()).isEqualTo("one");
    }
}
