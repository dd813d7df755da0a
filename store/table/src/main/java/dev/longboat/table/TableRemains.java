package dev.longboat.table;

import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/// What can be read of a table that may be damaged or cut anywhere. Every row that it gives has
/// passed a checksum (T3). It keeps nothing of the index, so many of these take little memory.
/// Immutable.
public final class TableRemains {
    /// Rows that are missing. All four bounds are included.
    public record Gap(byte[] firstKey, byte[] lastKey, long revisionMin, long revisionMax) {}

    private final Disk disk;
    private final TableIdentity identity;
    private final Contents listed;
    private final List<Gap> gaps;
    private final List<DamagedFileException> faults;
    private final byte[] firstKey;
    private final byte[] lastKey;
    private final long revisionMax;
    private final OptionalInt footerCrc32c;
    private final int blocksHash;

    private TableRemains(Disk disk, TableIdentity identity, Contents listed) throws IOException {
        this.disk = disk;
        this.identity = identity;
        this.listed = listed;
        try (DiskFile file = disk.openToRead(identity.file())) {
            TableSurvey survey = new TableSurvey(file, identity);
            survey.run(listed);
            gaps = List.copyOf(survey.gaps);
            faults = List.copyOf(survey.faults);
            firstKey = survey.firstKey;
            lastKey = survey.lastKey;
            revisionMax = survey.revisionMax;
            footerCrc32c = survey.footerCrc32c;
            blocksHash = survey.blocks.hashCode();
        }
    }

    /// Reads a table whose number of rows and range of revisions the manifest tells.
    public static TableRemains read(Disk disk, UUID store, long id, long rows, long revisionMin, long revisionMax)
            throws IOException {
        return new TableRemains(
                disk, new TableIdentity(Table.nameOf(id), store, id), new Contents(rows, revisionMin, revisionMax, 0));
    }

    /// Reads a table of which nothing else is known.
    public static TableRemains read(Disk disk, UUID store, long id) throws IOException {
        return read(disk, store, id, -1, 1, Long.MAX_VALUE);
    }

    /// Returns the store that the header of a table names; empty if that is damaged.
    public static Optional<UUID> storeOf(Disk disk, long id) throws IOException {
        byte[] header = new byte[HeaderLayout.BYTES];
        try (DiskFile file = disk.openToRead(Table.nameOf(id))) {
            file.readFully(ByteBuffer.wrap(header, 0, (int) Math.min(header.length, file.size())), 0);
        }
        return Layouts.intAt(header, HeaderLayout.CRC_OFFSET) == Crc32c.of(header, HeaderLayout.CRC_OFFSET)
                ? Optional.of(Layouts.uuidAt(header, HeaderLayout.STORE_OFFSET))
                : Optional.empty();
    }

    /// Whether the footer is whole, and that of another table than the one with this checksum.
    public boolean differsFrom(int listedCrc32c) {
        return footerCrc32c.orElse(listedCrc32c) != listedCrc32c;
    }

    public List<Gap> gaps() {
        return gaps;
    }

    public List<DamagedFileException> faults() {
        return faults;
    }

    /// Returns a key that no row of the table is before. The array must not be changed.
    public byte[] firstKey() {
        return firstKey;
    }

    /// Returns a key that no row of the table is after. The array must not be changed.
    public byte[] lastKey() {
        return lastKey;
    }

    /// The highest revision that the table is known to have had.
    public long revisionMax() {
        return revisionMax;
    }

    /// Opens the rows.
    ///
    /// @throws DamagedFileException when the file has other gaps now
    public Rows openRows() throws IOException {
        DiskFile file = disk.openToRead(identity.file());
        try {
            TableSurvey survey = new TableSurvey(file, identity);
            survey.run(listed);
            if (survey.blocks.hashCode() != blocksHash) {
                throw changed(identity, 0);
            }
            return new Rows(file, survey);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    static DamagedFileException changed(TableIdentity identity, long offset) {
        return new DamagedFileException(
                identity.file(), offset, "two reads gave different bytes; copy the directory to a healthy disk first");
    }

    /// Steps through the rows in their order. Confined to one thread. Lifetime: owns the file.
    public static final class Rows implements Closeable {
        private final DiskFile file;
        private final TableSurvey survey;
        private final Iterator<Span> blocks;
        private final BlockCursor block = new BlockCursor();

        private Rows(DiskFile file, TableSurvey survey) {
            this.file = file;
            this.survey = survey;
            this.blocks = survey.blocks.iterator();
        }

        /// Moves to the first or the next row, and returns whether there is one.
        public boolean next() throws IOException {
            if (block.valid()) {
                block.next();
            }
            if (!block.valid() && blocks.hasNext()) {
                survey.reopen(blocks.next(), block);
            }
            return block.valid();
        }

        /// The key of the row, in an array that is never changed.
        public byte[] key() {
            return block.key();
        }

        /// The rest of the row. Its payload is valid until the next move.
        public TableRow row() {
            return new TableRow(block.revision(), block.ordinal(), block.stamp(), block.payload());
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
