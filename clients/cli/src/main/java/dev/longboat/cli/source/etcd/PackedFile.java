package dev.longboat.cli.source.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.longboat.api.BackupException;
import dev.longboat.disk.DamagedFileException;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/// Walks through the members of a zip, gzip, tar or tar.gz file. Their names are never used, so
/// none can lead anywhere. Confined to one thread.
final class PackedFile {
    /// Twice the largest size that etcd suggests for its database.
    static final long BYTES_MAX = 16L << 30;

    static final int BUFFER_BYTES = 64 << 10;

    private static final int TAR_BLOCK_BYTES = 512;
    private static final int TAR_SIZE_OFFSET = 124;
    private static final int TAR_SIZE_BYTES = 12;
    private static final int TAR_MAGIC_OFFSET = 257;

    /// Takes the members in pieces, of which only the last of each is short.
    interface Visitor {
        /// Returns whether to go on.
        boolean visit(byte[] piece, boolean isFirst) throws IOException;
    }

    private final Path path;
    private final long bytesMax;
    private final Visitor visitor;
    private long bytes;
    private boolean isStopped;

    private PackedFile(Path path, long bytesMax, Visitor visitor) {
        this.path = path;
        this.bytesMax = bytesMax;
        this.visitor = visitor;
    }

    /// Returns whether the visitor has stopped the walk. A file that is not packed has no members.
    ///
    /// @throws BackupException if it unpacks to more than `bytesMax`
    /// @throws DamagedFileException if it is cut off, or a checksum is wrong
    static boolean walk(Path path, long bytesMax, Visitor visitor) throws IOException {
        PackedFile file = new PackedFile(path, bytesMax, visitor);
        try (InputStream in = new BufferedInputStream(Files.newInputStream(path))) {
            if (has(in, 0, "PK\3\4")) {
                file.zip();
            } else if (has(in, 0, "\37\213")) {
                file.gzip(in);
            } else if (isTar(in)) {
                file.tar(in);
            }
        } catch (ZipException | EOFException | NumberFormatException e) {
            throw new DamagedFileException(path.toString(), file.bytes, "it cannot be unpacked: " + e.getMessage());
        }
        return file.isStopped;
    }

    private static boolean isTar(InputStream in) throws IOException {
        return has(in, TAR_MAGIC_OFFSET, "ustar");
    }

    private static boolean has(InputStream in, int offset, String magic) throws IOException {
        in.mark(TAR_BLOCK_BYTES);
        String start = new String(in.readNBytes(TAR_BLOCK_BYTES), ISO_8859_1);
        in.reset();
        return start.startsWith(magic, offset);
    }

    private void zip() throws IOException {
        try (ZipFile zip = new ZipFile(path.toFile(), ISO_8859_1)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                    member(in, Long.MAX_VALUE);
                    if (!isStopped && in.getChecksum().getValue() != entry.getCrc()) {
                        throw new ZipException("a checksum is wrong");
                    }
                }
            }
        }
    }

    private void gzip(InputStream packed) throws IOException {
        try (InputStream in = new BufferedInputStream(new GZIPInputStream(packed, BUFFER_BYTES))) {
            tar(in);
            member(in, Long.MAX_VALUE); // The only member, or the zeros between a tar and the checksum.
        }
    }

    private void tar(InputStream in) throws IOException {
        while (!isStopped && isTar(in)) {
            ByteBuffer header = ByteBuffer.wrap(read(in, TAR_BLOCK_BYTES));
            long size = header.get(TAR_SIZE_OFFSET) < 0 // From 8 GiB on, it is binary.
                    ? header.getLong(TAR_SIZE_OFFSET + TAR_SIZE_BYTES - Long.BYTES)
                    : Long.parseLong(new String(header.array(), TAR_SIZE_OFFSET, TAR_SIZE_BYTES, ISO_8859_1).trim(), 8);
            if (member(in, size) != size && !isStopped) {
                throw new EOFException("it is cut off");
            }
            read(in, Math.floorMod(-size, TAR_BLOCK_BYTES));
        }
    }

    /// Shows the visitor up to so many bytes, and returns how many there were.
    private long member(InputStream in, long size) throws IOException {
        long done = 0;
        while (!isStopped && done < size) {
            byte[] piece = read(in, (int) Math.min(size - done, BUFFER_BYTES));
            if (piece.length == 0) {
                break;
            }
            isStopped = !visitor.visit(piece, done == 0);
            done += piece.length;
        }
        return done;
    }

    private byte[] read(InputStream in, int count) throws IOException {
        byte[] piece = in.readNBytes(count);
        bytes += piece.length;
        if (bytes > bytesMax) {
            throw new BackupException(
                    path + " unpacks to more than the limit of " + (bytesMax >> 30) + " GiB; unpack it yourself");
        }
        return piece;
    }
}
