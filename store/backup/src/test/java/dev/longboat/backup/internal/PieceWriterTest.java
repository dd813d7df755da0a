package dev.longboat.backup.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.backup.HeldFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/// The pieces of a file add up to its bytes and its checksum, however it has grown.
final class PieceWriterTest {
    private final byte[] content = new byte[Piece.BYTES_MAX + 100];
    private final Map<Piece, byte[]> stored = new HashMap<>();
    private HeldFile file = new HeldFile("journal/1", 0, 0);
    private List<Piece> pieces = List.of();

    PieceWriterTest() {
        new Random(1).nextBytes(content);
    }

    private Piece store(byte[] bytes) {
        Piece piece = Piece.of(1, bytes);
        stored.put(piece, bytes);
        return piece;
    }

    private byte[] original(Piece piece, long offset) {
        return Arrays.copyOfRange(content, (int) offset, (int) offset + piece.bytes());
    }

    private void grow(int times, int bytes, PieceWriter.KeptBytes kept) throws IOException {
        for (int i = 0; i < times; i++) {
            PieceWriter writer = new PieceWriter(this::store, file, pieces, file.bytes() + bytes);
            writer.joinShortPieces(kept);
            while (writer.bytesLeft() > 0) {
                writer.append(
                        Math.min(writer.bytesLeft(), 3_000_001),
                        (at, target) -> target.put(content, (int) at, target.remaining()));
            }
            file = writer.file();
            pieces = writer.pieces();
        }
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        pieces.forEach(piece -> joined.writeBytes(stored.get(piece)));
        assertThat(joined.toByteArray()).isEqualTo(Arrays.copyOf(content, times * bytes));
        CRC32C sum = new CRC32C();
        sum.update(content, 0, times * bytes);
        assertThat(file.crc32c()).isEqualTo((int) sum.getValue());
    }

    @Test
    void longFile_isCutIntoFullPieces() throws IOException {
        grow(1, content.length, this::original);

        assertThat(pieces).extracting(Piece::bytes).containsExactly(Piece.BYTES_MAX, 100);
    }

    @Test
    void fileThatGrowsOften_hasFewPieces_andIsSentThreeTimesAtMost() throws IOException {
        grow(300, 4096, this::original);

        assertThat(pieces).hasSizeLessThan(32);
        assertThat(stored.keySet().stream().mapToLong(Piece::bytes).sum()).isLessThan(3 * file.bytes());
    }

    @Test
    void bytesThatWereDamagedSince_replaceNoGoodPiece() throws IOException {
        grow(20, 4096, (piece, _) -> new byte[piece.bytes()]);

        assertThat(pieces).hasSize(20);
    }
}
