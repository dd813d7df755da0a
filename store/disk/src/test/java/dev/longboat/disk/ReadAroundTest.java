package dev.longboat.disk;

import static dev.longboat.disk.ReadAround.CHUNK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which chunks of a file are read around its short reads.
final class ReadAroundTest {
    private final List<Long> read = new ArrayList<>();

    @Test
    void fileInDemand_hasEachChunkReadOnce() {
        ReadAround around = inDemand((target, position) -> {
            assertThat(target.remaining()).isEqualTo(CHUNK_BYTES);
            read.add(position);
        });
        assertThat(read).isEmpty();

        around.before(65L * CHUNK_BYTES + 7, 100);
        around.before(65L * CHUNK_BYTES + 9000, 100);
        around.before(CHUNK_BYTES, 4096);

        assertThat(read).containsExactly(65L * CHUNK_BYTES, (long) CHUNK_BYTES);
    }

    @Test
    void longReads_andThoseFarIntoAHugeFile_readNothingAround() {
        ReadAround around = inDemand((_, position) -> read.add(position));

        around.before(0, CHUNK_BYTES);
        around.before(1L << 50, 100);

        assertThat(read).isEmpty();
    }

    @Test
    void badChunks_failNobody_andKeepNoBuffer() {
        ReadAround around = inDemand((_, position) -> {
            read.add(position);
            throw new IOException("bad sector");
        });

        for (long chunk = 0; chunk <= ScratchBuffers.BUFFERS_MAX; chunk++) {
            around.before(chunk * CHUNK_BYTES, 100);
        }

        assertThat(read).hasSize(ScratchBuffers.BUFFERS_MAX + 1);
    }

    private static ReadAround inDemand(ReadAround.Source file) {
        ReadAround around = new ReadAround(file, new ScratchBuffers());
        for (int i = 0; i < ReadAround.DEMAND_READS; i++) {
            around.before(0, 100);
        }
        return around;
    }
}
