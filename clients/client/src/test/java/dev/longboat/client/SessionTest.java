package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A session matches answers to requests, keeps its limits (K5) and ends in a defined way. The
/// server answers in reverse order, holds answers back, and breaks on order.
final class SessionTest {
    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = LongboatClient.connect(server.endpoint(), Faults.quick());

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    @Tag("ci")
    void manyInFlight_areAnsweredEachWithItsOwn() {
        try (Session session = client.session()) {
            List<CompletableFuture<OperationResult.Put>> sets = IntStream.range(0, 2000)
                    .mapToObj(i -> session.put(Key.of("k" + i), Value.of("v" + i)))
                    .toList();
            List<Long> revisions =
                    sets.stream().map(set -> set.join().written().revision()).toList();
            assertThat(revisions).isSorted().doesNotHaveDuplicates();
            for (int i = 0; i < 2000; i += 97) {
                assertThat(session.get(Key.of("k" + i))
                                .join()
                                .orElseThrow()
                                .value()
                                .text())
                        .isEqualTo("v" + i);
            }
        }
    }

    @Test
    void everyOperation_isServed() {
        try (Session session = client.session()) {
            long first =
                    session.put(Key.of("a"), Value.of("one")).join().written().revision();
            session.put(Operation.put("a", "two")).join();
            assertThat(session.get(Key.of("a"), View.at(first))
                            .join()
                            .orElseThrow()
                            .value()
                            .text())
                    .isEqualTo("one");
            assertThat(session.commit(Transaction.when(Condition.on("a").isAbsent()))
                            .join()
                            .succeeded())
                    .isFalse();
            assertThat(session.delete(Key.of("a")).join().keys()).isEqualTo(1);
            assertThat(session.stat().join().revision()).isEqualTo(3);
        }
    }

    @Test
    void answersInAnyOrder_findTheirRequests() {
        server.door().holdSessions = true;
        Session session = client.session();
        var first = session.put(Key.of("a"), Value.of("one"));
        var second = session.get(Key.of("a"));
        session.close(); // The server now answers what it held, in reverse order.
        assertThat(first.join().written().key()).isEqualTo(Key.of("a"));
        assertThat(second.join().orElseThrow().value().text()).isEqualTo("one");
    }

    @Test
    void operationThatFails_doesNotEndTheSession() {
        try (Session session = client.session()) {
            assertThatThrownBy(() -> session.commit(
                                    Transaction.of(Operation.put("twice", "1"), Operation.put("twice", "2")))
                            .join())
                    .isInstanceOf(CompletionException.class)
                    .hasCauseInstanceOf(LongboatException.InvalidRequest.class);
            assertThat(session.get(Key.of("a")).join()).isEmpty();
        }
    }

    /// Tests the limit on the number of operations (K5).
    @Test
    void fullSession_takesNoMore() {
        server.door().holdSessions = true;
        ClientOptions hasty = Faults.quick().deadline(Duration.ofMillis(100));
        try (LongboatClient impatient = LongboatClient.connect(server.endpoint(), hasty)) {
            Session session = impatient.session(new SessionOptions(3, 1 << 20));
            List<CompletableFuture<?>> held = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                held.add(session.put(Key.of("k" + i), Value.EMPTY));
            }
            var fourth = session.put(Key.of("k3"), Value.EMPTY);
            assertThatThrownBy(fourth::join).hasCauseInstanceOf(LongboatException.DeadlineExceeded.class);
            assertThat(session.inFlight()).isEqualTo(3);
            Awaitility.await().until(() -> server.door().sessionInFlightMax.get() == 3);
            session.close();
            assertThat(held).allMatch(CompletableFuture::isDone);
        }
        assertThat(server.door().sessionInFlightMax.get()).isEqualTo(3);
        assertThat(server.store()
                        .get(WireEncoder.key(Key.of("k3")), dev.longboat.proto.v1.ReadView.getDefaultInstance()))
                .isEmpty();
    }

    /// Tests the limit on bytes (K5). A single operation may be larger than the limit.
    @Test
    void bytesInFlight_areBounded() throws InterruptedException {
        InFlightLimit admission = new InFlightLimit(new SessionOptions(100, 1000));
        assertThat(admission.enter(5000, 0)).isTrue();
        assertThat(admission.enter(1, 0)).isFalse();
        admission.leave(5000);
        assertThat(admission.enter(600, 0)).isTrue();
        assertThat(admission.enter(400, 0)).isTrue();
        assertThat(admission.enter(1, 0)).isFalse();
        assertThat(admission.operations()).isEqualTo(2);
    }

    @Test
    void continuationThatGivesAnotherOperation_doesNotWaitForRoom() {
        AtomicInteger done = new AtomicInteger();
        CompletableFuture<Void> end = new CompletableFuture<>();
        try (Session session = client.session(new SessionOptions(1, 1 << 20))) {
            step(session, done, end);
            end.join();
        }
        assertThat(done.get()).isEqualTo(50);
    }

    /// One thread delivers the answers of all sessions of a client and of its async calls, so none
    /// of them may wait on it (K9).
    @Test
    void keysAreCopied_fromOneSessionToAnother_orByTheAsyncClient() {
        int keys = 300;
        try (Session from = client.session();
                Session to = client.session(new SessionOptions(1, 1))) {
            for (int i = 0; i < keys; i++) {
                from.put(Key.of("from/" + i), Value.of("v" + i)).join();
            }
            List<CompletableFuture<?>> copies = new ArrayList<>();
            for (int i = 0; i < keys; i++) {
                Key key = Key.of("from/" + i);
                Key copy = Key.of("to/" + i);
                copies.add((i % 2 == 0 ? from.get(key) : client.async().get(key))
                        .thenCompose(found -> to.put(copy, found.orElseThrow().value())));
            }
            copies.forEach(CompletableFuture::join);
        }
        assertThat(client.count(RangeQuery.prefix("to/"))).isEqualTo(keys);
    }

    /// Their next part would have to be delivered by the thread that waits for it (K9).
    @Test
    void openRangeOrWatch_onTheThreadThatDeliversAnswers_isRefused() {
        client.put("a", "one");
        try (RangeCursor pairs = client.prefix("");
                Watch watch = client.watch(WatchQuery.prefix(""))) {
            assertThat(pairs.hasNext()).isTrue();
            assertThat(watch.hasNext()).isTrue();
            for (Iterator<?> open : List.<Iterator<?>>of(pairs, watch)) {
                assertThatThrownBy(() -> Delivery.run(open::next)).isInstanceOf(IllegalStateException.class);
                assertThat(open.next()).isNotNull();
            }
        }
    }

    /// Such a call would wait for the thread on which it runs (K9).
    @Test
    void blockingCall_onTheThreadThatDeliversAnswers_isRefused() {
        server.door().holdSessions = true;
        Session session = client.session();
        List<Runnable> blocking = List.of(
                () -> client.get("a"),
                () -> client.put(Key.of("a"), Value.wrap(new byte[2 << 20])),
                () -> assertThat(client.prefix("").hasNext()).isFalse(),
                () -> assertThat(client.watch(WatchQuery.prefix("")).hasNext()).isFalse());
        List<CompletableFuture<Void>> tries = blocking.stream()
                .map(call -> session.get(Key.of("a")).thenRun(call))
                .toList();
        CompletableFuture<Void> closing = session.stat().thenRun(session::close);
        session.close();
        for (CompletableFuture<Void> each : tries) {
            assertThatThrownBy(each::join)
                    .hasCauseInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("use the async client");
        }
        closing.join();
    }

    private static void step(Session session, AtomicInteger done, CompletableFuture<Void> end) {
        CompletableFuture<?> _ = session.put(Key.of("k"), Value.of("v" + done)).thenAccept(_ -> {
            if (done.incrementAndGet() == 50) {
                end.complete(null);
            } else {
                step(session, done, end);
            }
        });
    }

    @Test
    void endOfTheClient_cancelsWhatIsInFlight() {
        server.door().holdSessions = true;
        Session session = client.session();
        var read = session.get(Key.of("a"));
        client.close();
        assertThatThrownBy(read::join).hasCauseInstanceOf(LongboatException.Cancelled.class);
        session.close();
    }

    /// The writes may have been applied (K2).
    @Test
    void lostSession_leavesWritesUnknownAndReadsUnavailable() {
        server.door().holdSessions = true;
        Session session = client.session();
        var write = session.put(Key.of("a"), Value.of("one"));
        var delete = session.delete(Key.of("b"));
        var commit = session.commit(Transaction.of(Operation.put("c", "one")));
        var read = session.get(Key.of("a"));
        client.stat(); // After this answer, the requests have been sent.
        server.stop();
        assertThatThrownBy(write::join).hasCauseInstanceOf(LongboatException.OutcomeUnknown.class);
        assertThatThrownBy(delete::join).hasCauseInstanceOf(LongboatException.OutcomeUnknown.class);
        assertThatThrownBy(commit::join).hasCauseInstanceOf(LongboatException.OutcomeUnknown.class);
        assertThatThrownBy(read::join).isInstanceOf(CompletionException.class);
        assertThatThrownBy(() -> session.put(Key.of("b"), Value.EMPTY).join())
                .hasCauseInstanceOf(LongboatException.Unavailable.class);
        session.close();
        assertThat(session.inFlight()).isZero();
    }

    @Test
    void silentSession_endsAtTheIdleDeadline() {
        server.door().holdSessions = true;
        ClientOptions hasty = Faults.quick().idleDeadline(Duration.ofMillis(200));
        try (LongboatClient impatient = LongboatClient.connect(server.endpoint(), hasty)) {
            Session session = impatient.session();
            var read = session.get(Key.of("a"));
            assertThatThrownBy(read::join).hasCauseInstanceOf(LongboatException.DeadlineExceeded.class);
            session.close();
        }
    }

    @Test
    void closedSession_refuses() {
        Session session = client.session();
        session.close();
        session.close();
        assertThatThrownBy(() -> session.get(Key.of("a")).join())
                .hasCauseInstanceOf(LongboatException.Unavailable.class)
                .hasMessageContaining("closed");
    }
}
