package dev.longboat.cli.source;

import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Value;
import dev.longboat.api.internal.ValueContent;
import java.io.InputStream;
import java.util.function.Supplier;

/// A value that a listing leaves out, as a server does. It is fetched whenever it is read.
/// Immutable.
public record LeftOutValue(long size, Supplier<Value> fetch) implements Value {
    public static KeyValue of(KeyVersion version, Supplier<Value> fetch) {
        return new KeyValue(version, new LeftOutValue(version.valueBytes(), fetch));
    }

    @Override
    public boolean isLoaded() {
        return false;
    }

    @Override
    public byte[] bytes() {
        return fetch.get().bytes();
    }

    @Override
    public Iterable<byte[]> pieces(int first) {
        return fetch.get().pieces(first);
    }

    @Override
    public InputStream open() {
        return fetch.get().open();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Value value && ValueContent.same(this, value);
    }

    @Override
    public int hashCode() {
        return ValueContent.hash(this);
    }
}
