package dev.longboat.engine.internal.lsm;

import dev.longboat.rows.Change;
import dev.longboat.rows.RowSource;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import dev.longboat.table.RowDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Counts every row that is looked at, so that a limit holds whatever code reads the rows. Confined
/// to the thread of its meter. Lifetime: borrows the set.
public record CountedRows(RowSource set, Meter meter) implements RowSource {
    /// Is told what is read, and may throw to end the reading.
    @FunctionalInterface
    public interface Meter {
        /// Counts a row that had to be read, with a key of this many bytes.
        void meet(int keyBytes);

        /// Counts the lookup of a key.
        default void lookUp() {}
    }

    @Override
    public Optional<Change> find(byte[] storedKey, long revision) throws IOException {
        meter.lookUp();
        return set.find(storedKey, revision);
    }

    @Override
    public RowCursor cursor(Interest interest) throws IOException {
        return new Cursor(set.cursor(interest), meter);
    }

    private record Cursor(RowCursor rows, Meter meter) implements RowCursor {
        @Override
        public void seek(byte[] key, long revision) throws IOException {
            meter.lookUp();
            rows.seek(key, revision);
            meet();
        }

        @Override
        public void seekBefore(byte[] key, long revision) throws IOException {
            meter.lookUp();
            rows.seekBefore(key, revision);
            meet();
        }

        @Override
        public void seekAtMost(byte[] key, long revision, long ordinal, long stamp) throws IOException {
            meter.lookUp();
            rows.seekAtMost(key, revision, ordinal, stamp);
            meet();
        }

        @Override
        public void seekFirst() throws IOException {
            meter.lookUp();
            rows.seekFirst();
            meet();
        }

        @Override
        public void seekLast() throws IOException {
            meter.lookUp();
            rows.seekLast();
            meet();
        }

        @Override
        public void next() throws IOException {
            rows.next();
            meet();
        }

        @Override
        public void previous() throws IOException {
            rows.previous();
            meet();
        }

        private void meet() {
            if (rows.valid()) {
                meter.meet(rows.key().length);
            }
        }

        @Override
        public boolean valid() {
            return rows.valid();
        }

        @Override
        public byte[] key() {
            return rows.key();
        }

        @Override
        public long revision() {
            return rows.revision();
        }

        @Override
        public long ordinal() {
            return rows.ordinal();
        }

        @Override
        public long stamp() {
            return rows.stamp();
        }

        @Override
        public ByteBuffer payload() {
            return rows.payload();
        }

        @Override
        public <T> T decode(RowDecoder<T> decoder) {
            return rows.decode(decoder);
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
