package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.StoreException;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Values of any length are transferred whole and in bounded memory (K4). If an upload breaks
/// before its end was sent, certainly nothing was stored. The tests use sources and sinks that
/// fail, and a server that breaks on order.
class StreamedValueTest {
    private static final int MIB = 1 << 20;

    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = LongboatClient.connect(server.endpoint(), Faults.quick());
    private final Key key = Key.of("film");

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private static byte[] noise(int bytes) {
        byte[] noise = new byte[bytes];
        new Random(11).nextBytes(noise);
        return noise;
    }

    @Test
    void value_goesAndComesWithItsProgress() throws IOException {
        byte[] film = noise(3 * MIB + 5);
        List<Long> up = new ArrayList<>();
        KeyVersion written =
                client.putStream(key, new ByteArrayInputStream(film), film.length, (done, _) -> up.add(done));
        assertThat(written.valueBytes()).isEqualTo(film.length);
        assertThat(up).hasSize(13).isSorted().endsWith((long) film.length);

        ByteArrayOutputStream sink = new ByteArrayOutputStream();
        List<Long> down = new ArrayList<>();
        KeyVersion read = client.getStream(key, View.NEWEST, sink, (done, _) -> down.add(done))
                .orElseThrow();
        assertThat(sink.toByteArray()).isEqualTo(film);
        assertThat(read).isEqualTo(written);
        assertThat(down).isSorted().endsWith((long) film.length);
    }

    @Test
    void valueOfNearlyTwoGiB_hasALastChunk() {
        int bytes = Integer.MAX_VALUE - 8;
        ByteString zeros = ByteString.copyFrom(new byte[MIB]);
        ByteString longest =
                ByteString.copyFrom(Collections.nCopies(bytes / MIB, zeros)).concat(zeros.substring(0, bytes % MIB));

        assertThat(LargeSet.chunk(longest, bytes - 5).size()).isEqualTo(5);
    }

    @Test
    void emptySource_isAnEmptyValue() throws IOException {
        client.putStream(key, InputStream.nullInputStream(), -1, Progress.SILENT);
        assertThat(client.get(key).orElseThrow().value()).isEqualTo(Value.EMPTY);
        ByteArrayOutputStream sink = new ByteArrayOutputStream();
        assertThat(client.getStream(key, View.NEWEST, sink, Progress.SILENT)).isPresent();
        assertThat(sink.size()).isZero();
    }

    @Test
    void absentKey_writesNothing() throws IOException {
        ByteArrayOutputStream sink = new ByteArrayOutputStream();
        assertThat(client.getStream(key, View.NEWEST, sink, Progress.SILENT)).isEmpty();
        assertThat(sink.size()).isZero();
    }

    @Test
    void sourceThatFails_leavesNoTrace() {
        InputStream failing = new SequenceInputStream(
                new ByteArrayInputStream(new byte[2 * MIB]), new FilterInputStream(InputStream.nullInputStream()) {
                    @Override
                    public int read(byte[] into, int offset, int length) throws IOException {
                        throw new IOException("the tape tore");
                    }
                });
        assertThatThrownBy(() -> client.putStream(key, failing, -1, Progress.SILENT))
                .isInstanceOf(IOException.class)
                .hasMessage("the tape tore");
        assertThat(client.get(key)).isEmpty();
    }

    /// An upload that stayed open would occupy memory on the server and hold up other callers.
    @Test
    void uploadWhoseSourceOrProgressThrows_isEnded() throws Exception {
        InputStream broken = new FilterInputStream(InputStream.nullInputStream()) {
            @Override
            public int read(byte[] into, int offset, int length) {
                throw new UncheckedIOException(new IOException("the tape tore"));
            }
        };
        assertThatThrownBy(() -> client.putStream(key, broken, -1, Progress.SILENT))
                .isInstanceOf(UncheckedIOException.class);
        Progress stopping = (_, _) -> {
            throw new IllegalStateException("the window was closed");
        };
        assertThatThrownBy(() -> client.putStream(key, new ByteArrayInputStream(new byte[10]), -1, stopping))
                .isInstanceOf(IllegalStateException.class);
        while (server.door().uploadsGivenUp.get() < 2) {
            Thread.sleep(1); // The server learns of it on another thread.
        }
        assertThat(client.get(key)).isEmpty();
    }

    @Test
    void downloadWhoseProgressThrows_isEnded() throws Exception {
        client.putStream(key, new ByteArrayInputStream(noise(32 * MIB)), -1, Progress.SILENT);
        Progress stopping = (_, _) -> {
            throw new IllegalStateException("the window was closed");
        };
        assertThatThrownBy(() -> client.getStream(key, View.NEWEST, OutputStream.nullOutputStream(), stopping))
                .isInstanceOf(IllegalStateException.class);
        while (server.door().downloadsGivenUp.get() < 1) {
            Thread.sleep(1); // The server learns of it on another thread.
        }
    }

    @Test
    void sourceShorterThanAnnounced_isNotStored() {
        assertThatThrownBy(() -> client.putStream(key, new ByteArrayInputStream(new byte[10]), 11, Progress.SILENT))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("10 bytes of 11");
        assertThat(client.get(key)).isEmpty();
    }

    @Test
    void refusedUpload_failsWithTheServersReason() {
        server.order(new Fault.Refuse(Faults.diskFull()));
        assertThatThrownBy(() -> client.putStream(key, new ByteArrayInputStream(noise(8 * MIB)), -1, Progress.SILENT))
                .isInstanceOfSatisfying(
                        LongboatException.ResourceExhausted.class,
                        full -> assertThat(full.reason()).isEqualTo("DISK_FULL"));
    }

    /// An upload can have been stored only after its end was sent (K2).
    @Test
    void uploadWhoseAnswerIsLost_isUnknown() {
        server.order(new Fault.LoseAnswer(Faults.lost()));
        assertThatThrownBy(() -> client.putStream(key, new ByteArrayInputStream(new byte[10]), 10, Progress.SILENT))
                .isInstanceOf(LongboatException.OutcomeUnknown.class);
        server.order(new Fault.LoseAnswer(Faults.lost()));
        assertThatThrownBy(() -> client.put(key, Value.wrap(new byte[2 * MIB])))
                .isInstanceOf(LongboatException.OutcomeUnknown.class);
    }

    @Test
    void uploadThatHangs_endsAtTheIdleDeadline() {
        server.order(new Fault.Hang());
        ClientOptions hasty = Faults.quick().idleDeadline(Duration.ofMillis(200));
        try (LongboatClient impatient = LongboatClient.connect(server.endpoint(), hasty)) {
            assertThatThrownBy(() ->
                            impatient.putStream(key, new ByteArrayInputStream(noise(8 * MIB)), -1, Progress.SILENT))
                    .isInstanceOf(LongboatException.DeadlineExceeded.class);
        }
    }

    @Test
    void brokenDownload_goesOnWhereItWas() throws IOException {
        byte[] film = noise(2 * MIB);
        client.put(key, Value.wrap(film));
        for (int parts = 0; parts <= 9; parts++) {
            server.order(new Fault.BreakAfter(parts, Faults.lost()));
            ByteArrayOutputStream sink = new ByteArrayOutputStream();
            assertThat(client.getStream(key, View.NEWEST, sink, Progress.SILENT))
                    .isPresent();
            assertThat(sink.toByteArray()).as("broken after %d parts", parts).isEqualTo(film);
        }
    }

    @Test
    void brokenDownload_whoseKeyWasOverwrittenMeanwhile_finishesTheOldValue() throws IOException {
        byte[] film = noise(2 * MIB);
        KeyVersion written = client.put(key, Value.wrap(film));
        server.order(new Fault.BreakAfter(4, Faults.lost()));
        ByteArrayOutputStream sink = new ByteArrayOutputStream();
        Progress overwriting = (done, _) -> {
            if (done == MIB / 4) {
                client.put(key, Value.of("newer"));
            }
        };
        assertThat(client.getStream(key, View.NEWEST, sink, overwriting)).contains(written);
        assertThat(sink.toByteArray()).isEqualTo(film);
    }

    /// The sink has the beginning of a version that no longer exists.
    @Test
    void brokenDownload_whoseVersionWasRemovedMeanwhile_fails() {
        List<Runnable> removals = List.of(() -> server.store().purge(WireEncoder.key(key)), () -> {
            server.store().purge(WireEncoder.key(key));
            client.put(key, Value.wrap(noise(MIB + 1)));
        });
        for (Runnable removal : removals) {
            client.put(key, Value.wrap(noise(2 * MIB)));
            server.order(new Fault.BreakAfter(4, Faults.lost()));
            ByteArrayOutputStream sink = new ByteArrayOutputStream();
            Progress removing = (done, _) -> {
                if (done == MIB / 4) {
                    removal.run();
                }
            };
            assertThatThrownBy(() -> client.getStream(key, View.NEWEST, sink, removing))
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            gone -> assertThat(gone.kind()).isEqualTo(StoreException.Kind.FORGOTTEN))
                    .hasMessageContaining("was removed, after 786432 bytes");
        }
    }

    @Test
    void valueTooLongForAMessage_isRead_howeverLongAgoItWasWritten() {
        byte[] film = noise(9 * MIB);
        long written = client.put(key, Value.wrap(film)).revision();
        client.put("other", "x");
        server.door().oldestRevision = written + 1;
        assertThat(client.get(key).orElseThrow().value()).isEqualTo(Value.wrap(film));
        assertThat(client.get(key, View.at(written + 1)).orElseThrow().value()).isEqualTo(Value.wrap(film));
        assertThat(client.async().get(key).join().orElseThrow().value()).isEqualTo(Value.wrap(film));
    }

    @Test
    void valueTooLongForAMessage_isReadFromThePast_afterItWasReplaced() {
        Value film = Value.wrap(noise(9 * MIB));
        View then = View.at(client.put(key, film).revision());
        client.put(key, Value.of("newer"));
        assertThat(client.get(key, then).orElseThrow().value()).isEqualTo(film);
        assertThat(client.async().get(key, then).join().orElseThrow().value()).isEqualTo(film);
    }

    @Test
    void sinkThatFails_endsTheDownload() {
        client.put(key, Value.wrap(noise(2 * MIB)));
        OutputStream full = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("no space left on device");
            }
        };
        assertThatThrownBy(() -> client.getStream(key, View.NEWEST, full, Progress.SILENT))
                .isInstanceOf(IOException.class)
                .hasMessage("no space left on device");
    }

    /// When the sink has taken one chunk, the server has sent at most one flow-control window more
    /// (K4).
    @Test
    void slowSink_holdsTheServerBack() throws IOException {
        int chunks = 64;
        client.put(key, Value.wrap(noise(chunks * MIB / 4)));
        ClientOptions narrow = Faults.quick().windowBytes(64 * 1024);
        List<Integer> ahead = new ArrayList<>();
        try (LongboatClient slow = LongboatClient.connect(server.endpoint(), narrow)) {
            int before = server.door().chunksSent.get();
            slow.getStream(key, View.NEWEST, OutputStream.nullOutputStream(), (done, _) -> {
                if (ahead.isEmpty()) {
                    slow.stat();
                }
                ahead.add(server.door().chunksSent.get() - before - (int) (done * 4 / MIB));
            });
        }
        assertThat(ahead).hasSize(chunks).allMatch(lead -> lead <= 8);
    }

    @Test
    void upload_onTheThreadThatDeliversAnswers_isRefused() {
        Delivery.run(
                () -> assertThatThrownBy(() -> client.putStream(key, InputStream.nullInputStream(), 0, Progress.SILENT))
                        .isInstanceOf(IllegalStateException.class));
    }
}
