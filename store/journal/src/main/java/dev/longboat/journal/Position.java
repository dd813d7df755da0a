package dev.longboat.journal;

import dev.longboat.disk.DamagedFileException;

/// A place in the journal: an offset in a segment. Positions are ordered as the bytes were written.
/// Immutable.
///
/// @param segment the segment's id; 0 only in [#START]
/// @param offset bytes from the beginning of the segment's file
public record Position(int segment, int offset) implements Comparable<Position> {
    /// The position before the first byte of the first segment.
    public static final Position START = new Position(0, 0);

    public Position {
        if (segment < 0 || offset < 0) {
            throw new IllegalArgumentException("negative position " + segment + ":" + offset);
        }
    }

    /// Returns the position that is `bytes` further on in the same segment.
    public Position plus(int bytes) {
        return new Position(segment, offset + bytes);
    }

    /// Returns the exception that reports damage from here on.
    public DamagedFileException damaged(String problem) {
        return new DamagedFileException(JournalFiles.nameOf(segment), offset, problem);
    }

    /// Returns the position as one number, with the segment in the upper half. The numbers have the
    /// same order as the positions.
    public long packed() {
        return (long) segment << Integer.SIZE | Integer.toUnsignedLong(offset);
    }

    /// Returns the position for which [#packed] returned `packed`.
    public static Position unpacked(long packed) {
        return new Position((int) (packed >>> Integer.SIZE), (int) packed);
    }

    @Override
    public int compareTo(Position other) {
        return Long.compare(packed(), other.packed());
    }

    @Override
    public String toString() {
        return segment + ":" + offset;
    }
}
