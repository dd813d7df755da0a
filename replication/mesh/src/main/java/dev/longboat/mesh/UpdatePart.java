package dev.longboat.mesh;

import dev.longboat.api.internal.Update;

/// An update on its way, or a part of one whose value is too long for a message. Immutable.
///
/// @param revision the sender's revision that has brought the update; updates of one revision are
///     merged together
/// @param bytes those of the value from `offset` on; none unless it is a put
/// @param length the length of the whole value
record UpdatePart(Update update, long revision, byte[] bytes, long offset, long length) {
    /// About how many bytes a part takes in a message besides its key and its value.
    private static final int OVERHEAD_BYTES = 150;

    boolean isWhole() {
        return bytes.length == length;
    }

    boolean isLastPart() {
        return offset + bytes.length == length;
    }

    int size() {
        return OVERHEAD_BYTES + update.key().size() + bytes.length;
    }
}
