package dev.longboat.calls;

import com.google.protobuf.CodedOutputStream;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.zip.CRC32C;

/// The checksum of all keys that exist at one revision, with their revisions, leases and values.
/// Nodes with the same data have the same one, however far each has compacted. It is the hash of
/// etcd's `HashKV`, and the one by which replicas are compared. Immutable.
public record KeysHash(long revision, int crc32c) {
    /// Reads every key. Ends when the thread is interrupted.
    ///
    /// @param revision 0 for the newest
    public static KeysHash of(GuardedStore store, long revision) {
        try (GuardedSnapshot moment = store.snapshot(View.at(revision));
                KeyCursor keys = moment.range(KeyRange.all(), Order.ASCENDING)) {
            return new KeysHash(moment.revision(), crc32c(keys, _ -> {
                if (Thread.currentThread().isInterrupted()) {
                    throw new CancellationException("the caller has given up");
                }
            }));
        }
    }

    /// Returns the checksum of what is left in a cursor.
    ///
    /// @param progress is told the length of each piece that was read, and may wait or throw
    public static int crc32c(KeyCursor keys, IntConsumer progress) {
        CRC32C sum = new CRC32C();
        Consumer<byte[]> add = piece -> {
            sum.update(piece);
            progress.accept(piece.length);
        };
        while (keys.next()) {
            KeyValue pair = keys.current();
            add.accept(encode(pair.version()));
            pair.value().pieces().forEach(add);
        }
        return (int) sum.getValue();
    }

    /// Returns the bytes of etcd's `mvccpb.KeyValue` without a value. All releases hash these.
    private static byte[] encode(KeyVersion version) {
        int numbersBytesMax = 64;
        byte[] bytes = new byte[version.key().size() + numbersBytesMax];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeByteArray(1, version.key().bytes());
            writeUnlessZero(out, 2, version.createRevision());
            writeUnlessZero(out, 3, version.revision());
            writeUnlessZero(out, 4, version.version());
            writeUnlessZero(out, 6, version.lease());
        } catch (IOException e) {
            throw new IllegalStateException("a version does not fit its buffer", e);
        }
        return Arrays.copyOf(bytes, out.getTotalBytesWritten());
    }

    private static void writeUnlessZero(CodedOutputStream out, int field, long number) throws IOException {
        if (number != 0) {
            out.writeInt64(field, number);
        }
    }
}
