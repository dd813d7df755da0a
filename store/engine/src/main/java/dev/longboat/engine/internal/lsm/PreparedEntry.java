package dev.longboat.engine.internal.lsm;

import dev.longboat.api.StoreSettings;
import dev.longboat.engine.internal.base.SideJob;
import dev.longboat.rows.Author;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.TrimState;
import dev.longboat.table.TableSearch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The part of applying an entry that another thread does while the entry is synced. It decodes the
/// entry, caches its values, and writes its rows into the memtable's arrays. Nothing leads to them
/// there, so nothing is visible before it is durable (E1). If the entry is not applied by the
/// close, all this is taken back.
///
/// Confined to the store-journal thread, which must not change the memtable meanwhile.
final class PreparedEntry implements AutoCloseable {

    private final PlacedEntry entry;
    private final Memtable memtable;
    private final ValuePlaces places;

    /// What is left to do, in the order of the entry.
    private final List<Consumer<Sink>> steps = new ArrayList<>();

    /// Those of the keys of the rows that were written.
    private long[] hashes = {};

    private int rows;
    private long firstRow;
    private boolean isDecoded;
    private boolean isApplied;

    /// Null unless the work has been offered, and has not been waited for.
    private @Nullable SideJob job;

    /// Receives the content of an entry whose rows may have been written.
    interface Sink extends EntryCodec.Sink {
        /// Receives an effect with the hash of its key, and the address of its row in the memtable.
        void effect(Effect effect, long hash, long row);
    }

    PreparedEntry(PlacedEntry entry, Memtable memtable, ValuePlaces places) {
        this.entry = entry;
        this.memtable = memtable;
        this.places = places;
    }

    /// Offers the work to other threads. What none of them begins is left to [#applyTo].
    void offer(Executor helpers) {
        job = SideJob.offer(helpers, this::decode, () -> {});
    }

    private void decode() {
        EntryCodec.decode(entry.payload(), places, new Recorder());
        isDecoded = true;
    }

    /// Passes the content of the entry to a sink, which adds its rows to the memtable.
    void applyTo(Sink sink) {
        join();
        isApplied = true;
        if (isDecoded) {
            memtable.warm(hashes, 0, rows);
            for (Consumer<Sink> step : steps) {
                step.accept(sink);
            }
            steps.clear();
        } else {
            EntryCodec.decode(entry.payload(), places, sink);
        }
        places.referFrom(memtable);
    }

    private void join() {
        try (SideJob _ = job) {
            job = null;
        } catch (IOException e) {
            throw new UncheckedIOException(e); // Decoding reads no file.
        }
    }

    @Override
    public void close() {
        join();
        if (!isApplied) {
            places.forget();
            if (rows > 0) {
                memtable.rewindTo(firstRow);
            }
        }
    }

    /// Writes the rows, and notes the rest as steps. Confined to the helping thread.
    private final class Recorder implements EntryCodec.Sink {
        @Override
        public void effect(Effect effect) {
            long hash = TableSearch.hash(effect.storedKey());
            long row = memtable.write(effect.storedKey(), effect.change());
            firstRow = rows == 0 ? row : firstRow;
            if (rows == hashes.length) {
                hashes = Arrays.copyOf(hashes, 2 * rows + 16);
            }
            hashes[rows++] = hash;
            steps.add(sink -> sink.effect(effect, hash, row));
        }

        @Override
        public void named(Author author, long revision) {
            steps.add(sink -> sink.named(author, revision));
        }

        @Override
        public void trimmed(long revision) {
            steps.add(sink -> sink.trimmed(revision));
        }

        @Override
        public void configured(StoreSettings settings) {
            steps.add(sink -> sink.configured(settings));
        }

        @Override
        public void trimStateChanged(TrimState state) {
            steps.add(sink -> sink.trimStateChanged(state));
        }
    }
}
