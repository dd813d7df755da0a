package dev.longboat.api;

import dev.longboat.api.internal.ValueContent;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Arrays;
import java.util.stream.IntStream;

/// A value that a program has made. Immutable.
record HeapValue(byte[] bytes) implements Value {
    private static final int PIECE_BYTES = 1 << 20;

    @Override
    public long size() {
        return bytes.length;
    }

    @Override
    public boolean isLoaded() {
        return true;
    }

    @Override
    public Iterable<byte[]> pieces(int first) {
        int count = Math.max(1, Math.ceilDiv(bytes.length, PIECE_BYTES));
        return () -> IntStream.range(first, count).mapToObj(this::piece).iterator();
    }

    private byte[] piece(int number) {
        if (bytes.length <= PIECE_BYTES) {
            return bytes;
        }
        int from = number * PIECE_BYTES;
        return Arrays.copyOfRange(bytes, from, from + Math.min(PIECE_BYTES, bytes.length - from));
    }

    @Override
    public InputStream open() {
        return new ByteArrayInputStream(bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Value value && ValueContent.same(this, value);
    }

    @Override
    public int hashCode() {
        return ValueContent.hash(this);
    }

    @Override
    public String toString() {
        return size() > ValueContent.SHOWN_BYTES_MAX ? "(" + size() + " bytes)" : ValueContent.shown(bytes);
    }
}
