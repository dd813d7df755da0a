package dev.longboat.certs;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Writes the files that hold keys and certificates. Immutable; holds no state.
public final class TlsFile {
    private static final Set<PosixFilePermission> OWNER_ALONE = PosixFilePermissions.fromString("rw-------");

    private TlsFile() {}

    /// Makes or replaces a file atomically. It is durable when this returns.
    ///
    /// @param secret whether only its owner may read it
    public static void replace(Path file, String text, boolean secret) throws IOException {
        Path whole = file.toAbsolutePath();
        Path directory = whole.getParent();
        if (directory == null) {
            throw new CertificateFileException(file + " is not a file name");
        }
        Path made = Files.createTempFile( // With the mode 0600.
                directory, "." + whole.getFileName(), ".new", PosixFilePermissions.asFileAttribute(OWNER_ALONE));
        try {
            Files.write(made, text.getBytes(StandardCharsets.US_ASCII));
            if (!secret) {
                Files.setPosixFilePermissions(made, PosixFilePermissions.fromString("rw-r--r--"));
            }
            sync(made);
            Files.move(made, whole, StandardCopyOption.ATOMIC_MOVE);
            sync(directory);
        } finally {
            Files.deleteIfExists(made);
        }
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
