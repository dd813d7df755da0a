package dev.longboat.backup.internal;

import dev.longboat.api.internal.Sha256;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.Clock;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Makes the bytes of an [Archive] from the image of a store, piece by piece. Confined to one
/// thread at a time. Lifetime: owns the image until closed.
public final class ArchiveSource implements AutoCloseable {
    private final Image image;
    private final BackupSource parts;
    private final Clock clock;
    private final MessageDigest hash = Sha256.begin();
    private final List<HeldFile> files = new ArrayList<>();
    private final List<String> damaged = new ArrayList<>();
    private long bytesLeft;
    private boolean ended;

    /// @param image is handed over
    public ArchiveSource(Image image, Clock clock) {
        this.image = image;
        this.parts = new BackupSource(image, List.of());
        this.clock = clock;
        this.bytesLeft = image.files().stream().mapToLong(ImageFile::bytes).sum();
    }

    /// Returns the next bytes; empty after the last. The hash is a piece of its own. May wait for
    /// the disk.
    public Optional<ByteBuffer> next() {
        for (Optional<BackupPart> part = parts.next(); part.isPresent(); part = parts.next()) {
            ByteBuffer bytes = bytesOf(part.get());
            if (bytes.hasRemaining()) {
                hash.update(bytes.duplicate());
                return Optional.of(bytes);
            }
        }
        if (ended) {
            return Optional.empty();
        }
        ended = true;
        return Optional.of(ByteBuffer.wrap(hash.digest()));
    }

    private ByteBuffer bytesOf(BackupPart part) {
        return switch (part) {
            case BackupPart.Begin _ -> ByteBuffer.wrap(Archive.title());
            case BackupPart.FileBegin _ -> ByteBuffer.allocate(0);
            case BackupPart.Chunk chunk -> {
                bytesLeft -= chunk.data().remaining();
                yield chunk.data();
            }
            case BackupPart.FileEnd end -> {
                ImageFile file = image.files().get(files.size());
                files.add(new HeldFile(file.name(), file.bytes(), end.crc32c()));
                end.damage().ifPresent(_ -> damaged.add(file.name()));
                yield ByteBuffer.allocate(0);
            }
            case BackupPart.End _ ->
                Archive.tail(new BackupCatalogue(image.id(), image.revision(), clock.wallMillis(), files, damaged));
        };
    }

    /// How many bytes of the store's files are still to come.
    public long bytesLeft() {
        return bytesLeft;
    }

    @Override
    public void close() {
        parts.close();
    }
}
