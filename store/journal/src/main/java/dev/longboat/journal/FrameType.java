package dev.longboat.journal;

import java.util.Optional;

/// What a frame carries. The numbers are stored on disk and never change. Immutable.
public enum FrameType {
    /// The frame has no payload and is written only for the durable mark in its head.
    MARK(1),

    /// A change. The entries of a group are in order.
    ENTRY(2),

    /// A piece of a large value. A later entry makes it visible.
    EXTENT(3),

    /// A list of the places of a large value's pieces in this journal. The next entry makes it
    /// visible.
    MAP(4),

    /// A statement that the entries of its group with a higher index than its own do not count.
    TRUNCATION(5),

    /// A part of the effects of a large transaction. A later entry makes them count.
    CHUNK(6);

    private final int number;

    FrameType(int number) {
        this.number = number;
    }

    /// The number that stands for this type on disk.
    int number() {
        return number;
    }

    /// Returns the type with this number, or nothing when this build does not know the number.
    static Optional<FrameType> of(int number) {
        return switch (number) {
            case 1 -> Optional.of(MARK);
            case 2 -> Optional.of(ENTRY);
            case 3 -> Optional.of(EXTENT);
            case 4 -> Optional.of(MAP);
            case 5 -> Optional.of(TRUNCATION);
            case 6 -> Optional.of(CHUNK);
            default -> Optional.empty();
        };
    }
}
