package dev.longboat.concurrent;

import java.io.IOException;
import java.io.UncheckedIOException;

/// A codec that is made of two functions. Immutable.
record FunctionCodec<T>(Codec.Conversion<T, byte[]> encoder, Codec.Conversion<byte[], T> decoder) implements Codec<T> {
    @Override
    public byte[] encode(T value) {
        try {
            return encoder.apply(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public T decode(byte[] bytes) {
        try {
            return decoder.apply(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
