package dev.longboat.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.disk.Crc32c;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.testkit.DelegatingDisk;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/// Which reads go through the page cache, and how threads share the open files.
final class SegmentReadersTest {
    private static final byte[] VALUE = {1, 2, 3, 4};
    private static final UUID STORE = new UUID(1, 1);
    private static final int END = SegmentHeader.BYTES + VALUE.length;

    private final SimDisk device = new SimDisk();

    /// Writes a segment without a header, which values do not need.
    private Pointer write(int segment) {
        device.atRest()
                .put(
                        JournalFiles.nameOf(segment),
                        ByteBuffer.allocate(END).put(SegmentHeader.BYTES, VALUE).array());
        return new Pointer(
                segment, 1, SegmentHeader.BYTES, VALUE.length, Crc32c.of(ByteBuffer.wrap(VALUE), 0, VALUE.length));
    }

    @Test
    void pageCache_servesSealedSegments_andTheActiveOneFarBehindTheWriter() throws IOException {
        assertThat(usesPageCache(new Position(1, END))).isFalse();
        assertThat(usesPageCache(new Position(1, END + SegmentReaders.WRITER_DISTANCE_BYTES - 1)))
                .isFalse();
        assertThat(usesPageCache(new Position(1, END + SegmentReaders.WRITER_DISTANCE_BYTES)))
                .isTrue();
        assertThat(usesPageCache(new Position(2, SegmentHeader.BYTES))).isTrue();
    }

    private boolean usesPageCache(Position writer) throws IOException {
        List<Boolean> openings = new ArrayList<>();
        Disk disk = new DelegatingDisk(device) {
            @Override
            public DiskFile openToRead(String name) throws IOException {
                openings.add(false);
                return device.openToRead(name);
            }

            @Override
            public DiskFile openToReadCached(String name) throws IOException {
                openings.add(true);
                return device.openToRead(name);
            }
        };
        Pointer pointer = write(1);
        try (SegmentReaders readers = new SegmentReaders(disk, STORE, 2)) {
            assertThat(readers.readCached(pointer, writer)).isEqualTo(VALUE);
            assertThat(readers.readAll(List.of(pointer), writer)).containsExactly(VALUE);
        }
        assertThat(openings).hasSize(1);
        return openings.getFirst();
    }

    @Test
    void threads_thatEvictAndForgetEachOthersFiles_readOn_andLeaveNoneOpen() throws Exception {
        List<Pointer> pointers = List.of(write(1), write(2), write(3));
        try (SegmentReaders readers = new SegmentReaders(device, STORE, 2);
                ExecutorService threads = Executors.newFixedThreadPool(4)) {
            Callable<Boolean> reading = () -> {
                boolean isRight = true;
                for (int i = 0; i < 1000; i++) {
                    isRight &= Arrays.equals(readers.readCached(pointers.get(i / 2 % 3), new Position(9, END)), VALUE);
                    if (i % 7 == 0) {
                        readers.forget(1 + i % 3);
                    }
                }
                return isRight;
            };
            for (Future<Boolean> result : threads.invokeAll(Collections.nCopies(4, reading))) {
                assertThat(result.get()).isTrue();
            }
        }
        device.requireAllClosed();
    }
}
