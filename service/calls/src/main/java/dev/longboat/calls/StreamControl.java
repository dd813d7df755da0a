package dev.longboat.calls;

import io.grpc.Status;
import java.io.IOException;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/// Controls the streams of one connection below gRPC, because gRPC cannot take back what it was
/// given to send. The program that assembles the server provides it for its transport.
public interface StreamControl {
    /// Does nothing, for a transport without such control. What its callers do not read stays in
    /// memory until they disconnect.
    StreamControl NONE = new StreamControl() {};

    /// Returns the stream whose call is just beginning. Called on the connection's event loop.
    default int beginning() {
        return 0;
    }

    /// Notes that the call of a stream was not refused, and will take its first request as soon as
    /// that arrives. Called on the connection's event loop.
    default void admit(int stream) {}

    /// Tells how many bytes have left, soon and on the connection's event loop. These are the bytes
    /// of the stream if its caller has to make room for more of it, or those of the whole
    /// connection if the stream only waits for its turn. If the stream has ended, nothing is told.
    /// Called on any thread.
    default void tellBytesLeft(int stream, LongConsumer told) {}

    /// Ends a stream and discards what waits in it. Called on any thread.
    default void drop(int stream) {}

    /// Notes that something was refused for lack of room, so that the connection is read more
    /// slowly. Called on any thread.
    default void slowDown() {}

    /// Runs work on the connection's event loop: at once, or after the other connections if this
    /// one has had its turn. Called on any thread.
    default void inTurn(Runnable work) {
        work.run();
    }

    /// Runs short work on the connection's event loop, after what that is doing now. Called on any
    /// thread.
    default void soon(Runnable work) {
        work.run();
    }

    /// Writes the only response of a stream as fast as its client reads, and ends the stream.
    /// Blocks until then. Whatever the call sends afterwards is dropped.
    ///
    /// @return false if this transport cannot do that; nothing is sent then
    /// @throws IOException when the stream has ended early
    default boolean sendPaced(int stream, Reply reply) throws IOException {
        return false;
    }

    /// Ends a stream in the middle of what [#sendPaced] has begun. Called on any thread.
    default void abortPaced(int stream, Status status) {
        drop(stream);
    }

    /// Tells how long the first request of a stream says it is, before its call gets any of it; 0
    /// if that is unknown. Both are called on the connection's event loop.
    default void onRequestLength(int stream, IntConsumer told) {
        told.accept(0);
    }

    /// Returns the memory that the transport has reserved for the request of a beginning call, so
    /// that the call need not find it again. Called on the connection's event loop.
    default long reservedBytes(int stream) {
        return 0;
    }

    /// Lets the client of a stream send this many more bytes. Called on the connection's event
    /// loop.
    default void widenWindow(int stream, int bytes) {}
}
