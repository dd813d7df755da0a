package dev.longboat.web;

import dev.longboat.access.GuardedStore;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Answers requests for the paths below its own. Safe for concurrent use.
public interface Site {
    /// The longest body of most requests.
    int BODY_BYTES_MAX = 64 << 10;

    /// Answers a request. Runs on a virtual thread of its own, which may wait. Whatever reads the
    /// store takes the visitor's turns for it. If the visitor leaves, the thread is interrupted.
    ///
    /// What this throws is answered like a refusal of the store, with the same reasons as in gRPC.
    Answer answer(Request request) throws Exception;

    /// Begins to answer a short request that needs no thread, such as a read from memory or the
    /// write of a key. Runs on an event loop, so it must not block.
    ///
    /// @return empty if it has done nothing, and [#answer] is to be called
    default Optional<CompletableFuture<Answer.Bytes>> tryAnswer(Request request) {
        return Optional.empty();
    }

    /// Whether a request is about the store. If it is not, it is answered even while this node of a
    /// cluster admits nobody, by the users last known. Must not block.
    ///
    /// @param path as in the request
    default boolean needsStore(String method, String path) {
        return true;
    }

    /// Returns how long the body of a request may be. Must not block.
    ///
    /// @param path as in the request
    /// @param store the store as the visitor may use it
    default int bodyBytesMax(String method, String path, GuardedStore store) {
        return BODY_BYTES_MAX;
    }
}
