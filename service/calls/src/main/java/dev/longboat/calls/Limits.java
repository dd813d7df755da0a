package dev.longboat.calls;

/// The limits on sizes that the APIs enforce. Immutable.
public final class Limits {
    /// The longest request message of `longboat.v1`, encoded.
    public static final int REQUEST_BYTES_MAX = 8 << 20;

    /// The longest request message of any API. The server is set to this limit.
    public static final int INBOUND_BYTES_MAX = 16 << 20;

    /// The longest value that an answer carries inline.
    public static final int INLINE_BYTES_MAX = 8 << 20;

    /// The longest chunk of an upload.
    public static final int UPLOAD_CHUNK_BYTES_MAX = 1 << 20;

    /// The length of the chunks that the server sends.
    public static final int CHUNK_BYTES = 256 << 10;

    /// The room that an answer to work that is done may take even if its connection has none.
    public static final int OUTCOME_BYTES = 4 << 10;

    /// The length of the messages that a watch sends. The next constant limits the values in them.
    public static final int WATCH_BYTES = 64 << 10;

    public static final int WATCH_VALUE_BYTES_MAX = 1 << 20;

    /// The bytes that a stream may have queued in the transport before it counts as not ready.
    public static final int STREAM_QUEUED_BYTES = 1 << 20;

    /// The most bytes of an upload that may be on their way to the disk at one time.
    public static final int UPLOAD_IN_FLIGHT_BYTES_MAX = 4 << 20;

    /// The most conditions and operations that a transaction may have.
    public static final int TRANSACTION_STEPS_MAX = 128;

    /// The most conditions of a bulk transaction.
    public static final int BULK_CONDITIONS_MAX = 25_000;

    /// The most puts and deletes of a bulk transaction, which has no other operations.
    public static final int BULK_PUTS_MAX = 10_000;

    private Limits() {}
}
