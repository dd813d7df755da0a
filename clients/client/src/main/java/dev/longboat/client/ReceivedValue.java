package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.api.Value;
import dev.longboat.api.internal.ValueContent;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// A value that came with an answer, whose bytes it shares. Immutable.
record ReceivedValue(ByteString wire) implements Value {
    @Override
    public long size() {
        return wire.size();
    }

    @Override
    public boolean isLoaded() {
        return true;
    }

    @Override
    public byte[] bytes() {
        return wire.toByteArray();
    }

    @Override
    public void writeTo(OutputStream sink) throws IOException {
        wire.writeTo(sink);
    }

    @Override
    public Iterable<byte[]> pieces(int first) {
        return Value.wrap(bytes()).pieces(first);
    }

    @Override
    public InputStream open() {
        return wire.newInput();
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
        return size() > ValueContent.SHOWN_BYTES_MAX ? "(" + size() + " bytes)" : ValueContent.shown(bytes());
    }
}
