package dev.longboat.backup.internal;

import dev.longboat.api.internal.Sha256;
import dev.longboat.disk.DamagedFileException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/// A part of a file, which is one object of a repository or lies inline in an index. Immutable.
///
/// @param name the number of the backup that sent it, a dash, and the SHA-256 of its bytes. That of
///     an inline piece is `=` and its bytes in base64
public record Piece(String name, int bytes) {
    public static final String FOLDER = "pieces";
    public static final Pattern NAME = Pattern.compile("[0-9]{10}-[0-9a-f]{64}");

    /// A piece fits into memory and into one request. So there are no multipart uploads, whose
    /// leftovers no listing of a bucket shows.
    public static final int BYTES_MAX = 8 << 20;

    /// Returns the piece with these bytes that a backup sends.
    public static Piece of(long backup, byte[] bytes) {
        return new Piece(BackupIndex.digits(backup) + "-" + Sha256.hexOf(bytes), bytes.length);
    }

    static Piece inline(byte[] bytes) {
        return new Piece("=" + Base64.getEncoder().encodeToString(bytes), bytes.length);
    }

    /// Returns the number of the backup that sent the piece of this name.
    static long backupOf(String name) {
        return Long.parseLong(name, 0, name.indexOf('-'), 10);
    }

    boolean isInline() {
        return name.startsWith("=");
    }

    /// The name of its object.
    public String place() {
        return FOLDER + "/" + name;
    }

    /// Whether a listing of the folder has it, with the right size.
    public boolean isIn(Map<String, Long> listing) {
        return listing.getOrDefault(name, -1L) == bytes;
    }

    /// Whether these are its bytes.
    public boolean matches(byte[] content) {
        return content.length == bytes && name.endsWith(Sha256.hexOf(content));
    }

    /// Returns its bytes.
    ///
    /// @throws DamagedFileException when it is missing or has other bytes
    public byte[] read(ObjectStore objects) throws IOException {
        if (isInline()) {
            return Base64.getDecoder().decode(name.substring(1));
        }
        try {
            byte[] found = objects.read(place());
            if (!matches(found)) {
                throw new DamagedFileException(place(), 0, "it does not have the hash in its name");
            }
            return found;
        } catch (NoSuchFileException e) {
            throw new DamagedFileException(Objects.requireNonNullElse(e.getFile(), place()), 0, "it is missing");
        }
    }

    /// Stores it. An object of its name with other bytes is damaged, and is replaced.
    public void write(ObjectStore objects, byte[] content) throws IOException {
        if (!objects.create(place(), content)) {
            objects.delete(place());
            if (!objects.create(place(), content)) {
                throw new DamagedFileException(place(), 0, "it has other bytes, and cannot be replaced");
            }
        }
    }
}
