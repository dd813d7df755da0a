package dev.longboat.web;

import java.util.Map;
import java.util.function.BooleanSupplier;

/// The answer to a [Request]. Immutable.
public sealed interface Answer {
    /// Whole bytes.
    ///
    /// @param headers more headers, such as `Cache-Control`
    record Bytes(int status, String type, byte[] body, Map<String, String> headers) implements Answer {}

    /// A stream of events (`text/event-stream`), which lasts until the client leaves or `source`
    /// returns.
    record Events(Source source) implements Answer {}

    /// A body of any length, which is sent while it is made. If the writer fails before it begins,
    /// the client gets a refusal. After that it is cut off, so it never takes a part for the whole.
    record Download(Writer writer) implements Answer {}

    /// Makes a body on a virtual thread of its own.
    @FunctionalInterface
    interface Writer {
        void write(Output output) throws Exception;
    }

    /// Takes a body for one client.
    interface Output {
        /// Sends the head of the answer, with the status 200.
        void begin(String type, Map<String, String> headers);

        /// Sends a part. Waits while the client is slow.
        ///
        /// @param mustEnd whether a slow client is to be cut off
        /// @return false if the client has left, or wants no body
        boolean write(byte[] part, BooleanSupplier mustEnd);
    }

    /// Tells events on a virtual thread of its own.
    @FunctionalInterface
    interface Source {
        void tell(Sink sink) throws Exception;
    }

    /// Takes events for one client.
    interface Sink {
        /// Sends an event. Waits while the client is slow.
        ///
        /// @param id what the client names when it comes back (`Last-Event-ID`); empty for none
        /// @param data a line of text
        /// @return false if the client has left
        boolean send(String id, String data);

        /// Tells the client which id to name if it comes back before it has had an event.
        ///
        /// @return false if the client has left
        boolean beginAt(String id);

        /// Notes that the stream has come further without an event. The client gets the id with the
        /// next sign of life, unless an event comes first.
        void passTo(String id);

        /// Waits, at most this long, and sends a sign of life if nothing was sent for a while.
        ///
        /// @return false if the client has left
        boolean pause(long millis);

        /// Treats the client as gone once a condition holds, even while it is waited for.
        ///
        /// @param mustEnd is asked before each event, and now and then while the client is slow, on
        ///     the thread that tells the events
        void endWhen(BooleanSupplier mustEnd);
    }
}
