package dev.longboat.concurrent;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Map;

/// Writes two parts with a space between them, so that text stays text. In the first part, each
/// byte up to `!` becomes `!` and that byte plus 64. So the space sorts before all that could
/// continue the part. Immutable.
record PairCodec<A, B>(Codec<A> first, Codec<B> second) implements Codec<Map.Entry<A, B>> {
    private static final int SEPARATOR = ' ';
    private static final int ESCAPE = '!';
    private static final int SHIFT = 64;

    @Override
    public byte[] encode(Map.Entry<A, B> pair) {
        ByteArrayOutputStream bytes = head(pair.getKey());
        bytes.writeBytes(second.encode(pair.getValue()));
        return bytes.toByteArray();
    }

    /// Returns the bytes with which the pairs of a first part begin, and no others.
    ByteArrayOutputStream head(A part) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (byte each : first.encode(part)) {
            if (needsEscape(each)) {
                bytes.write(ESCAPE);
                bytes.write(each + SHIFT);
            } else {
                bytes.write(each);
            }
        }
        bytes.write(SEPARATOR);
        return bytes;
    }

    @Override
    public Map.Entry<A, B> decode(byte[] bytes) {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == SEPARATOR) {
                return Map.entry(
                        first.decode(head.toByteArray()),
                        second.decode(Arrays.copyOfRange(bytes, i + 1, bytes.length)));
            } else if (!needsEscape(bytes[i])) {
                head.write(bytes[i]);
            } else if (bytes[i] == ESCAPE && i + 1 < bytes.length && needsEscape(bytes[i + 1] - SHIFT)) {
                head.write(bytes[++i] - SHIFT);
            } else {
                break;
            }
        }
        throw new IllegalArgumentException("Codec.pair has not written it");
    }

    private static boolean needsEscape(int signedByte) {
        return signedByte >= 0 && signedByte <= ESCAPE;
    }
}
