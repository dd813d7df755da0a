package dev.longboat.upgrade;

import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.RowCodec;
import dev.longboat.table.Table;
import dev.longboat.table.Varint;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/// Reads a table of the older format from front to back, one block at a time.
///
/// The manifest vouches for the footer, the footer for the root, the root for the index of each
/// partition, and that index for its blocks. Filters are not needed. Immutable.
record OldTable(Disk disk, UUID store, ManifestState.TableEntry entry) implements SortedRows {
    private static final int FOOTER_BYTES = 4096;
    private static final int ROOT_OFFSET = 72;
    private static final int FACTS_OFFSET = 88;
    private static final int SPAN_BYTES = 16;

    /// A row of a block. In the root and in an index, its payload holds spans.
    private record Row(byte[] key, long revision, long ordinal, long stamp, ByteBuffer payload) {}

    String name() {
        return Table.nameOf(entry.id());
    }

    /// Returns how many bytes of the journal the rows refer to.
    long valueBytes() throws IOException {
        try (DiskFile file = OldBytes.open(disk, name())) {
            ByteBuffer facts = section(file, footer(file), FACTS_OFFSET);
            skipKey(facts);
            skipKey(facts);
            long bytes = 0;
            for (int segments = facts.getInt(); segments > 0; segments--) {
                int _ = facts.getInt();
                bytes += facts.getLong();
            }
            return bytes;
        }
    }

    private static void skipKey(ByteBuffer facts) {
        int length = facts.getInt();
        facts.position(facts.position() + length);
    }

    @Override
    public void forEach(Visitor visitor) throws IOException {
        try (DiskFile file = OldBytes.open(disk, name())) {
            for (Row partition : rows(section(file, footer(file), ROOT_OFFSET))) {
                for (Row block : rows(section(file, partition.payload(), SPAN_BYTES))) {
                    for (Row row : rows(section(file, block.payload(), 0))) {
                        visitor.row(
                                row.key(), RowCodec.decode(row.revision(), row.ordinal(), row.stamp(), row.payload()));
                    }
                }
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new DamagedFileException(name(), 0, "a row makes no sense: " + e);
        }
    }

    private ByteBuffer footer(DiskFile file) throws IOException {
        long offset = entry.fileBytes() - FOOTER_BYTES;
        ByteBuffer footer = OldBytes.read(file, offset, FOOTER_BYTES);
        if (!OldBytes.endsInChecksum(footer) || footer.getInt(FOOTER_BYTES - Integer.BYTES) != entry.footerCrc32c()) {
            throw new DamagedFileException(name(), offset, "the footer is not the one that the manifest lists");
        }
        return footer;
    }

    /// Reads the section to which the span at a byte of `spans` points.
    private ByteBuffer section(DiskFile file, ByteBuffer spans, int at) throws IOException {
        long offset = spans.getLong(at);
        ByteBuffer section = OldBytes.read(file, offset, spans.getInt(at + Long.BYTES));
        ByteBuffer place = ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        place.putLong(entry.id()).putLong(offset).flip();
        if (Crc32c.of(OldBytes.of(store), place, section) != spans.getInt(at + Long.BYTES + Integer.BYTES)) {
            throw new DamagedFileException(name(), offset, section.limit() + " bytes do not match their checksum");
        }
        return section;
    }

    private static List<Row> rows(ByteBuffer block) {
        int restarts = block.getInt(block.limit() - Integer.BYTES);
        block.limit(block.limit() - (restarts + 1) * Integer.BYTES);
        List<Row> rows = new ArrayList<>();
        byte[] key = {};
        while (block.hasRemaining()) {
            int shared = (int) Varint.take(block);
            ByteBuffer unshared = OldBytes.counted(block);
            key = Arrays.copyOf(key, shared + unshared.remaining());
            unshared.get(key, shared, unshared.remaining());
            rows.add(new Row(key, Varint.take(block), Varint.take(block), Varint.take(block), OldBytes.counted(block)));
        }
        return rows;
    }
}
