package dev.longboat.classic;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.internal.Utf8;
import dev.longboat.calls.AnswerSender;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.Base64;
import java.util.Optional;

/// Checks keys and values for the interfaces on which both are text (C5). Immutable.
final class Texts {
    private Texts() {}

    /// Returns the key for a text, or nothing if the store has no such keys.
    static Optional<Key> key(ByteString text) {
        return text.isEmpty() || text.size() > Key.BYTES_MAX
                ? Optional.empty()
                : Optional.of(Key.of(text.toByteArray()));
    }

    /// Returns the bytes of a key.
    ///
    /// @throws RefusedException when they are not text
    static byte[] bytes(Key key) {
        byte[] bytes = key.bytes();
        if (!isText(bytes)) {
            String message = "a key here is not UTF-8 and cannot be sent; in base64 it is " + base64(key);
            throw new RefusedException(ErrorReason.KEY_NOT_TEXT, message, "key", base64(key));
        }
        return bytes;
    }

    /// Returns the bytes of a value. May wait for the disk.
    ///
    /// @throws RefusedException when they are not text, or too many for a message
    static byte[] bytes(KeyValue pair) {
        if (pair.value().size() > BasicService.COMMON_ANSWER_BYTES_MAX) {
            throw new RefusedException(
                    AnswerSender.tooLarge(pair.value().size(), BasicService.COMMON_ANSWER_BYTES_MAX));
        }
        byte[] bytes = pair.value().bytes();
        if (!isText(bytes)) {
            throw new RefusedException(
                    ErrorReason.VALUE_NOT_TEXT,
                    "the value of the key " + pair.key()
                            + " is not UTF-8 and cannot be sent here; longboat.v1 and keyvalue.KeyValue read it",
                    "key",
                    base64(pair.key()));
        }
        return bytes;
    }

    static boolean isText(byte[] bytes) {
        return Utf8.decode(bytes).isPresent();
    }

    private static String base64(Key key) {
        return Base64.getEncoder().encodeToString(key.bytes());
    }
}
