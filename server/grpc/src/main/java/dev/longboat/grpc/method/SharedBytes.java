package dev.longboat.grpc.method;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Finds the array in which a request holds a value, so that the store can share it. A request is
/// kept until it is answered and counts only once, so a copy would be counted nowhere (G3).
/// Confined to one thread.
public final class SharedBytes extends ByteOutput {
    private final int size;
    private byte @Nullable [] whole;

    private SharedBytes(int size) {
        this.size = size;
    }

    /// Returns the bytes of a value, which must not be changed. They are a copy only if the value
    /// is not one whole array.
    public static byte[] of(ByteString value) {
        SharedBytes shared = new SharedBytes(value.size());
        try {
            UnsafeByteOperations.unsafeWriteTo(value, shared);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return shared.whole == null ? value.toByteArray() : shared.whole;
    }

    /// Only the arrays that come by this method may be kept.
    @Override
    public void writeLazy(byte[] array, int offset, int length) {
        if (length == size && array.length == size) {
            whole = array;
        }
    }

    @Override
    public void writeLazy(ByteBuffer part) {}

    @Override
    public void write(byte part) {}

    @Override
    public void write(byte[] array, int offset, int length) {}

    @Override
    public void write(ByteBuffer part) {}
}
