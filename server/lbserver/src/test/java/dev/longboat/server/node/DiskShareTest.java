package dev.longboat.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that on a small disk, room is given back in small pieces.
final class DiskShareTest {
    private static final long MIB = 1L << 20;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(longs = {64, 100, 200, 256, 500, 1000, 1024})
    void smallDisk_hasRoomInItsBallast_forAMemtableAndATable_andMostOfASegment(long mib) {
        StoreOptions options = DiskShare.options(mib * MIB).build();
        long ballast = DiskShare.ballastBytes(mib * MIB);
        assertThat(ballast).isBetween(mib * MIB / 16 - 4096, mib * MIB / 8);
        assertThat(options.tableBytesMax() + options.replayBytesMax()).isLessThanOrEqualTo(ballast / 2);
        assertThat(options.segmentBytes()).isLessThanOrEqualTo((int) (ballast * 5 / 4));
        assertThat(options.zeroAheadBytes()).isLessThanOrEqualTo((int) (ballast / 4));
    }

    @ParameterizedTest
    @ValueSource(longs = {288, 1024, 2048, 4096, 1 << 20})
    void ballast_holdsTwoFlushes_aSegment_andAMergeOfTwoTables(long mib) {
        StoreOptions options = DiskShare.options(mib * MIB).build();
        assertThat(options.segmentBytes() + 4 * options.tableBytesMax())
                .isLessThanOrEqualTo(DiskShare.ballastBytes(mib * MIB));
    }

    @Test
    void diskFromFourGibOn_hasTheUsualOptions_withSmallerFiles() {
        StoreOptions usual = StoreOptions.builder()
                .segmentBytes(64 << 20)
                .tableBytesMax(16 * MIB)
                .build();
        assertThat(DiskShare.options(4096 * MIB).build()).hasToString(usual.toString());
        assertThat(DiskShare.options(Long.MAX_VALUE).build()).hasToString(usual.toString());
        assertThat(DiskShare.ballastBytes(Long.MAX_VALUE)).isEqualTo(128 * MIB);
    }

    @Test
    void diskIsThatOfTheNearestDirectoryThere_orAQuotaThatIsLess() throws Exception {
        long total = Files.getFileStore(directory).getTotalSpace();
        assertThat(DiskShare.bytes(directory.resolve("not/yet"), 0)).isEqualTo(total);
        assertThat(DiskShare.bytes(directory, 4096)).isEqualTo(4096);
        assertThat(DiskShare.bytes(directory, Long.MAX_VALUE)).isEqualTo(total);
    }
}
