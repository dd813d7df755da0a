package dev.longboat.client.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// Receives a backup: first [#begin], then for each file [#fileBegin], any number of [#chunk] calls
/// and [#fileEnd], and at last [#end]. All methods are called on the thread that called
/// `LongboatClient.backup`.
public interface BackupSink {
    /// A file of the backup. Immutable.
    ///
    /// @param name  the path of the file within the backup, such as `journal/00000017.seg`
    /// @param bytes the length of the file
    record File(String name, long bytes) {}

    /// The first bytes of a file, or all of them, that the caller already has from an earlier
    /// backup. If they are still the same in the store, the server does not send them again.
    /// Immutable.
    ///
    /// @param name   the path of the file within the backup, as in [File]
    /// @param bytes  the number of bytes that the caller has, from the start of the file
    /// @param crc32c the CRC-32C of these bytes
    /// @param listed whether they belong to a finished backup, and not to one that broke off
    record Held(String name, long bytes, int crc32c, boolean listed) {}

    /// Starts the backup and announces its files.
    ///
    /// @param storeId  the id of the store, 32 hexadecimal digits
    /// @param revision the revision of the newest change in the backup
    /// @param files    all files, in the order in which they will come
    void begin(String storeId, long revision, List<File> files) throws IOException;

    /// Starts the next file.
    ///
    /// @param bytes the length of the whole file
    /// @param from  the number of bytes at the start of the file that are not sent, because the
    ///     caller has them
    void fileBegin(String name, long bytes, long from) throws IOException;

    /// Receives the next bytes of the current file.
    ///
    /// @param offset the position of these bytes in the file
    /// @param crc32c the CRC-32C of these bytes
    void chunk(long offset, ByteBuffer data, int crc32c) throws IOException;

    /// Ends the current file. All its bytes have been received.
    ///
    /// @param crc32c the CRC-32C of the whole file, including the bytes that were not sent
    /// @param damage what is damaged in the file, and so in the backup; empty when nothing is known
    void fileEnd(int crc32c, Optional<ScrubReport.Finding> damage) throws IOException;

    /// Ends the backup. All files have been received.
    ///
    /// @param sentBytes the number of bytes that the server sent
    void end(long sentBytes) throws IOException;
}
