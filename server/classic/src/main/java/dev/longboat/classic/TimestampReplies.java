package dev.longboat.classic;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.OperationResult;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Limits;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.proto.project.KeyValueVersionReply;
import dev.longboat.proto.project.PutReply;
import dev.longboat.proto.v1.ErrorReason;
import java.util.Optional;

/// Makes the answers of the timestamp interface. Immutable.
final class TimestampReplies {
    /// The version that says that the store cannot be reached.
    private static final long UNREACHABLE = -1;

    private TimestampReplies() {}

    /// Makes the answer with one version of a key. May wait for the disk.
    static Reply of(KeyValue pair) {
        return Reply.of(
                new Reply.Bytes(KeyValueVersionReply.KEY_FIELD_NUMBER, Texts.bytes(pair.key())),
                new Reply.Bytes(KeyValueVersionReply.VAL_FIELD_NUMBER, Texts.bytes(pair)),
                new Reply.Fields(
                        KeyValueVersionReply.newBuilder().setVer(pair.version().stampMs())));
    }

    /// Makes the answer with one version of a key, or a blank one if there is none. May wait for
    /// the disk.
    static Reply of(String key, Optional<KeyValue> pair) {
        return pair.map(TimestampReplies::of).orElseGet(() -> blank(key));
    }

    /// Makes the answer with a version that has been removed. May wait for the disk.
    ///
    /// @throws RefusedException when it cannot be answered; the failure says that the removal is
    ///     done
    static Reply removed(KeyValue pair) {
        try {
            return of(pair);
        } catch (RuntimeException e) {
            throw new RefusedException(Failures.ofRead(e).applied());
        }
    }

    /// Makes the answer for a key that has no version to show.
    static Reply blank(Key key) {
        return Reply.of(new Reply.Bytes(KeyValueVersionReply.KEY_FIELD_NUMBER, Texts.bytes(key)));
    }

    /// Makes the blank answer: the key has no version to show, or the request cannot be carried out
    /// as it is.
    static Reply blank(String key) {
        return Reply.of(KeyValueVersionReply.newBuilder().setKey(key));
    }

    /// Makes the answer to a put that is done. May wait for the disk.
    ///
    /// @throws RefusedException when the previous value cannot be answered, or the connection's
    ///     budget has no room for it
    static Reply put(OperationResult.Put put, ConnectionBudget budget) {
        KeyVersion written = put.written();
        PutReply.Builder head = PutReply.newBuilder().setVer(written.stampMs());
        Reply.Part key = new Reply.Bytes(PutReply.KEY_FIELD_NUMBER, Texts.bytes(written.key()));
        if (put.previous().isEmpty()) {
            return Reply.of(key, new Reply.Fields(head));
        }
        KeyValue previous = put.previous().get();
        Reply.Part old = new Reply.Bytes(PutReply.OLD_VAL_FIELD_NUMBER, oldValue(previous, written, budget));
        return Reply.of(
                key, old, new Reply.Fields(head.setOldVer(previous.version().stampMs())));
    }

    /// Makes the answer to a put that cannot be carried out as it is.
    static Reply refusedPut(String key) {
        return Reply.of(PutReply.newBuilder().setKey(key));
    }

    private static byte[] oldValue(KeyValue previous, KeyVersion written, ConnectionBudget budget) {
        try {
            long bytes = previous.value().size();
            if (bytes <= BasicService.COMMON_ANSWER_BYTES_MAX
                    && bytes > Math.max(Limits.OUTCOME_BYTES, budget.room())) {
                throw new RefusedException(
                        ErrorReason.OVERLOADED, "the connection has no memory left for " + bytes + " bytes");
            }
            return Texts.bytes(previous);
        } catch (RuntimeException e) {
            Failure failure = Failures.ofRead(e);
            throw new RefusedException(
                    failure.reason(),
                    "the put is done, its version is " + written.stampMs() + "; but what it replaced cannot be"
                            + " answered: " + failure.message(),
                    "applied",
                    "yes",
                    "version",
                    written.stampMs());
        }
    }

    /// Returns the answer that replaces an error in all calls except puts.
    static Optional<Reply> inPlaceOf(Failure failure) {
        return isUnreachable(failure)
                ? Optional.of(Reply.of(KeyValueVersionReply.newBuilder().setVer(UNREACHABLE)))
                : Optional.empty();
    }

    /// Returns the answer that replaces an error of a put.
    static Optional<Reply> inPlaceOfPut(Failure failure) {
        return isUnreachable(failure)
                ? Optional.of(Reply.of(PutReply.newBuilder().setVer(UNREACHABLE)))
                : Optional.empty();
    }

    /// Returns whether the store could not be reached, so that the client can only wait and ask
    /// again. This is never said of a request that was refused, or of a write that is done. Nor is
    /// it said to a caller who was cut off: their writes may be done, and only the answers unread.
    /// And it is not said of a write during which the leader was lost, because the cluster goes on
    /// and may well have it.
    static boolean isUnreachable(Failure failure) {
        if (failure.isApplied() || (failure.reason() == ErrorReason.NO_LEADER && failure.isPerhapsApplied())) {
            return false;
        }
        return switch (failure.code()) {
            case UNAVAILABLE -> failure.reason() != ErrorReason.CALLER_SILENT;
            case DATA_LOSS, INTERNAL, ABORTED -> true;
            case RESOURCE_EXHAUSTED -> failure.reason() != ErrorReason.ANSWER_TOO_LARGE;
            default -> false;
        };
    }
}
