package dev.longboat.engine.internal.repair;

import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.RunsFile;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.engine.internal.base.ReadingDisk;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.check.FileCheck;
import dev.longboat.engine.internal.lsm.ValueCheck;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.JournalVerifier;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.BlockCache;
import dev.longboat.table.RowCursor;
import dev.longboat.table.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/// Decides by a store's own checksums whether a copy may replace one of its files. Immutable.
///
/// The manifest has the checksum of a table's footer, which vouches for the rest. It has none of a
/// segment, and a clone of the store gives the same names to other segments. So a segment must also
/// have this one's header with its random salt, or come from a backup that this directory has given
/// out, or match the checksums in all rows that point into it.
record CopyCheck(Disk disk, UUID store, ManifestState live, String file) {
    /// Returns the result of a test, or false if it meets damage.
    static boolean passes(UnreadableException.Reading<Boolean> test) throws IOException {
        try {
            return UnreadableException.unlessDamaged(test);
        } catch (UnreadableException _) {
            return false;
        }
    }

    /// Returns how long the file must be; empty if the store does not need it.
    OptionalLong bytes() throws IOException {
        Optional<ChainedSegment> segment = live.segment(file);
        if (segment.isPresent()) {
            return OptionalLong.of(
                    segment.get().isOpen()
                            ? FileCopy.sizeOf(disk, file)
                            : segment.get().end());
        }
        return live.tables().stream()
                .filter(table -> Table.nameOf(table.id()).equals(file))
                .mapToLong(ManifestState.TableEntry::fileBytes)
                .findAny();
    }

    private Disk with(String copy) {
        return ReadingDisk.withCopy(disk, file, copy);
    }

    /// Whether a copy, or the file itself, would pass the scrub.
    boolean isSound(String copy) throws IOException {
        Optional<ChainedSegment> open = live.segment(file).filter(ChainedSegment::isOpen);
        return passes(() -> {
            new FileCheck(with(copy), store).verify(file, live, Position.START);
            return open.isEmpty() || keepsEnd(copy, open.get());
        });
    }

    /// Nothing says where the last segment of a stopped store ends. If its last frame came from a
    /// backup, the damage may have taken later ones, and the copy would hide that.
    private boolean keepsEnd(String copy, ChainedSegment open) throws IOException {
        int end = new JournalVerifier(with(copy), store, (_, _, _, _) -> {})
                .survey(open, JournalFiles.FIRST_FRAME_OFFSET)
                .end();
        return copy.equals(file)
                || FileCopy.sizeOf(disk, file) == JournalFiles.FIRST_FRAME_OFFSET
                || hasSameBlock(copy, end - Disk.BLOCK_BYTES);
    }

    /// Whether a sound copy from a backup is one of this very file.
    boolean isSameFile(String copy, IndexHeader backup) throws IOException {
        Optional<ChainedSegment> segment = live.segment(file);
        return segment.isEmpty()
                || hasSameBlock(copy, 0)
                || passes(() -> backup.mark().run() != 0 && new RunsFile(disk).hasGiven(backup.mark()))
                || (segment.get().id() < live.applied().position().segment()
                        && passes(() -> matchesRows(copy, segment.get().id())));
    }

    private boolean hasSameBlock(String copy, long offset) throws IOException {
        return passes(() -> Arrays.equals(
                FileCopy.read(disk, file, offset, Disk.BLOCK_BYTES),
                FileCopy.read(disk, copy, offset, Disk.BLOCK_BYTES)));
    }

    private boolean matchesRows(String copy, int segment) throws IOException {
        AtomicBoolean matches = new AtomicBoolean(true);
        ValueCheck values = new ValueCheck(
                (pointer, target) -> read(
                        pointer.segment() == segment ? copy : JournalFiles.nameOf(pointer.segment()), pointer, target),
                pointer -> pointer.segment() == segment);
        for (ManifestState.TableEntry entry : live.tables()) {
            try (BlockCache cache = new BlockCache(0);
                    Table table = Table.open(disk, Table.nameOf(entry.id()), store, entry.id(), cache);
                    RowCursor rows = table.scan()) {
                if (matches.get() && table.summary().bytesPerSegment().containsKey(segment)) {
                    values.check(rows, (_, _, _) -> matches.set(false));
                }
            }
        }
        return matches.get();
    }

    private void read(String name, Pointer pointer, ByteBuffer target) throws IOException {
        try (DiskFile source = disk.openToReadCached(name)) {
            source.readFully(target, pointer.offset());
        }
        if (!pointer.matches(target.slice(0, pointer.length()))) {
            throw new DamagedFileException(name, pointer.offset(), "it has another value");
        }
    }
}
