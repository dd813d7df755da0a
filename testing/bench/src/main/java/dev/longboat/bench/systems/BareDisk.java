package dev.longboat.bench.systems;

import dev.longboat.api.Value;
import dev.longboat.bench.load.Dataset;
import dev.longboat.bench.load.Workload;
import dev.longboat.disk.AlignedBuffers;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import dev.longboat.rig.BlockingConnection;
import dev.longboat.rig.Change;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/// Measures the bare disk, as the limit for every durable store. A write stores the bytes of a
/// pair, padded to blocks, and syncs them. A read reads as many bytes. No keys are kept. Safe for
/// concurrent use.
final class BareDisk implements BlockingConnection {
    /// Where a write goes, and how it becomes durable.
    enum Way {
        /// Writes bypass the cache, over blocks that were written before. The journal writes in
        /// this way.
        DISK(WriteMode.DURABLE, true),
        /// Writes bypass the cache, at the end of a file.
        DISK_GROWING(WriteMode.DURABLE, false),
        /// Writes go to the cache over blocks that were written before, and are then synced.
        DISK_CACHED(WriteMode.BUFFERED, true),
        /// Writes go to the cache at the end of a file, and are then synced.
        DISK_CACHED_GROWING(WriteMode.BUFFERED, false);

        private final WriteMode mode;
        private final boolean isWritten;

        Way(WriteMode mode, boolean isWritten) {
            this.mode = mode;
            this.isWritten = isWritten;
        }

        String settings() {
            return (mode == WriteMode.DURABLE ? "O_DIRECT | O_DSYNC writes" : "writes through the cache and fdatasync")
                    + " of the padded pair " + (isWritten ? "over blocks written before" : "at the end of a file")
                    + "; keeps no keys";
        }

        /// Returns the name of the way, such as `disk-growing`.
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private static final int HEAD_BYTES = 128;
    private static final long FILE_BYTES = 256L << 20;
    private static final int FILL_BYTES = 8 << 20;
    private static final long GROWN_BYTES_MAX = 4L << 30;

    private final Arena arena = Arena.ofShared();
    private final Queue<ByteBuffer> buffers = new ConcurrentLinkedQueue<>();
    private final AtomicLong next = new AtomicLong();
    private final Way way;
    private final Optional<Value> answer;
    private final int slotBytes;
    private final long slots;
    private final DiskFile file;

    BareDisk(Path directory, Workload workload, Way way) throws IOException {
        this.way = way;
        this.answer = Optional.of(Value.wrap(Dataset.anyValue(workload.valueBytes())));
        this.slotBytes = (int) AlignedBuffers.roundUp(HEAD_BYTES + workload.keyBytes() + workload.valueBytes());
        this.slots = Math.max(4, (way.isWritten ? FILE_BYTES : GROWN_BYTES_MAX) / slotBytes);
        this.file = LinuxDisk.at(directory).create("bare", way.mode);
        ByteBuffer zeros = AlignedBuffers.allocate(arena, FILL_BYTES);
        for (long at = 0; at < (way.isWritten ? slots * slotBytes : 1); at += FILL_BYTES) {
            file.writeFully(zeros.clear(), at);
        }
        file.sync(SyncKind.FULL);
    }

    private interface Transfer {
        void run(ByteBuffer buffer) throws IOException;
    }

    /// Runs a transfer with a buffer that is reused, so that clients allocate none while they are
    /// measured.
    private void transfer(Transfer transfer) throws IOException {
        ByteBuffer free = buffers.poll();
        ByteBuffer buffer = free == null ? AlignedBuffers.allocate(arena, slotBytes) : free;
        transfer.run(buffer.clear());
        buffers.add(buffer);
    }

    @Override
    public Optional<Value> get(String key) throws IOException {
        long written = way.isWritten ? slots : Math.clamp(next.get(), 1, slots);
        transfer(buffer -> file.readFully(buffer, Math.floorMod(key.hashCode(), written) * slotBytes));
        return answer;
    }

    @Override
    public boolean apply(Change change) throws IOException {
        Value value = change.value().orElseThrow();
        transfer(buffer -> {
            buffer.put(value.bytes()).clear();
            file.writeFully(buffer, next.getAndIncrement() % slots * slotBytes);
            if (way.mode == WriteMode.BUFFERED) {
                file.sync(SyncKind.DATA);
            }
        });
        return true;
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        arena.close();
    }
}
