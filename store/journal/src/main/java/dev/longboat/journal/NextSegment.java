package dev.longboat.journal;

import dev.longboat.disk.AlignedBuffers;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.Randomness;
import java.io.IOException;
import java.util.UUID;

/// Makes new segments ready for the chain: first the header, then any copied frames, and then the
/// name is made durable (J6). Confined to the thread that opens the journal, then to its writer's.
final class NextSegment {
    private final Disk disk;
    private final Randomness randomness;
    private final UUID store;

    private int nextId;

    /// @param nextId an id that is higher than that of every existing file
    NextSegment(Disk disk, Randomness randomness, UUID store, int nextId) {
        this.disk = disk;
        this.randomness = randomness;
        this.store = store;
        this.nextId = nextId;
    }

    /// Creates a segment without frames.
    ///
    /// @param segmentBytes the size at which it is full
    /// @throws DiskFullException when there is no room; nothing is left behind
    ActiveSegment create(int segmentBytes) throws IOException {
        return settled(begin(segmentBytes));
    }

    /// Creates a segment that begins with the entries of `tail`.
    ///
    /// @param order the last index of each group before the tail
    /// @param segmentBytes the size at which it is full, unless the tail needs more
    /// @throws DiskFullException when there is no room; nothing is left behind
    ActiveSegment createWith(Tail tail, IndexOrder order, int segmentBytes) throws IOException {
        if (tail.isEmpty()) {
            return create(segmentBytes);
        }
        long roomy = SegmentHeader.BYTES + AlignedBuffers.roundUp(tail.bytes()) + 2L * Disk.BLOCK_BYTES;
        ActiveSegment segment = begin((int) Math.max(segmentBytes, roomy));
        try {
            TailCopy.copy(disk, store, order, tail, segment);
        } catch (IOException e) {
            throw afterwards(segment, e);
        }
        return settled(segment);
    }

    private ActiveSegment begin(int segmentBytes) throws IOException {
        return ActiveSegment.create(disk, new SegmentHeader(store, nextId++, 1, segmentBytes, Salt.draw(randomness)));
    }

    private ActiveSegment settled(ActiveSegment segment) throws IOException {
        try {
            segment.settle(disk);
            return segment;
        } catch (IOException e) {
            throw afterwards(segment, e);
        }
    }

    /// Closes and deletes a segment that was not added to the chain.
    void abandon(ActiveSegment segment) throws IOException {
        segment.close();
        disk.delete(JournalFiles.nameOf(segment.id()));
    }

    private IOException afterwards(ActiveSegment segment, IOException cause) throws IOException {
        if (cause instanceof ExhaustedException) {
            abandon(segment);
        } else {
            segment.close();
        }
        return cause;
    }
}
