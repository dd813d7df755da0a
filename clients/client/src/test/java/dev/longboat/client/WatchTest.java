package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Operation;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A watch reports each change once, in order, with each revision whole, wherever the connection
/// breaks (K7). The server sends each event in a message of its own and breaks on order.
class WatchTest {
    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = LongboatClient.connect(server.endpoint(), Faults.quick());

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    /// Reads batches until this many events have come.
    private static List<String> told(Watch watch, int events) {
        List<String> told = new ArrayList<>();
        for (int left = events; left > 0; ) {
            WatchBatch batch = watch.next();
            batch.events().forEach(event -> told.add(brief(event)));
            left -= batch.events().size();
            assertThat(left).isNotNegative();
        }
        return told;
    }

    private static String brief(WatchEvent event) {
        String before =
                event.previous().map(was -> " was " + was.value().text()).orElse("");
        return event.revision() + " " + event.key().text()
                + (event instanceof WatchEvent.Put put ? "=" + put.now().value().text() : " deleted") + before;
    }

    @Test
    void watch_fromNow_isToldWhatComes() {
        client.put("a/1", "old");
        try (Watch watch = client.watch(WatchQuery.prefix("a/").withPrevious())) {
            assertThat(watch.next().revision()).isEqualTo(1);
            client.put("a/1", "new");
            client.put("b", "x");
            client.delete("a/1");
            assertThat(told(watch, 2)).containsExactly("2 a/1=new was old", "4 a/1 deleted was new");
            assertThat(watch.revision()).isEqualTo(4);
        }
    }

    @Test
    void watch_fromThePast_isToldOfOneKey() {
        client.put("a", "1");
        client.put("a0", "2");
        client.put("a", "3");
        try (Watch watch = client.watch(WatchQuery.key("a").from(1))) {
            assertThat(told(watch, 2)).containsExactly("1 a=1", "3 a=3");
        }
    }

    @Test
    void watch_withoutDeletes_isToldOfPutsOnly() {
        client.put("a", "1");
        client.delete("a");
        client.put("a", "2");
        try (Watch watch = client.watch(WatchQuery.key("a").from(1).withoutDeletes())) {
            assertThat(told(watch, 2)).containsExactly("1 a=1", "3 a=2");
        }
    }

    @Test
    void revision_comesWhole() {
        client.commit(Transaction.of(Operation.put("a", "1"), Operation.put("b", "2"), Operation.put("c", "3")));
        try (Watch watch = client.watch(WatchQuery.prefix("").from(1))) {
            WatchBatch batch = watch.next();
            while (batch.events().isEmpty()) {
                batch = watch.next();
            }
            assertThat(batch.events()).hasSize(3);
            assertThat(batch.revision()).isEqualTo(1);
        }
    }

    /// The connection breaks after every possible number of messages, also in the middle of a
    /// revision.
    @Test
    void brokenWatch_goesOnWhereItWas() {
        for (int i = 0; i < 5; i++) {
            client.commit(Transaction.of(Operation.put("a", "" + i), Operation.put("b", "" + i)));
        }
        for (int messages = 0; messages < 10; messages++) {
            server.order(new Fault.BreakAfter(messages, Faults.lost()), new Fault.BreakAfter(2, Faults.stopping()));
            try (Watch watch = client.watch(WatchQuery.prefix("").from(1))) {
                assertThat(told(watch, 10))
                        .containsExactly(
                                "1 a=0", "1 b=0", "2 a=1", "2 b=1", "3 a=2", "3 b=2", "4 a=3", "4 b=3", "5 a=4",
                                "5 b=4");
            }
        }
    }

    /// The server is away for longer than the attempts of an ordinary call would last.
    @Test
    void watchThatHadBegun_waitsForItsServer_andOneThatHadNotGivesUp() {
        client.put("a", "1");
        Fault[] away = new Fault[20];
        Arrays.fill(away, new Fault.Refuse(Faults.lost()));
        server.order(new Fault.BreakAfter(1, Faults.lost()));
        server.order(away);
        try (Watch watch = client.watch(WatchQuery.prefix("").from(1))) {
            assertThat(told(watch, 1)).containsExactly("1 a=1");
            client.put("a", "2");
            assertThat(told(watch, 1)).containsExactly("2 a=2");
        }
        server.stop();
        assertThatThrownBy(() -> client.watch(WatchQuery.prefix("").from(1))).isInstanceOf(LongboatException.class);
    }

    @Test
    void horizon_endsTheWatch() {
        server.order(new Fault.Refuse(Refusal.of(
                Code.OUT_OF_RANGE,
                ErrorReason.REVISION_TRIMMED,
                "revision 1 has been trimmed, the oldest readable is 7",
                Map.of("revision", "1", "oldest", "7"))));
        try (Watch watch = client.watchForever(WatchQuery.prefix("").from(1))) {
            assertThatThrownBy(watch::hasNext)
                    .isInstanceOf(LongboatException.class)
                    .hasMessageContaining("the oldest readable is 7");
        }
    }

    /// The server is replaced by a restored one while the watch is open. Changes that the watch has
    /// reported may be undone, and the caller must learn of it.
    @Test
    void watchThatResumesAtARestoredServer_endsWithTheReason() {
        client.put("a", "1");
        client.put("a", "2"); // The call breaks at this event.
        server.order(
                new Fault.BreakAfter(2, Faults.lost()),
                new Fault.Refuse(Refusal.of(
                        Code.OUT_OF_RANGE,
                        ErrorReason.REVISION_LOST,
                        "what the store was then has been lost",
                        Map.of("revision", "2", "resumed", "1000000001"))));
        try (Watch watch = client.watch(WatchQuery.prefix("").from(1))) {
            assertThatThrownBy(() -> told(watch, 2))
                    .isInstanceOfSatisfying(
                            LongboatException.InvalidRequest.class,
                            e -> assertThat(e.reason()).isEqualTo("REVISION_LOST"));
            assertThatThrownBy(watch::hasNext).hasMessageContaining("has been lost");
        }
    }

    @Test
    void watchThatResumesAtAWipedServer_endsWithTheReason() {
        client.put("a", "1");
        try (Watch watch = client.watch(WatchQuery.prefix(""));
                MemoryServer wiped = MemoryServer.start()) {
            assertThat(watch.next().revision()).isEqualTo(1);
            int port = server.port();
            server.stop();
            wiped.stop();
            wiped.restart(port);

            assertThatThrownBy(watch::next)
                    .isInstanceOfSatisfying(
                            LongboatException.InvalidRequest.class,
                            e -> assertThat(e.reason()).isEqualTo("REVISION_FUTURE"));
        }
    }

    @Test
    void closedWatch_hasNoNext_whoeverClosesIt() throws InterruptedException {
        Watch watch = client.watch(WatchQuery.prefix(""));
        watch.next();
        Thread closer = new Thread(watch::close);
        closer.start();
        assertThat(watch.hasNext()).isFalse();
        closer.join();
    }

    /// The first attempts fail, so a watch that began in the background would miss the put.
    @Test
    void watchFromNow_hasBegunWhenItIsReturned() {
        client.put("a", "old");
        server.order(new Fault.Refuse(Faults.lost()), new Fault.Refuse(Faults.lost()));
        try (Watch watch = client.watch(WatchQuery.key("a"))) {
            assertThat(watch.revision()).isEqualTo(1);
            client.put("a", "new");
            assertThat(told(watch, 1)).containsExactly("2 a=new");
        }
    }

    @Test
    void watchThatIsRefused_throwsAtOnce_alsoIfItWouldWaitForever() {
        server.order(new Fault.Refuse(Faults.denied()), new Fault.Refuse(Faults.denied()));
        WatchQuery query = WatchQuery.key("a");
        assertThatThrownBy(() -> client.watch(query)).isInstanceOf(LongboatException.NotPermitted.class);
        assertThatThrownBy(() -> client.watchForever(query)).isInstanceOf(LongboatException.NotPermitted.class);
    }

    @Test
    void streamThatAProxyCuts_isResumed() {
        client.put("a", "1");
        client.put("a", "2");
        for (Status cut : List.of(
                Status.INTERNAL.withDescription("RST_STREAM closed stream. HTTP/2 error code: INTERNAL_ERROR"),
                Status.CANCELLED.withDescription("RST_STREAM closed stream. HTTP/2 error code: CANCEL"),
                Status.INTERNAL.withDescription("Received unexpected EOS on empty DATA frame from server"))) {
            server.order(new Fault.BreakAfter(2, cut.asRuntimeException()));
            try (Watch watch = client.watch(WatchQuery.key("a").from(1))) {
                assertThat(told(watch, 2)).containsExactly("1 a=1", "2 a=2");
            }
        }
    }

    @Test
    void watchForever_outlastsWhatEndsAnotherWatch_andTellsOfEachOutageOnce() {
        client.put("a", "1");
        client.put("a", "2");
        Fault[] away = new Fault[20];
        Arrays.fill(away, new Fault.Refuse(Faults.lost()));
        server.order(away);
        server.order(new Fault.BreakAfter(2, Faults.storeFailed()));
        server.order(away);
        List<LongboatException> outages = new ArrayList<>();
        try (Watch watch = client.watchForever(WatchQuery.key("a").from(1), outages::add)) {
            assertThat(told(watch, 2)).containsExactly("1 a=1", "2 a=2");
        }
        assertThat(outages).extracting(LongboatException::reason).containsExactly("", "STORE_FAILED");
    }

    @Test
    void watchForever_endsByAnInterrupt_andWithItsClient() {
        server.stop();
        assertThatThrownBy(() -> client.watchForever(
                        WatchQuery.key("a"), unused -> Thread.currentThread().interrupt()))
                .isInstanceOf(LongboatException.Cancelled.class);
        assertThat(Thread.interrupted()).isTrue();

        assertThatThrownBy(() -> client.watchForever(WatchQuery.key("a"), unused -> client.close()))
                .isInstanceOf(LongboatException.Cancelled.class);
    }

    @Test
    void timeout_losesNoEvent_andTheRevisionIsWhatHasBeenReturned() {
        long before = client.put("a", "one").revision();
        Watch watch = client.watch(WatchQuery.prefix(""));
        assertThat(watch.next(Duration.ofMillis(5))).isEqualTo(new WatchBatch(List.of(), before));

        long written = client.put("a", "two").revision();
        assertThat(watch.hasNext()).isTrue();
        assertThat(watch.revision()).isEqualTo(before);
        assertThat(watch.next(Duration.ofSeconds(Long.MAX_VALUE)).events())
                .map(WatchEvent::revision)
                .containsExactly(written);
        assertThat(watch.revision()).isEqualTo(written);

        watch.close();
        assertThatThrownBy(() -> watch.next(Duration.ZERO))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        closed -> assertThat(closed.kind()).isEqualTo(StoreException.Kind.CLOSED));
    }
}
