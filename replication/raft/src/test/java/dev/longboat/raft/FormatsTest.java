package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.disk.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/// Tests the bytes that `docs/formats/node.md` describes.
final class FormatsTest {
    private static final NodeId ONE = NodeId.parse("0a1b2c3d4e5f6071");
    private static final NodeId OTHER = NodeId.parse("8192a3b4c5d6e7f9");
    private static final Cluster CLUSTER =
            new Cluster(UUID.fromString("01020304-0506-4708-8910-111213141516"), List.of(OTHER, ONE));
    private static final NodeFile FILE = new NodeFile(ONE, Optional.of(CLUSTER), 2, 3, Optional.of(OTHER));
    private static final MembershipEntry NOTE = new MembershipEntry(3, 17, new Members(List.of(ONE), List.of(OTHER)));
    private static final Envelope ENVELOPE = new Envelope(
            CLUSTER.id(),
            ONE,
            OTHER,
            new Message.AppendEntries(
                    3,
                    new Message.Echo(4, 5),
                    new EntryId(2, 16),
                    false,
                    16,
                    List.of(new Message.Entry(3, 0, ByteBuffer.wrap(new byte[] {7, 8}), Optional.of(List.of())))));

    @Test
    void examplesOfThePage_areWhatIsWritten_andAreReadAgain() throws IOException {
        String page = Files.readString(Path.of("../../docs/formats/node.md"));

        assertThat(page).contains(new String(FILE.encode(), StandardCharsets.UTF_8), NOTE.text());
        assertThat(page.replaceAll("\\s", "")).contains(HexFormat.of().formatHex(MessageCodec.encode(ENVELOPE)));
        assertThat(NodeFile.decode(FILE.encode())).isEqualTo(FILE);
        assertThat(MembershipEntry.parse(NOTE.text())).isEqualTo(NOTE);
        assertThat(MessageCodec.decode(MessageCodec.encode(ENVELOPE))).contains(ENVELOPE);
    }

    @Test
    void nodeFile_hasFormat2_onlyWhileTheNodeIsSetBack() throws IOException {
        NodeFile setBack = new NodeFile(
                ONE, Optional.of(CLUSTER), 2, 3, Optional.of(OTHER), Optional.of(new EntryId(3, 17)), false);

        assertThat(new String(setBack.encode(), StandardCharsets.UTF_8)).contains("format 2\n", "\nowes 3 17\n");
        assertThat(NodeFile.decode(setBack.encode())).isEqualTo(setBack);
    }

    @Test
    void nodeFile_changedOrCutAnywhere_isDamaged() {
        harmed(FILE.encode())
                .forEach(bytes ->
                        assertThatThrownBy(() -> NodeFile.decode(bytes)).isInstanceOf(DamagedFileException.class));
    }

    @Test
    void letter_changedOrCutAnywhere_isDropped() {
        harmed(MessageCodec.encode(ENVELOPE))
                .forEach(bytes -> assertThat(MessageCodec.decode(bytes)).isEmpty());
    }

    @Test
    void nonsenseWithARightChecksum_isDecodedOrDropped() {
        harmed(MessageCodec.encode(ENVELOPE))
                .filter(bytes -> bytes.length >= Integer.BYTES)
                .forEach(bytes -> {
                    int end = bytes.length - Integer.BYTES;
                    CRC32C crc = new CRC32C();
                    crc.update(bytes, 0, end);
                    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(end, (int) crc.getValue());
                    MessageCodec.decode(bytes)
                            .ifPresent(envelope ->
                                    assertThat(MessageCodec.encode(envelope)).hasSameSizeAs(bytes));
                });
    }

    private static Stream<byte[]> harmed(byte[] whole) {
        return IntStream.range(0, Byte.SIZE * whole.length).boxed().flatMap(bit -> {
            byte[] flipped = whole.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            return Stream.of(flipped, Arrays.copyOf(whole, bit / Byte.SIZE));
        });
    }
}
