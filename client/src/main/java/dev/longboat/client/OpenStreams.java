package dev.longboat.client;

import io.grpc.stub.BlockingClientCall;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// The streams of a client in which answers may still wait. Closing the client abandons them, while
/// the network's thread can still free their buffers. Safe for concurrent use.
final class OpenStreams {
    private final Set<StreamDriver<?>> streams = ConcurrentHashMap.newKeySet();

    /// Returns the stream of a call's answers, and keeps it until it has ended.
    <A> StreamDriver<A> add(BlockingClientCall<?, A> call) {
        StreamDriver<A> stream = new StreamDriver<>(call);
        streams.add(stream);
        CompletableFuture<?> _ = stream.ended().thenRun(() -> streams.remove(stream));
        return stream;
    }

    /// Abandons all streams. Returns a future that completes when they have ended.
    CompletableFuture<?> abandonAll() {
        List<StreamDriver<?>> open = List.copyOf(streams);
        open.forEach(stream -> stream.abandon("the client is closed", null));
        return CompletableFuture.allOf(open.stream().map(StreamDriver::ended).toArray(CompletableFuture<?>[]::new));
    }

    boolean isEmpty() {
        return streams.isEmpty();
    }
}
