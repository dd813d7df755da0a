package dev.longboat.api.internal;

import dev.longboat.api.Value;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/// Compares, hashes and shows the bytes of values, alike for all their kinds. Immutable.
public final class ValueContent {
    /// The longest value whose bytes `toString` shows.
    public static final int SHOWN_BYTES_MAX = 256;

    private static final int CHUNK_BYTES = 64 << 10;

    private ValueContent() {}

    /// Whether two values have the same bytes. It holds only a piece of each in memory.
    public static boolean same(Value one, Value other) {
        if (one.size() != other.size()) {
            return false;
        }
        try (InputStream left = one.open();
                InputStream right = other.open()) {
            for (long rest = one.size(); rest > 0; rest -= CHUNK_BYTES) {
                if (!Arrays.equals(chunk(left, rest), chunk(right, rest))) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns a hash of the length and the beginning of a value.
    public static int hash(Value value) {
        try (InputStream bytes = value.open()) {
            return 31 * Long.hashCode(value.size()) + Arrays.hashCode(chunk(bytes, value.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] chunk(InputStream source, long bytesLeft) throws IOException {
        return source.readNBytes((int) Math.min(bytesLeft, CHUNK_BYTES));
    }

    /// Returns printable ASCII as it is, and every other byte as `\xNN`.
    public static String shown(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (byte b : bytes) {
            text.append(b >= 0x20 && b < 0x7f && b != '\\' ? Character.toString(b) : "\\x%02x".formatted(b));
        }
        return text.toString();
    }

    /// Compares a value with some bytes, as unsigned bytes. It reads only as much of the value as
    /// decides, because the value may be very long.
    public static int compare(Value value, byte[] operand) {
        try (InputStream in = value.open()) {
            return Arrays.compareUnsigned(in.readNBytes(operand.length + 1), operand);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
