package dev.longboat.classic;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.calls.AnswerSender;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.proto.keyvalue.GetPrefixResponse;
import dev.longboat.proto.keyvalue.KeyValuePair;
import dev.longboat.proto.v1.ErrorReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// The pairs that a prefix selects. If they are many or long, they are only measured at first, and
/// read again while the answer is sent. So an answer that waits holds none of them. Immutable.
/// Lifetime: must be closed when it has been sent.
///
/// @param count how many pairs there are
/// @param held all pairs, or none if they are to be read again
/// @param bytes the length of the answer
record PrefixAnswer(GuardedSnapshot moment, KeyRange keys, long count, List<KeyValue> held, int bytes)
        implements AutoCloseable {
    private static final long RESULTS_DEFAULT = 50;

    /// The most pairs that are held. Each takes some hundred bytes of the heap, however short.
    private static final int HELD_MAX = 10_000;

    /// Reads the pairs with a prefix, all at one revision. May wait for the disk.
    ///
    /// @param maxResults the number of pairs from the request; 0 or less means 50
    /// @throws RefusedException when the answer would be longer than `bytesMax`, or a key is not
    ///     text
    static PrefixAnswer read(GuardedStore store, byte[] prefix, long maxResults, int bytesMax) {
        GuardedSnapshot now = store.snapshot();
        try {
            return measure(now, KeyRange.prefix(prefix), maxResults <= 0 ? RESULTS_DEFAULT : maxResults, bytesMax);
        } catch (RuntimeException e) {
            now.close();
            throw e;
        }
    }

    private static PrefixAnswer measure(GuardedSnapshot now, KeyRange keys, long limit, int bytesMax) {
        List<KeyValue> held = new ArrayList<>();
        long count = 0;
        long bytes = 0;
        try (KeyCursor cursor = now.range(keys, Order.ASCENDING)) {
            while (count < limit && cursor.next()) {
                KeyValue pair = cursor.current();
                requireText(pair.key().bytes());
                count++;
                bytes += pair.value().size() > bytesMax
                        ? pair.value().size()
                        : part(pair, false).bytes();
                if (bytes > bytesMax) {
                    throw new RefusedException(AnswerSender.tooLarge(bytes, bytesMax));
                }
                if (count <= HELD_MAX && bytes <= BasicService.COMMON_ANSWER_BYTES_MAX) {
                    held.add(pair);
                } else {
                    held.clear();
                }
            }
        }
        return new PrefixAnswer(now, keys, count, List.copyOf(held), (int) bytes);
    }

    /// Refuses a key that is not text. Another API may have written it, but this interface cannot
    /// send it, and an answer without it would be wrong.
    private static void requireText(byte[] key) {
        if (!Texts.isText(key)) {
            String shown = Base64.getEncoder().encodeToString(key);
            String message = "a key with this prefix is not UTF-8 and cannot be sent here; in base64 it is " + shown;
            throw new RefusedException(ErrorReason.KEY_NOT_TEXT, message, "key", shown);
        }
    }

    /// Makes the answer. One of common length contains its values, so that damage is noticed before
    /// anything is sent. The values of a very large answer are read while it is sent.
    Reply reply() {
        return held.size() == count
                ? Reply.of(held.stream().map(pair -> part(pair, true)).toList())
                : Reply.of(new Reply.Generated(bytes, this::readAgain));
    }

    private void readAgain(Reply.Generated.Sink sink) throws IOException {
        try (KeyCursor cursor = moment.range(keys, Order.ASCENDING)) {
            for (long i = 0; i < count && cursor.next(); i++) {
                sink.accept(part(cursor.current(), false));
            }
        }
    }

    private static Reply.Part part(KeyValue pair, boolean prefetched) {
        Reply.Part key =
                new Reply.Bytes(KeyValuePair.KEY_FIELD_NUMBER, pair.key().bytes());
        Reply.Part value = prefetched
                ? new Reply.Bytes(KeyValuePair.VALUE_FIELD_NUMBER, pair.value().bytes())
                : new Reply.Read(KeyValuePair.VALUE_FIELD_NUMBER, pair.value());
        return new Reply.Nested(GetPrefixResponse.PAIRS_FIELD_NUMBER, Reply.of(key, value));
    }

    @Override
    public void close() {
        moment.close();
    }
}
