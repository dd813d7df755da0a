package dev.longboat.optimistic;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/// Updates values that are text or decimal numbers, and refuses those that are not. Immutable.
public final class TextValues {
    private TextValues() {}

    /// Like [Attempt#update], for text in UTF-8.
    ///
    /// @param name the key as messages show it
    public static String update(
            Attempt<?> attempt, byte[] key, String name, Function<Optional<String>, String> change) {
        byte[] written = attempt.update(key, old -> {
            String text = change.apply(old.map(bytes -> decode(name, bytes)));
            return Objects.requireNonNull(
                            text, "the function of update has returned null; to delete a key, use transact")
                    .getBytes(StandardCharsets.UTF_8);
        });
        return new String(written, StandardCharsets.UTF_8);
    }

    /// Adds to a number, which is 0 if the key does not exist, and returns the sum.
    ///
    /// @param name the key as messages show it
    public static long increment(Attempt<?> attempt, byte[] key, String name, long delta) {
        byte[] sum = attempt.update(key, old -> {
            String number =
                    old.map(bytes -> new String(bytes, StandardCharsets.UTF_8)).orElse("0");
            return Long.toString(add(name, number, delta)).getBytes(StandardCharsets.UTF_8);
        });
        return Long.parseLong(new String(sum, StandardCharsets.UTF_8));
    }

    private static long add(String name, String number, long delta) {
        try {
            return Math.addExact(Long.parseLong(number.strip()), delta);
        } catch (NumberFormatException e) { // Its message has the value, which may be a secret.
            throw new NumberFormatException("the value of " + name + " is not a decimal integer of 64 bits");
        } catch (ArithmeticException e) {
            throw new ArithmeticException("adding " + delta + " to " + name + " overflows 64 bits");
        }
    }

    private static String decode(String name, byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the value of " + name + " is not text in UTF-8", e);
        }
    }
}
