package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.pattern;
import static dev.longboat.grpc.server.OpenService.reason;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import dev.longboat.proto.v1.KeyRange;
import dev.longboat.proto.v1.KeyValue;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeChunk;
import dev.longboat.proto.v1.RangeEnd;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.ReadView;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: ranges are answered in order, at one revision, at any size and at the caller's speed.
/// Method: generated stubs against a real store. The test joins the chunks as a client must.
final class RangeTest {
    private OpenService service;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.at(directory.resolve("store"));
    }

    @AfterEach
    void close() {
        service.close();
    }

    /// G3. What stayed counted would add up, until the connection is refused everything.
    @Test
    void rangeThatEndsAtItsLimit_givesBackWhatItHasReadAhead() {
        for (int i = 0; i < 8; i++) {
            service.set("k" + i, pattern(1000, i));
        }

        service.stub()
                .range(RangeRequest.newBuilder()
                        .setPrefix(bytes("k"))
                        .setLimit(1)
                        .build())
                .forEachRemaining(_ -> {});

        service.awaitNothingHeld();
    }

    /// G3.
    @Test
    void valuesThatAreReadAhead_areCountedAndCanBeReleased() {
        for (int i = 0; i < 8; i++) {
            service.set("k" + i, pattern(100_000, i));
        }
        RangeQuery all =
                RangeQuery.of(RangeRequest.newBuilder().setPrefix(bytes("k")).build());
        try (RangeSource range = new RangeSource(service.access.withoutCredentials(), all, () -> {}, () -> {})) {
            int bytes = range.next().orElseThrow().bytes();
            assertThat(range.heldBytes()).as("the third value, and the fourth").isEqualTo(200_000);
            range.release();
            assertThat(range.heldBytes()).isZero();
            for (Optional<Reply> next = range.next(); next.isPresent(); next = range.next()) {
                bytes += next.get().bytes();
            }
            assertThat(bytes).isBetween(800_000, 801_000);
        }
    }

    @Test
    void prefix_bringsItsKeysInOrder() {
        List.of("b/2", "a/1", "b/1", "c", "b", "b/10").forEach(key -> service.set(key, "v" + key));
        Answer answer = range(prefix("b/"));
        assertThat(answer.keys()).containsExactly("b/1", "b/10", "b/2");
        assertThat(answer.values.get(1).toString(UTF_8)).isEqualTo("vb/10");
        assertThat(answer.end)
                .isEqualTo(RangeEnd.newBuilder().setRevision(7).setCount(3).build());
        assertThat(answer.firstRevision).isEqualTo(7);
    }

    @Test
    void keyBeyondTheLimit_whoseVersionIsForgotten_refusesOnlyTheNextPage(@TempDir Path directory) {
        service.close();
        service = OpenService.keeping(directory.resolve("other"), new Retention.Versions(1));
        service.set("a", "stays");
        service.set("b", "forgotten");
        ReadView past =
                ReadView.newBuilder().setRevision(service.store.revision()).build();
        service.set("b", "newer");

        Answer first = range(prefix("").setView(past).setLimit(1));

        assertThat(first.keys()).containsExactly("a");
        assertThat(first.end.getMore()).isTrue();
        assertThat(OpenService.refused(() -> range(prefix("b").setView(past).setLimit(1))))
                .contains("VERSION_FORGOTTEN");
    }

    @Test
    void range_obeysBoundsLimitDirectionAndKeysOnly() {
        List.of("a", "b", "c", "d").forEach(key -> service.set(key, key));
        KeyRange middle =
                KeyRange.newBuilder().setFrom(bytes("b")).setTo(bytes("d")).build();
        assertThat(range(RangeRequest.newBuilder().setRange(middle)).keys()).containsExactly("b", "c");
        assertThat(range(RangeRequest.newBuilder()
                                .setRange(KeyRange.newBuilder().setFrom(bytes("c"))))
                        .keys())
                .containsExactly("c", "d");
        Answer limited = range(prefix("").setLimit(3).setReverse(true).setKeysOnly(true));
        assertThat(limited.keys()).containsExactly("d", "c", "b");
        assertThat(limited.end.getMore()).isTrue();
        assertThat(limited.pairs.getFirst().getVersion().getValueBytes()).isEqualTo(1);
        assertThat(limited.values.getFirst().size()).isZero();
        assertThat(range(prefix("").setLimit(4)).end.getMore()).isFalse();
        assertThat(range(RangeRequest.newBuilder()
                                .setRange(KeyRange.newBuilder()
                                        .setFrom(bytes("d"))
                                        .setTo(bytes("b"))))
                        .keys())
                .isEmpty();
    }

    @Test
    void countOnly_bringsTheNumberAlone() {
        List.of("a", "b", "c").forEach(key -> service.set(key, key));
        Answer answer = range(prefix("").setCountOnly(true).setLimit(1));
        assertThat(answer.pairs).isEmpty();
        assertThat(answer.end.getCount()).isEqualTo(3);
        assertThat(answer.firstRevision).isEqualTo(4);
    }

    @Test
    void range_atAnEarlierRevision_seesWhatWasThere() {
        service.set("a", "1");
        service.set("b", "1");
        service.set("a", "2");
        Answer answer = range(prefix("").setView(ReadView.newBuilder().setRevision(2)));
        assertThat(answer.keys()).containsExactly("a");
        assertThat(answer.values.getFirst().toString(UTF_8)).isEqualTo("1");
        assertThat(answer.end.getRevision()).isEqualTo(2);
    }

    /// Values of every size, at every place in a chunk, come back whole.
    @Test
    void longValues_continueInTheNextChunks() {
        int[] sizes = {0, 10, 100_000, 262_144, 262_000, 261_900, 300_000, 1 << 20, 3_000_000, 5, 0, 700_000, 1};
        for (int i = 0; i < sizes.length; i++) {
            service.set("k%02d".formatted(i), pattern(sizes[i], i));
        }
        Answer answer = range(prefix("k"));
        assertThat(answer.pairs).hasSize(sizes.length);
        for (int i = 0; i < sizes.length; i++) {
            assertThat(answer.values.get(i).toByteArray()).isEqualTo(pattern(sizes[i], i));
            assertThat(answer.pairs.get(i).getVersion().getValueBytes()).isEqualTo(sizes[i]);
        }
        assertThat(answer.chunkBytesMax).isLessThanOrEqualTo(Limits.CHUNK_BYTES + 1024);
        assertThat(range(prefix("k").setInlineBytesMax(1000)).pairs)
                .filteredOn(KeyValue::getValueOmitted)
                .hasSize(8);
    }

    @Test
    void badRanges_areRefused() {
        assertThat(refused(RangeRequest.newBuilder())).isEqualTo("INVALID_ARGUMENT SELECTOR_MISSING {}");
        assertThat(refused(prefix("").setLimit(-1)))
                .isEqualTo("INVALID_ARGUMENT NUMBER_OUT_OF_RANGE {field=limit, value=-1}");
        assertThat(refused(prefix("").setView(ReadView.newBuilder().setRevision(5))))
                .isEqualTo("OUT_OF_RANGE REVISION_FUTURE {newest=1, revision=5}");
        service.awaitNothingHeld();
    }

    /// Other calls have a turn between the steps, and a caller that has gone is noticed.
    @Test
    void countOfManyKeys_goesInSteps() {
        for (int i = 0; i < 25; i++) {
            List<Operation> puts = new ArrayList<>();
            for (int j = 0; j < 1000; j++) {
                puts.add(new Operation.Put(Key.of("n/" + i + "/" + j), NewValue.of(new byte[j == 0 ? 5000 : 0])));
            }
            service.store.commit(new Transaction(List.of(), puts, List.of()));
        }
        AtomicInteger signals = new AtomicInteger();
        RangeRequest count = prefix("n/").setCountOnly(true).build();
        try (RangeSource source = new RangeSource(
                service.access.withoutCredentials(), RangeQuery.of(count), signals::incrementAndGet, () -> {})) {
            assertThat(source.next()).isEmpty();
            assertThat(source.isWaiting()).isTrue();
            assertThat(signals).hasValue(1);
            assertThat(source.heldBytes()).as("values that were read ahead").isZero();
        }
        assertThat(range(prefix("n/").setCountOnly(true)).end.getCount()).isEqualTo(25_000);
    }

    /// G3, G5. The caller takes one chunk of an answer of 32 MiB and goes away. Other callers are
    /// served meanwhile.
    @Test
    @Tag("ci")
    void callerThatStopsReading_holdsLittle_andNothingOnceGone() {
        for (int i = 0; i < 32; i++) {
            service.set("big/" + i, pattern(1 << 20, i));
        }
        ClientCall<RangeRequest, RangeChunk> call =
                service.channel.newCall(LongboatGrpc.getRangeMethod(), CallOptions.DEFAULT);
        CompletableFuture<RangeChunk> first = new CompletableFuture<>();
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(RangeChunk chunk) {
                        first.complete(chunk);
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(prefix("big/").build());
        call.halfClose();
        assertThat(first.join().getPairsCount()).isEqualTo(1);
        await().until(() -> service.held() > Limits.STREAM_QUEUED_BYTES);
        long pieceBytesMax = 1 << 20;
        assertThat(service.held()).isLessThan(Limits.STREAM_QUEUED_BYTES + pieceBytesMax + 4 * Limits.CHUNK_BYTES);
        assertThat(service.get("big/1").getValue()).hasSize(1 << 20);
        call.cancel("seen enough", null);
        service.awaitNothingHeld();
    }

    private String refused(RangeRequest.Builder request) {
        return reason(catchThrowableOfType(StatusRuntimeException.class, () -> range(request)));
    }

    private static RangeRequest.Builder prefix(String prefix) {
        return RangeRequest.newBuilder().setPrefix(bytes(prefix));
    }

    private Answer range(RangeRequest.Builder request) {
        return new Answer(service.stub().range(request.build()));
    }

    /// A complete answer, joined from its chunks.
    private static final class Answer {
        final List<KeyValue> pairs = new ArrayList<>();
        final List<ByteArrayOutputStream> values = new ArrayList<>();
        RangeEnd end = RangeEnd.getDefaultInstance();
        long firstRevision;
        int chunkBytesMax;

        Answer(Iterator<RangeChunk> chunks) {
            boolean first = true;
            while (chunks.hasNext()) {
                RangeChunk chunk = chunks.next();
                assertThat(chunk.getRevision() != 0).isEqualTo(first);
                if (first) {
                    firstRevision = chunk.getRevision();
                }
                first = false;
                if (!chunk.getValueContinued().isEmpty()) {
                    write(values.getLast(), chunk.getValueContinued());
                }
                for (KeyValue pair : chunk.getPairsList()) {
                    pairs.add(pair);
                    values.add(new ByteArrayOutputStream());
                    write(values.getLast(), pair.getValue());
                }
                if (chunk.hasEnd()) {
                    end = chunk.getEnd();
                    assertThat(chunks.hasNext()).isFalse();
                }
                chunkBytesMax = Math.max(chunkBytesMax, chunk.getSerializedSize());
            }
            assertThat(end.getRevision()).isEqualTo(firstRevision);
        }

        private static void write(ByteArrayOutputStream to, ByteString bytes) {
            to.writeBytes(bytes.toByteArray());
        }

        List<String> keys() {
            return pairs.stream()
                    .map(pair -> pair.getVersion().getKey().toStringUtf8())
                    .toList();
        }
    }
}
