package dev.longboat.client;

import dev.longboat.api.KeyVersion;
import dev.longboat.api.Value;
import dev.longboat.api.internal.ValueContent;
import java.io.IOException;
import java.io.OutputStream;
import java.util.stream.IntStream;

/// A value that the server has left out of an answer. Each read fetches it, at the revision of its
/// version. Immutable.
record OmittedValue(CallDriver calls, KeyVersion version) implements Value {
    private static final int PIECE_BYTES = 1 << 20;

    @Override
    public long size() {
        return version.valueBytes();
    }

    @Override
    public boolean isLoaded() {
        return false;
    }

    @Override
    public byte[] bytes() {
        byte[] bytes = LargeGet.arrayFor(version);
        try (ValueDownload download = new ValueDownload(calls, version)) {
            download.fill(bytes);
        }
        return bytes;
    }

    @Override
    public void writeTo(OutputStream sink) throws IOException {
        try (ValueDownload download = new ValueDownload(calls, version)) {
            download.writeTo(sink, Progress.SILENT);
        }
    }

    @Override
    public Iterable<byte[]> pieces(int first) {
        return () -> {
            ValueDownload download = open().from((long) first * PIECE_BYTES);
            return IntStream.range(first, Math.toIntExact(Math.ceilDiv(size(), PIECE_BYTES)))
                    .mapToObj(number ->
                            download.fill(new byte[(int) Math.min(PIECE_BYTES, size() - (long) number * PIECE_BYTES)]))
                    .iterator();
        };
    }

    @Override
    public ValueDownload open() {
        return new ValueDownload(calls, version).lent();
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
        return "(" + size() + " bytes)";
    }
}
