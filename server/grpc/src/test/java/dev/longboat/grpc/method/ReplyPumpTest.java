package dev.longboat.grpc.method;

import static dev.longboat.grpc.server.OpenService.pattern;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.CodedOutputStream;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Limits;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.server.OpenService;
import dev.longboat.grpc.server.RangeQuery;
import dev.longboat.grpc.server.RangeSource;
import dev.longboat.grpc.server.RecordedCall;
import dev.longboat.grpc.server.ValueSource;
import dev.longboat.grpc.server.WatchSource;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GetStreamResponse;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.testkit.SimClock;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the bytes of a value that an answer has read are counted while it waits, or released (G3).
/// Method: sources of a real store, and one that only reports what it holds.
final class ReplyPumpTest {
    private static final int MIB = 1 << 20;

    private OpenService service;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.withBudget(directory.resolve("store"), 10 * MIB);
    }

    @AfterEach
    void close() {
        service.close();
    }

    /// A source that waits from the beginning and holds one megabyte.
    private static final class Holding implements ReplySource {
        private final AtomicBoolean released = new AtomicBoolean();

        @Override
        public Optional<Reply> next() {
            return Optional.empty();
        }

        @Override
        public boolean isWaiting() {
            return true;
        }

        @Override
        public int heldBytes() {
            return MIB;
        }

        @Override
        public void release() {
            released.set(true);
        }

        @Override
        public void close() {}
    }

    @Test
    void sourceThatWaits_countsWithWhatItHolds() {
        ConnectionBudget connectionBudget = service.resources.budget().open();
        Holding source = new Holding();
        ReplyPump pump = pump(connectionBudget);
        assertThat(pump.start(source)).isEmpty();
        await().until(() -> connectionBudget.bytesHeld() == MIB);
        pump.end();
        await().until(() -> connectionBudget.bytesHeld() == 0);
        assertThat(source.released).isFalse();
    }

    @Test
    void sourceThatWaits_releasesWhatItHolds_whenThereIsNoRoom() {
        ConnectionBudget connectionBudget = service.resources.budget().open();
        connectionBudget.take(MIB + MIB / 2);
        Holding source = new Holding();
        assertThat(pump(connectionBudget).start(source)).isEmpty();
        await().untilTrue(source.released);
        assertThat(connectionBudget.bytesHeld()).isLessThan(2 * MIB);
    }

    /// Otherwise every call that has begun would hold twice as much as it was admitted for.
    @Test
    void messageThatFindsNoRoom_takesTheReservedRoom() {
        ConnectionBudget connectionBudget = service.resources.budget().open();
        ConnectionBudget others = service.resources.budget().open();
        RecordedCall<Received<String>> call = new RecordedCall<>(connectionBudget);
        Reply chunk = Reply.of(new Reply.Bytes(1, new byte[Limits.CHUNK_BYTES]));
        ReplySource endless = ReplySource.of(
                Stream.generate(() -> {
                            others.take(10 * MIB - service.resources.budget().bytesHeld());
                            return chunk;
                        })
                        .iterator(),
                () -> {});
        call.whileSending = () -> call.ready = false;
        assertThat(pump(call, service.resources).start(endless)).isEmpty();
        await().until(() -> call.events.contains("sent"));
        assertThat(connectionBudget.bytesHeld()).isEqualTo(chunk.bytes() + Outbox.MESSAGE_BYTES);
    }

    /// Returns resources whose time and threads the test stands in for.
    private CallResources simulated(SimClock clock, Queue<Runnable> turns) {
        CallResources usual = service.resources;
        return new CallResources(
                usual.access(),
                new CallStatistics(clock),
                new ReaderPool(turns::add, 100),
                usual.budget(),
                usual.timer(),
                usual.draining(),
                usual.memoryBytes(),
                usual.serverVersion(),
                usual.membership());
    }

    /// Begins three short messages on a new connection, each of which takes a second to make.
    private static RecordedCall<Received<String>> slowCall(CallResources resources, SimClock clock) {
        RecordedCall<Received<String>> call =
                new RecordedCall<>(resources.budget().open());
        ReplySource slow = ReplySource.of(
                Stream.generate(() -> {
                            clock.advance(Duration.ofSeconds(1));
                            return Reply.of(new Reply.Bytes(1, new byte[1]));
                        })
                        .limit(3)
                        .iterator(),
                () -> {});
        assertThat(pump(call, resources).start(slow)).isEmpty();
        return call;
    }

    @Test
    void range_queuesOneChunkAtATime_untilAMegabyteHasLeft() {
        IntStream.range(0, 400).forEach(i -> service.set("k" + i, pattern(10_000, i)));
        Queue<Runnable> turns = new ArrayDeque<>();
        RecordedCall<RangeRequest> call =
                new RecordedCall<>(service.resources.budget().open());
        call.queues = true;
        var listener = new StreamedMethod<RangeRequest>(
                        simulated(new SimClock(), turns),
                        (request, store, _, _) -> new RangeSource(store, RangeQuery.of(request), () -> {}, () -> {}))
                .startCall(call, new Metadata());
        listener.onMessage(new Received.Message<>(
                RangeRequest.newBuilder().setPrefix(OpenService.bytes("k")).build(), 3));
        listener.onHalfClose();

        List<Integer> queued = new ArrayList<>();
        for (int sent = 0; sent <= 2 * MIB; sent += queued.getLast()) {
            turns.remove().run();
            queued.add(call.queuedBytes);
            call.queuedBytes = 0;
            listener.onReady();
        }
        listener.onCancel();
        turns.remove().run();

        assertThat(queued.subList(0, 3)).allMatch(bytes -> bytes < Limits.CHUNK_BYTES * 1.1);
        assertThat(queued.getLast()).isGreaterThanOrEqualTo(Limits.STREAM_QUEUED_BYTES);
    }

    @Test
    void eachGroupOfWrites_hasTheWholeTimeInAFullStore() {
        SimClock clock = new SimClock();
        Queue<Runnable> turns = new ArrayDeque<>();
        RecordedCall<Received<String>> call =
                new RecordedCall<>(service.resources.budget().open());
        ReplyPump pump = pump(call, simulated(clock, turns));
        assertThat(pump.start(new Purging())).isEmpty();
        for (int group = 0; group < 3; group++) {
            turns.remove().run();
            clock.advance(Duration.ofSeconds(2));
            assertThat(pump.isInTheWay()).isFalse();
            clock.advance(Duration.ofSeconds(1));
            assertThat(pump.isInTheWay()).isTrue();
            pump.signal();
        }
    }

    /// After the first 2.5 seconds, each answer earns 1.75 more.
    @Test
    void largeGroupOfWrites_isNotInTheWay_whileItIsReadBriskly() {
        SimClock clock = new SimClock();
        Queue<Runnable> turns = new ArrayDeque<>();
        RecordedCall<Received<String>> call =
                new RecordedCall<>(service.resources.budget().open());
        ReplyPump pump = pump(call, simulated(clock, turns));
        Purging source = new Purging();
        source.answers.addAll(Collections.nCopies(4, Reply.of(new Reply.Bytes(1, new byte[MIB]))));
        call.whileSending = () -> call.ready = false;
        assertThat(pump.start(source)).isEmpty();
        List<Boolean> inTheWay = new ArrayList<>();
        for (int seconds : new int[] {3, 2, 2, 9}) {
            turns.remove().run();
            clock.advance(Duration.ofSeconds(seconds));
            inTheWay.add(pump.isInTheWay());
            call.ready = true;
            pump.signal();
        }
        assertThat(inTheWay).containsExactly(false, false, false, true);
    }

    @Test
    void pauseWhileTheStoreHasRoom_doesNotUseUpTheGrace() {
        SimClock clock = new SimClock();
        RecordedCall<Received<String>> call =
                new RecordedCall<>(service.resources.budget().open());
        ReplyPump pump = pump(call, simulated(clock, new ArrayDeque<>()));
        Purging source = new Purging();
        source.isInTheWay = false;
        assertThat(pump.start(source)).isEmpty();
        clock.advance(Duration.ofSeconds(30));
        assertThat(pump.isInTheWay()).isFalse();

        source.isInTheWay = true;
        clock.advance(Duration.ofSeconds(2));
        assertThat(pump.isInTheWay()).isFalse();
        clock.advance(Duration.ofSeconds(1));
        assertThat(pump.isInTheWay()).isTrue();
    }

    /// A source that begins another group of writes whenever it has no answers.
    private static final class Purging implements ReplySource {
        private final Queue<Reply> answers = new ArrayDeque<>();
        private boolean isInTheWay = true;

        @Override
        public Optional<Reply> next() {
            return Optional.ofNullable(answers.poll());
        }

        @Override
        public boolean isWaiting() {
            return true;
        }

        @Override
        public boolean reportsDoneWork() {
            return true;
        }

        @Override
        public boolean isInTheWay() {
            return isInTheWay;
        }

        @Override
        public void close() {}
    }

    @Test
    void newRead_doesNotWaitForATurnOfEachLengthyAnswer() {
        SimClock clock = new SimClock();
        Queue<Runnable> turns = new ArrayDeque<>();
        CallResources resources = simulated(clock, turns);
        for (int i = 0; i < 20; i++) {
            slowCall(resources, clock);
        }
        for (int i = 0; i < 40; i++) {
            turns.remove().run();
        }

        AtomicBoolean read = new AtomicBoolean();
        resources.readers().execute(resources.budget().open(), () -> read.set(true));
        turns.remove().run();
        turns.remove().run();

        assertThat(read).isTrue();
    }

    @Test
    void newRead_doesNotWaitForTheFirstTurnOfEachWatchOfThePast() {
        IntStream.range(0, 50)
                .forEach(i -> service.store.put(i + "long".repeat(15_000), "pushes others out of memory"));
        Queue<Runnable> turns = new ArrayDeque<>();
        CallResources resources = simulated(new SimClock(), turns);
        WatchRequest past = WatchRequest.newBuilder()
                .setPrefix(OpenService.bytes(""))
                .setFromRevision(2)
                .build();
        List<ReplyPump> pumps = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            ConnectionBudget connectionBudget = resources.budget().open();
            ReplyPump pump = pump(new RecordedCall<>(connectionBudget), resources);
            GuardedStore store = service.access.withoutCredentials();
            assertThat(pump.start(new WatchSource(resources, store, connectionBudget, past, () -> {})))
                    .isEmpty();
            pumps.add(pump);
        }

        AtomicBoolean read = new AtomicBoolean();
        resources.readers().execute(resources.budget().open(), () -> read.set(true));
        turns.remove().run();
        turns.remove().run();

        assertThat(read).isTrue();
        pumps.forEach(ReplyPump::end);
        while (!turns.isEmpty()) {
            turns.remove().run();
        }
    }

    @Test
    void sourceOfShortMessagesThatTakeLong_letsOthersUseItsThread() {
        SimClock clock = new SimClock();
        Queue<Runnable> turns = new ArrayDeque<>();
        RecordedCall<Received<String>> call = slowCall(simulated(clock, turns), clock);

        for (int sent = 1; sent <= 3; sent++) {
            turns.remove().run();
            assertThat(call.events).filteredOn("sent"::equals).hasSize(sent);
        }
    }

    @Test
    void valueThatIsReleased_goesOnWhereItWas() throws IOException {
        byte[] value = pattern(3 * MIB + 5, 1);
        service.store.put(Key.of("k"), value);
        ValueBytes bytes =
                new ValueBytes(service.store.get(Key.of("k")).orElseThrow().value());
        ByteArrayOutputStream taken = new ByteArrayOutputStream();
        while (!bytes.isEmpty()) {
            Reply.Bytes some = bytes.take(GetStreamResponse.CHUNK_FIELD_NUMBER, 300_000);
            taken.write(GetStreamResponse.parseFrom(encoded(some)).getChunk().toByteArray());
            bytes.release();
            assertThat(bytes.heldBytes()).isZero();
        }
        assertThat(taken.toByteArray()).isEqualTo(value);
    }

    @Test
    void rangeAndStream_sayWhatTheyHold() {
        service.set("k", pattern(MIB, 1));
        RangeRequest all =
                RangeRequest.newBuilder().setPrefix(OpenService.bytes("")).build();
        try (RangeSource range =
                new RangeSource(service.access.withoutCredentials(), RangeQuery.of(all), () -> {}, () -> {})) {
            assertThat(range.next()).isPresent();
            assertThat(range.heldBytes()).isEqualTo(MIB);
            range.release();
            assertThat(range.heldBytes()).isZero();
        }
        GetRequest get = GetRequest.newBuilder().setKey(OpenService.bytes("k")).build();
        try (ValueSource stream =
                new ValueSource(service.access.withoutCredentials(), service.resources.statistics(), get)) {
            assertThat(stream.next()).isPresent(); // the head
            assertThat(stream.next()).isPresent();
            assertThat(stream.heldBytes()).isEqualTo(MIB);
        }
    }

    private static byte[] encoded(Reply.Part part) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        part.writeTo(out);
        out.flush();
        return bytes.toByteArray();
    }

    private ReplyPump pump(ConnectionBudget connectionBudget) {
        return pump(new RecordedCall<>(connectionBudget), service.resources);
    }

    private static <Q> ReplyPump pump(ServerCall<Received<Q>, Reply> call, CallResources resources) {
        PumpedCall<Q> owner = new PumpedCall<>(call, resources) {
            @Override
            void sourceSent() {}

            @Override
            void sourceFailed(Failure why) {}

            @Override
            public long position() {
                return AT_REST;
            }

            @Override
            public void cutOff(Failure why) {}
        };
        return owner.pump;
    }
}
