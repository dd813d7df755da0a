package dev.longboat.grpc.method;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The messages of a streamed answer, made one by one as they are asked for, on the `ReaderPool`.
/// Confined to one thread at a time.
public interface ReplySource extends AutoCloseable {
    /// Returns the next message, or nothing when the source waits or has ended. May wait for the
    /// disk.
    Optional<Reply> next();

    /// Returns whether the source waits for something and will signal, instead of having ended.
    /// Called after [#next()] returned nothing. A source that reports done work must wait only for
    /// its next group of writes, because each wait renews its [Grace].
    default boolean isWaiting() {
        return false;
    }

    /// The bytes that the source takes from its connection's budget while it does not wait. This
    /// is about the length of one message. A source that reports done work gets them even if there
    /// is no room, so it asks for few.
    default int reservedBytes() {
        return reportsDoneWork() ? Limits.OUTCOME_BYTES : Limits.CHUNK_BYTES;
    }

    /// Bytes that the source has read and not sent yet. They are counted while it waits for its
    /// turn or for its caller, if there is room for them.
    default int heldBytes() {
        return 0;
    }

    /// Releases the bytes that [#heldBytes()] counts. They are read again when they are needed.
    default void release() {}

    /// Bytes that the source needs for its next messages and cannot release. They are always
    /// counted, and the source keeps its reserved bytes meanwhile, so that it can go on.
    default long keptBytes() {
        return 0;
    }

    /// Tells the source how much room its connection has, before it is asked for a message.
    default void noteRoom(long bytes) {}

    /// Returns whether the source reports work that is done. It is then never refused for lack of
    /// room (G7), so it must see to it that its long messages have room. May be called on any
    /// thread.
    default boolean reportsDoneWork() {
        return false;
    }

    /// Returns whether even the first message will probably take milliseconds to make.
    default boolean beginsWithLengthyWork() {
        return false;
    }

    /// Returns whether callers often take only the first messages. The answer then starts slowly.
    default boolean isOftenCancelled() {
        return false;
    }

    /// Returns whether the source keeps files whose room the store needs. May be called on any
    /// thread.
    default boolean isInTheWay() {
        return false;
    }

    /// Closes what the source keeps open.
    @Override
    void close();

    /// Returns a source of the replies that an iterator reads.
    ///
    /// @param pinned runs when the source is closed
    static ReplySource of(Iterator<Reply> replies, Runnable pinned) {
        return of(replies, false, pinned, () -> false);
    }

    /// Returns a source of the replies that an iterator reads from a snapshot.
    ///
    /// @param moment is closed with the source
    static ReplySource of(Iterator<Reply> replies, GuardedSnapshot moment) {
        return of(replies, false, moment::close, moment::isInTheWay);
    }

    /// Returns a source of the replies of an iterator that reports work that is done.
    static ReplySource ofDoneWork(Iterator<Reply> replies) {
        return of(replies, true, () -> {}, () -> false);
    }

    /// Like [#ofDoneWork(Iterator)], for replies with the values that the work has replaced.
    ///
    /// @param before a snapshot from before the work, which tells whether their files are needed
    /// @param pinned runs when the source is closed, and must close the snapshot
    static ReplySource ofDoneWork(Iterator<Reply> replies, GuardedSnapshot before, Runnable pinned) {
        return of(replies, true, pinned, before::isInTheWay);
    }

    private static ReplySource of(
            Iterator<Reply> replies, boolean doneWork, Runnable pinned, BooleanSupplier inTheWay) {
        return new ReplySource() {
            @Override
            public Optional<Reply> next() {
                return replies.hasNext() ? Optional.of(replies.next()) : Optional.empty();
            }

            @Override
            public boolean reportsDoneWork() {
                return doneWork;
            }

            @Override
            public boolean isInTheWay() {
                return inTheWay.getAsBoolean();
            }

            @Override
            public void close() {
                pinned.run();
            }
        };
    }
}
