package dev.longboat.console;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Limits;
import dev.longboat.calls.RefusedException;
import dev.longboat.formats.FormatException;
import dev.longboat.formats.Pair;
import dev.longboat.formats.PairWriter;
import java.io.IOException;
import java.util.List;
import java.util.function.ToLongFunction;

/// An export in the format of a configuration. All of it is read and checked before a byte is sent,
/// and its connection's budget counts it until it is closed. Confined to one thread at a time.
final class HeldExport implements AutoCloseable {
    private static final int PAIR_OVERHEAD_BYTES = 200;

    private final ConnectionBudget budget;
    private final PairWriter writer;
    private final ToLongFunction<KeyVersion> expiresMillis;
    private long reserved;
    private long folderEntries;

    HeldExport(ConnectionBudget budget, PairWriter writer, ToLongFunction<KeyVersion> expiresMillis) {
        this.expiresMillis = expiresMillis;
        this.budget = budget;
        this.writer = writer;
    }

    /// Reads some ranges, and returns the writer that is ready to finish. May block on disk.
    ///
    /// @param stripped how many bytes of each key are left out
    /// @throws RefusedException when the format cannot hold the keys, or they are too many
    PairWriter read(GuardedSnapshot snapshot, List<KeyRange> parts, int stripped) {
        long keys = 0;
        long bytesTotal = 0;
        try (KeyCursor cursor = new PartsCursor(parts, snapshot::range)) {
            while (cursor.next()) {
                KeyValue pair = cursor.current();
                if (Pair.isFolderEntry(pair.key().bytes(), pair.version().valueBytes())) {
                    folderEntries++;
                    continue;
                }
                byte[] name = PairWriter.stripped(pair.key().bytes(), stripped);
                long bytes = name.length + pair.version().valueBytes();
                bytesTotal += bytes;
                if (++keys > Limits.BULK_PUTS_MAX || bytesTotal > ImportFile.BYTES_MAX) {
                    throw FileProblem.of(
                                    "HELD_TOO_LARGE",
                                    "over HTTP this format holds at most %d keys and %d MiB; use ndjson, or lbclient export",
                                    Limits.BULK_PUTS_MAX,
                                    ImportFile.BYTES_MAX >> 20)
                            .malformed();
                }
                reserve(Character.BYTES * bytes + PAIR_OVERHEAD_BYTES);
                writer.write(name, pair.value().bytes(), expiresMillis.applyAsLong(pair.version()));
            }
            return writer;
        } catch (FormatException e) {
            throw FileProblem.of(e).malformed();
        } catch (IOException e) {
            throw Json.malformed(String.valueOf(e.getMessage()));
        }
    }

    /// Returns how many keys were left out because they only mark a folder.
    long folderEntries() {
        return folderEntries;
    }

    private void reserve(long bytes) {
        if (!budget.tryTake(bytes)) {
            throw new RefusedException(budget.refusalOfAnswer(reserved + bytes));
        }
        reserved += bytes;
    }

    @Override
    public void close() {
        budget.give(reserved);
        reserved = 0;
    }
}
