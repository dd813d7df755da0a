package dev.longboat.backup.internal;

import dev.longboat.api.internal.ScrubFinding;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// One part of a backup on its way from a store to a directory. Immutable. The parts come in this
/// order:
///
/// ```
/// Begin · (FileBegin · Chunk … · FileEnd) for each file of Begin, in its order · End
/// ```
public sealed interface BackupPart {
    /// Announces what will come. Immutable.
    ///
    /// @param store the id of the store
    /// @param revision the revision of the newest change in the backup
    /// @param files all files of the backup, whether or not any of their bytes will be sent
    record Begin(UUID store, long revision, List<Listed> files) implements BackupPart {
        public Begin {
            files = List.copyOf(files);
        }
    }

    /// A file that the backup will have. Immutable.
    ///
    /// @param name the name as in [ImageFile]
    /// @param bytes the size of the whole file
    record Listed(String name, long bytes) {}

    /// Begins the next file. Immutable.
    ///
    /// @param bytes the size of the whole file
    /// @param from how many of its first bytes are not sent, because the receiver has them
    record FileBegin(String name, long bytes, long from) implements BackupPart {}

    /// Brings the next bytes of the file. Immutable; the bytes are handed over.
    ///
    /// @param offset where the bytes begin in the file
    /// @param crc32c the checksum of these bytes
    record Chunk(long offset, ByteBuffer data, int crc32c) implements BackupPart {}

    /// Ends the file. Immutable.
    ///
    /// @param crc32c the checksum of the whole file, including the bytes that were not sent
    /// @param damage what is damaged in the file, and so in the backup; empty when nothing is known
    record FileEnd(int crc32c, Optional<ScrubFinding> damage) implements BackupPart {}

    /// Ends the backup. Immutable.
    ///
    /// @param sentBytes how many bytes all chunks had together
    record End(long sentBytes) implements BackupPart {}
}
