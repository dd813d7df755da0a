package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A stream that the client gives up ends at the server too, where it would hold a snapshot or
/// memory for as long as the connection lives.
final class AbandonedStreamsTest {
    private static final Key KEY = Key.of("k");
    private static final String PAIR = "revision: 7 pairs { version { key: 'k' } }";

    private final ScriptedServer server = new ScriptedServer();
    private final LongboatClient client = server.connect(Faults.quick());

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void closedRange_ends() throws InterruptedException {
        server.hangAfter(PAIR);
        try (var pairs = client.prefix("").stream()) {
            assertThat(pairs.findFirst()).isPresent();
        }
        server.awaitGivenUp();
    }

    /// The whole answer has arrived, so the connection no longer knows of it.
    @Test
    void closedClient_discardsWhatWaitsInItsRanges() {
        LongboatClient brief = LongboatClient.connectBriefly(server.endpoint(), Faults.quick());
        server.answer(PAIR, PAIR, PAIR, "end { revision: 7 }");
        RangeCursor pairs = brief.prefix("");
        pairs.next();
        server.answer("");
        brief.stat();

        brief.close();

        assertThatThrownBy(pairs::next).hasMessage("the client is closed");
        pairs.close();
    }

    @Test
    void streamsThatHaveEnded_areNotKept() throws IOException {
        OpenStreams streams = new OpenStreams();
        ManagedChannel channel = ManagedChannelBuilder.forTarget(server.endpoint())
                .usePlaintext()
                .build();
        CallDriver calls = new CallDriver(channel, Faults.quick(), false, streams);
        try {
            server.breakAfter();
            server.answer(PAIR + " end { revision: 7 }");
            assertThat(ServerCursor.begin(calls, RangeQuery.prefix("")).stream())
                    .hasSize(1);
            for (String head : List.of("head { revision: 7 }", "head { revision: 7 version { key: 'k' } }")) {
                server.answer(head);
                new ValueDownload(calls, KEY, View.NEWEST).writeTo(OutputStream.nullOutputStream(), Progress.SILENT);
            }
            assertThat(streams.isEmpty()).isTrue();

            server.hangAfter();
            new ServerWatch(calls, WatchQuery.key("k"), null).close();
            await().until(streams::isEmpty);
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void rangeBrokenAfterItsLimit_asksForOneKeyMore_andEnds() throws InterruptedException {
        server.breakAfter(PAIR);
        server.hangAfter("pairs { version { key: 'l' } }");
        assertThat(client.range(RangeQuery.prefix("").limit(1)).stream()).hasSize(1);
        assertThat(server.requests().getLast()).contains("limit: 1 keys_only: true");
        server.awaitGivenUp();
    }

    @Test
    void closedWatch_ends() throws InterruptedException {
        server.hangAfter("revision: 7");
        Watch watch = client.watch(WatchQuery.key("k"));
        assertThat(watch.hasNext()).isTrue();
        watch.close();
        assertThatThrownBy(watch::next).isInstanceOf(NoSuchElementException.class);
        server.awaitGivenUp();
    }

    @Test
    void watchThatIsClosedWhileItResumes_ends() throws InterruptedException {
        AtomicReference<Watch> begun = new AtomicReference<>();
        ManagedChannel channel = ManagedChannelBuilder.forTarget(server.endpoint())
                .usePlaintext()
                .intercept(new ClientInterceptor() {
                    @Override
                    public <Q, R> ClientCall<Q, R> interceptCall(
                            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                        Optional.ofNullable(begun.get()).ifPresent(Watch::close);
                        return next.newCall(method, options);
                    }
                })
                .build();
        server.breakAfter("revision: 7");
        server.hangAfter();
        try (Watch watch = new ServerWatch(
                new CallDriver(channel, Faults.quick(), false, new OpenStreams()), WatchQuery.key("k"), null)) {
            watch.next();
            begun.set(watch);
            assertThat(watch.hasNext()).isFalse();
            server.awaitGivenUp();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void watchOfAReplacedStore_ends() throws InterruptedException {
        server.breakAfter("revision: 7");
        server.hangAfter("revision: 2");
        Watch watch = client.watch(WatchQuery.key("k"));
        watch.next();
        assertThatThrownBy(watch::next).hasMessageContaining("revision 7, but the store is now at 2");
        server.awaitGivenUp();
    }

    @Test
    void silentRangeOrWatch_ends() throws InterruptedException {
        LongboatClient hasty =
                server.connect(Faults.quick().idleDeadline(Duration.ofMillis(1)).retryAttemptsMax(1));
        server.answer("");
        hasty.stat(); // Once connected, even a call that is given up at once reaches the server.
        server.hangAfter();
        assertThatThrownBy(() -> hasty.prefix("")).hasMessage("the range stood still for 1 ms");
        server.awaitGivenUp();
        server.hangAfter();
        assertThatThrownBy(() -> hasty.watch(WatchQuery.key("k"))).hasMessage("the watch said nothing for 1 ms");
        server.awaitGivenUp();
    }

    @Test
    void interrupt_endsAStream_andStaysRaised() throws InterruptedException {
        for (ThrowingCallable stream : List.<ThrowingCallable>of(
                () -> client.prefix("").next(),
                () -> client.watch(WatchQuery.key("k")).next(),
                () -> client.getStream(KEY, View.NEWEST, OutputStream.nullOutputStream(), Progress.SILENT),
                () -> client.putStream(KEY, InputStream.nullInputStream(), 0, Progress.SILENT))) {
            assertThatThrownBy(stream).isInstanceOf(LongboatException.InvalidRequest.class); // This connects.
            server.hangAfter();
            Thread.currentThread().interrupt();
            assertThatThrownBy(stream).hasMessageStartingWith("interrupted while");
            assertThat(Thread.interrupted()).isTrue();
            server.awaitGivenUp();
        }
    }

    @Test
    void getOfALongValue_endsWithItsFuture() throws InterruptedException {
        server.answer("version { key: 'k' value_bytes: 2 } value_omitted: true");
        server.hangAfter();
        CompletableFuture<?> value = server.connect(Faults.quick().deadline(Duration.ofHours(1)))
                .async()
                .get(KEY);
        server.awaitHanging();
        value.cancel(false);
        server.awaitGivenUp();
    }
}
