package dev.longboat.calls;

import java.util.Optional;

/// Something that a caller has begun and may leave unfinished: a request that is arriving, or an
/// answer that waits to be read. Its methods may be called on any thread.
public interface ActiveCall {
    /// The position of something that does not wait for its caller, because it is the server's turn
    /// or there is nothing to send.
    long AT_REST = -1;

    /// The position of something that has ended.
    long OVER = -2;

    /// The position of an answer that has been sent completely, the rest of which is in the
    /// transport.
    long LEAVING = -3;

    /// The position of an answer that goes on when its caller has read more. The transport knows
    /// how far the caller is.
    long UNREAD = -4;

    /// Returns how far it has come: a negative constant from above, or a number from 0 on that
    /// changes when the caller makes progress.
    long position();

    /// Returns the bytes that may be on the line to the caller without visible progress. The caller
    /// gets extra time for them.
    default long bytesLeaving() {
        return 0;
    }

    /// Returns whether a request that finds no room while it arrives can be refused alone once it
    /// is complete, while everything else goes on.
    default boolean refusesAlone() {
        return false;
    }

    /// Returns why the caller may not go on with it, as when their rights have been taken away
    /// since it began.
    default Optional<Failure> reasonToEnd() {
        return Optional.empty();
    }

    /// Returns whether it keeps files whose room the store needs, so that its caller has little
    /// time to finish.
    default boolean isInTheWay() {
        return false;
    }

    /// Returns whether others wait for the memory of an answer that is leaving, so that only long
    /// strides count as progress.
    default boolean holdsUpOthers() {
        return false;
    }

    /// Ends it, because its caller stood still for too long or may not go on, or there is no room
    /// for it.
    void cutOff(Failure why);

    /// Ends it, because it has been [in the way][#isInTheWay] for too long.
    default void giveWay(Failure why) {
        cutOff(why);
    }
}
