package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Outcome;
import dev.longboat.api.Value;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.client.ClusterCalls.ClusterStatus;
import dev.longboat.client.ClusterCalls.NodeState;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.SetStreamHead;
import dev.longboat.proto.v1.SetStreamRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A client with several endpoints finds the leader, and goes on when a node is lost. The nodes are
/// three servers with one store in memory, which say of themselves what the test tells them to. The
/// second one leads at first. Reads are not spread here, but in [SpreadTest].
class SeveralNodesTest {
    private static final ClientOptions PATIENT = Faults.quick().spreading(Spreading.NEVER);

    private final MemoryServer first = MemoryServer.start(1024);
    private final MemoryServer second = first.startTwin();
    private final MemoryServer third = first.startTwin();
    private final String all = first.endpoint() + "," + second.endpoint() + "," + third.endpoint();
    private final LongboatClient client = LongboatClient.connect(all, PATIENT);

    @BeforeEach
    void elect() {
        first.node().follow();
        second.node().lead(1);
        third.node().follow();
        awaitLeader(client, 1);
    }

    /// On a busy machine, a follower may answer long before the leader, and get the first calls.
    private void awaitLeader(LongboatClient asking, long term) {
        NodeState node = asking.cluster().describe();
        while (node.role() != NodeState.Role.LEADER || node.term() != term) {
            second.node().questions.acquireUninterruptibly();
            node = asking.cluster().describe();
        }
    }

    @AfterEach
    void close() {
        client.close();
        List.of(first, second, third).forEach(MemoryServer::close);
    }

    /// Lets the third node lead, and returns when the client knows it.
    private void handOver() {
        third.node().lead(2);
        second.node().follow();
        awaitLeader(client, 2);
    }

    private void killLeader() {
        second.stop();
        third.node().lead(2);
    }

    private void loseLeader() {
        List.of(first, second, third).forEach(server -> server.node().loseLeader());
    }

    private List<Integer> calls() {
        return List.of(first.calls(), second.calls(), third.calls());
    }

    @Test
    void uploadThatHasEndedOnTheWire_isNotKept() {
        ManagedChannel nodes = new Nodes(
                Endpoint.parseAll(all),
                endpoint ->
                        Channels.builder(endpoint, PATIENT, Optional.empty()).build(),
                PATIENT);
        try {
            WeakReference<?> upload = emptyUpload(nodes);

            await().until(() -> {
                System.gc();
                return upload.refersTo(null);
            });
        } finally {
            nodes.shutdownNow();
        }
    }

    /// Starts an upload whose caller reads the answer, but not the end of the call.
    private static WeakReference<?> emptyUpload(ManagedChannel nodes) {
        AtomicBoolean isAnswered = new AtomicBoolean();
        var call = nodes.newCall(LongboatGrpc.getSetStreamMethod(), CallOptions.DEFAULT.withExecutor(task -> {
            if (!isAnswered.get()) {
                task.run();
            }
        }));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(SetResponse answer) {
                        isAnswered.set(true);
                    }
                },
                new Metadata());
        call.request(2);
        call.sendMessage(SetStreamRequest.newBuilder()
                .setHead(SetStreamHead.newBuilder().setKey(WireEncoder.key(Key.of("k"))))
                .build());
        call.halfClose();
        return new WeakReference<>(call);
    }

    @Test
    void calls_goToTheLeader_andFollowAHandOver() {
        client.put("a", "one");
        handOver();
        client.put("a", "two");
        assertThat(calls()).containsExactly(0, 1, 1);
    }

    @Test
    void oneEndpoint_isAskedHowItIsOnlyBeforeItsFirstWrite() {
        try (MemoryServer alone = MemoryServer.start();
                LongboatClient single = LongboatClient.connect(alone.endpoint() + "," + alone.endpoint())) {
            single.put("a", "one");
            alone.node().questions.acquireUninterruptibly();
            single.put("a", "two");
            assertThat(alone.node().questions.availablePermits()).isZero();
        }
    }

    @Test
    void withoutTheLeader_anyNodeThatIsReadyWillDo() {
        second.stop();
        first.node().loseLeader();
        try (LongboatClient later = LongboatClient.connect(all, PATIENT)) {
            later.put("a", "one");
        }
        assertThat(calls()).containsExactly(0, 0, 1);
    }

    /// The calls use up none of their attempts meanwhile (K12).
    @Test
    void duringAnElection_callsWaitInTheClient() {
        loseLeader();
        try (LongboatClient once = LongboatClient.connect(all, PATIENT.retryAttemptsMax(1))) {
            var small = once.async().put("a", "one");
            var large = once.async().put(Key.of("b"), Value.wrap(new byte[2 << 20]));
            var cancelled = once.async().put(Operation.put("c", "never"));
            third.node().questions.drainPermits();
            third.node().questions.acquireUninterruptibly(4);
            cancelled.cancel(false);
            assertThat(calls()).containsOnly(0);
            third.node().lead(2);
            CompletableFuture.allOf(small, large).join();
        }
        assertThat(calls()).containsExactly(0, 0, 2);
    }

    @Test
    @Tag("ci")
    void withoutALeader_writesAreNotApplied_andTheStatusIsTold() {
        loseLeader();
        first.stop();
        second.node().lose(2);
        try (LongboatClient hasty = LongboatClient.connect(all, PATIENT.deadline(Duration.ofSeconds(2)))) {
            ClusterStatus status = Awaitility.await()
                    .ignoreException(LongboatException.DeadlineExceeded.class)
                    .until(hasty.cluster()::status, _ -> true);
            assertThat(status.health()).isEqualTo(ClusterStatus.Health.DOWN);
            LongboatException failure = catchThrowableOfType(LongboatException.class, () -> hasty.put("a", "one"));
            assertThat(failure.outcome()).isEqualTo(Outcome.NOT_APPLIED);
            assertThat(failure.reason()).isEqualTo("NO_LEADER");
            assertThat(failure).hasMessageContainingAll("Connection refused", third.endpoint() + ": It knows of no");
        }
    }

    @Test
    void withoutAnyNode_callsNameThemAll() {
        String last = third.endpoint();
        List.of(first, second, third).forEach(MemoryServer::stop);
        assertThatThrownBy(() -> client.get("a"))
                .isInstanceOf(LongboatException.Unavailable.class)
                .hasMessageContainingAll("no node can be reached", last);
    }

    @Test
    void waitingCalls_endWithTheirClient() {
        loseLeader();
        LongboatClient later = LongboatClient.connect(all, PATIENT);
        var write = later.async().put("a", "one");
        later.close();
        assertThatThrownBy(write::join).hasCauseInstanceOf(LongboatException.Cancelled.class);
        assertThatThrownBy(() -> later.get("a")).isInstanceOf(LongboatException.Cancelled.class);
    }

    /// K1 and K2 hold across nodes.
    @Test
    void write_isSentAgainOnlyIfItWasNotApplied() throws IOException {
        second.order(new Fault.Refuse(Faults.noLeader("no")), new Fault.LoseAnswer(Faults.noLeader("unknown")));
        assertThat(catchThrowableOfType(LongboatException.class, () -> client.put("a", "one"))
                        .outcome())
                .isEqualTo(Outcome.UNKNOWN);
        second.order(new Fault.Refuse(Faults.stopping()));
        client.async().put(Key.of("b"), Value.wrap(new byte[2 << 20])).join();
        client.putStream(Key.of("c"), new ByteArrayInputStream(new byte[10]), 10, Progress.SILENT);
        assertThat(first.store().revision()).isEqualTo(3);
    }

    @Test
    @Tag("ci")
    void silentNode_isLeft_withItsWritesUnknown() throws IOException {
        try (DeadConnections way = new DeadConnections(second.port());
                LongboatClient far = LongboatClient.connect(way.endpoint() + "," + third.endpoint(), PATIENT)) {
            awaitLeader(far, 1);
            far.put("a", "one");
            way.dieForGood();
            var write = far.async().put("a", "two");
            var read = far.async().get("a");
            third.node().lead(2);
            assertThat(read.join().orElseThrow().value().text()).isEqualTo("one");
            assertThatThrownBy(write::join)
                    .hasCauseInstanceOf(LongboatException.OutcomeUnknown.class)
                    .hasMessageContaining(way.endpoint() + ": the node has gone silent");
        }
    }

    @Test
    void watchFromNow_thatHasHadNoEvent_goesOnWithoutAGap() {
        client.put("a", "before");
        try (Watch watch = client.watch(WatchQuery.prefix(""));
                LongboatClient other = TestClients.connect(first.endpoint())) {
            assertThat(watch.next().events()).isEmpty();
            killLeader();
            long revision = other.put("a", "meanwhile").revision();
            assertThat(nextEvents(watch)).extracting(WatchEvent::revision).containsExactly(revision);
        }
    }

    @Test
    void watch_leavesANodeThatIsCutOff() {
        try (Watch watch = client.watch(WatchQuery.prefix(""))) {
            watch.next();
            second.node().loseLeader();
            third.node().lead(2);
            assertThat(watch.next().events()).isEmpty();
            assertThat(second.calls()).isEqualTo(1);
            assertThat(first.calls() + third.calls()).isEqualTo(1);
        }
    }

    private static List<WatchEvent> nextEvents(Watch watch) {
        List<WatchEvent> events = List.of();
        while (events.isEmpty()) {
            events = watch.next().events();
        }
        return events;
    }

    @Test
    void keptLease_isRenewedAtAnotherNode() {
        LeaseClock clock = new LeaseClock();
        try (RenewalDriver kept = client.keepLease(Duration.ofDays(3), clock::now)) {
            killLeader();
            clock.advance(Duration.ofDays(1));
            while (third.calls() == 0) {
                assertThat(kept.lost()).isNotDone();
                clock.advance(Duration.ofSeconds(1));
                third.node().questions.acquireUninterruptibly();
            }
            assertThat(kept.isHeld()).isTrue();
        }
    }

    @Test
    void keptLease_beginsAndEnds_thoughTheirAnswersAreLost() {
        Fault lost = new Fault.LoseAnswer(Faults.noLeader("unknown"));
        second.order(lost);
        try (KeptLease kept = client.keepLease(Duration.ofHours(1))) {
            client.put(Operation.put("a", "one").living(kept.lifetime()));
            second.order(lost);
        }
        assertThat(client.get("a")).isEmpty();
    }

    @Test
    void keptLease_isRevokedAgain_ifItMayNotHaveEnded() {
        try (KeptLease kept = client.keepLease(Duration.ofHours(1))) {
            client.put(Operation.put("a", "one").living(kept.lifetime()));
            second.order(new Fault.Refuse(Faults.noLeader("unknown")));
        }
        assertThat(client.get("a")).isEmpty();
    }

    private static List<CompletableFuture<OperationResult.Put>> put(Session session, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> session.put(Key.of("k" + number), Value.EMPTY))
                .toList();
    }

    private static List<Long> revisions(List<CompletableFuture<OperationResult.Put>> puts) {
        return puts.stream().map(put -> put.join().written().revision()).toList();
    }

    @Test
    void session_thatANodeEnds_goesOnInOrder() {
        second.order(new Fault.Refuse(Faults.stopping()));
        try (Session session = client.session()) {
            assertThat(revisions(put(session, 0, 100))).isSorted();
        }
        assertThat(first.store().revision()).isEqualTo(100);
    }

    /// The old node answers only when the session leaves it, so the new one could overtake it.
    @Test
    void session_followsAHandOver_inOrder() {
        first.door().holdSessions = true;
        List<CompletableFuture<OperationResult.Put>> puts = new ArrayList<>();
        try (Session session = client.session()) {
            puts.addAll(put(session, 0, 10));
            handOver();
            puts.addAll(put(session, 10, 20));
        }
        assertThat(revisions(puts)).isSorted();
        assertThat(third.calls()).isEqualTo(1);
    }

    /// K13.
    @Test
    void refusedWriteOfASession_isSentAgain_unlessALaterOneWasDone() {
        first.door().holdSessions = true;
        first.door().leaderless.addAll(List.of("k0", "k2", "k3"));
        List<CompletableFuture<OperationResult.Put>> puts;
        try (Session session = client.session()) {
            puts = put(session, 0, 4);
        }
        assertThatThrownBy(puts.getFirst()::join).hasCauseInstanceOf(LongboatException.Unavailable.class);
        assertThat(revisions(puts.subList(1, 4))).containsExactly(1L, 2L, 3L);
    }

    @Test
    void session_whoseNodeDies_leavesItsWritesUnknown_andGoesOn() {
        first.door().holdSessions = true;
        try (Session session = client.session()) {
            var write = session.put(Key.of("a"), Value.EMPTY);
            var read = session.get(Key.of("a"));
            while (first.door().sessionInFlightMax.get() < 2) {
                client.stat(); // The requests arrive on another thread.
            }
            second.stop();
            first.door().holdSessions = false;
            third.node().lead(2);
            assertThatThrownBy(write::join).hasCauseInstanceOf(LongboatException.OutcomeUnknown.class);
            assertThat(read.join()).isEmpty();
            assertThat(revisions(put(session, 0, 1))).containsExactly(1L);
        }
    }

    @Test
    void clusterCalls_speakTheClientsOwnTypes() {
        ClusterCalls cluster = client.cluster();
        ClusterStatus status = cluster.status();
        assertThat(status.leader()).isEqualTo("n2");
        assertThat(status.nodes()).extracting(NodeState::lag).containsExactly(0L, 0L, 2L);
        assertThat(cluster.addLearner("n4").message()).isEqualTo("n4 is invited as a learner.");
        assertThat(cluster.add("n4").toString()).doesNotContain("secret");
        assertThat(cluster.transfer("n3").leader()).isEqualTo("n3");
        second.node().lose(1);
        assertThatThrownBy(() -> cluster.remove("n3")).isInstanceOf(LongboatException.InvalidRequest.class);
    }

    @Test
    @Tag("ci")
    void callAtALeaderWhoseDiskHangs_goesOnAtItsSuccessor() {
        client.put("a", "one");
        second.order(new Fault.Hang());
        var read = client.async().get("a");
        second.faults().hanging.acquireUninterruptibly();

        second.node().hang();
        third.node().lead(2);

        assertThat(read.join().orElseThrow().value().text()).isEqualTo("one");
    }
}
