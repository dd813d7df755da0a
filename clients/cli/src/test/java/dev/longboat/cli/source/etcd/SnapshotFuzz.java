package dev.longboat.cli.source.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.BackupException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/// Changes a database of etcd, which must then be read or be refused with a reason. Each three
/// bytes of the input are an offset and its new byte. `make fuzz TARGET=cli` starts here.
/// Immutable.
public final class SnapshotFuzz {
    private static final byte[] DATABASE = sample().database();

    private SnapshotFuzz() {}

    /// Has branches, a value of several pages, inline buckets, a delete, a lease and a compaction.
    static MadeSnapshot sample() {
        return new MadeSnapshot()
                .grant(7, 60)
                .put("b", "1")
                .put("a", "x".repeat(600))
                .bump(100)
                .put("lock", "", 7)
                .delete("b")
                .put("b", "2")
                .put("b", "3");
    }

    /// Jazzer calls the public method of this name.
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        var _ = accepts(input);
    }

    static boolean accepts(byte[] input) throws IOException {
        byte[] database = DATABASE.clone();
        for (ByteBuffer edits = ByteBuffer.wrap(input); edits.remaining() >= 3; ) {
            database[edits.getChar() % database.length] = edits.get();
        }
        Path file = Files.write(
                Files.createTempFile("snapshot-", ".db"), MadeSnapshot.sealed(database), StandardOpenOption.WRITE);
        try (EtcdSnapshot snapshot = EtcdSnapshot.open(file, file.resolve("..").normalize(), _ -> {})) {
            for (KeyValue pair : snapshot.range(RangeQuery.prefix("")).toList()) {
                assertThat(snapshot.get(pair.key(), View.NEWEST)).contains(pair);
                assertThat(snapshot.history(HistoryQuery.of(pair.key())).events())
                        .startsWith(new KeyEvent.Put(pair));
            }
            assertThat(snapshot.leases().values()).allMatch(Duration::isPositive);
            return true;
        } catch (CorruptionException | BackupException _) {
            return false;
        } finally {
            Files.delete(file);
        }
    }
}
