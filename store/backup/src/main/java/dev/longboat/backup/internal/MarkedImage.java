package dev.longboat.backup.internal;

import dev.longboat.api.BackupException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.backup.HeldFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The image for a manual backup: a store's files, and one for the [BackupMark]. Confined to one
/// thread at a time. Lifetime: owns the store's image.
public final class MarkedImage implements Image {
    private static final byte[] CONTENT = "Longboat mark 1\n".getBytes(StandardCharsets.US_ASCII);

    private final Image image;
    private final ImageFile mark;

    /// An image that knows the history of its store.
    public interface Source extends Image {
        /// Whether the store has all changes of a backup.
        boolean descendsFrom(BackupMark backup);

        /// Records in the store's directory that this image becomes a backup, and returns its mark.
        BackupMark mark();
    }

    private MarkedImage(Source image) {
        this.image = image;
        this.mark = new ImageFile(image.mark().fileName(), CONTENT.length, ImageFile.Kind.MADE);
    }

    /// Returns the image that may replace a receiver's backup. That of another store is left for
    /// the receiver to refuse.
    ///
    /// @param image one that a store has made; it is handed over
    /// @throws BackupException when the store does not descend from that backup. The cause is a
    ///     [RevisionException]
    public static Image superseding(Image image, List<HeldFile> held) {
        try {
            Source source = (Source) image;
            held.stream()
                    .filter(HeldFile::listed)
                    .flatMap(file -> BackupMark.in(file).stream())
                    .filter(backup -> backup.store() == image.id().getLeastSignificantBits())
                    .distinct()
                    .forEach(backup -> checkDescent(source, backup));
            return new MarkedImage(source);
        } catch (RuntimeException e) {
            image.close();
            throw e;
        }
    }

    private static void checkDescent(Source image, BackupMark backup) {
        if (!image.descendsFrom(backup)) {
            String cause = "rolled back, restored or copied, and may lack changes of the backup of revision "
                    + backup.revision() + ": name another place";
            throw new BackupException(
                    "the store was " + cause, RevisionException.lost(backup.revision(), image.revision(), cause));
        }
    }

    @Override
    public UUID id() {
        return image.id();
    }

    @Override
    public long revision() {
        return image.revision();
    }

    @Override
    public List<ImageFile> files() {
        List<ImageFile> files = new ArrayList<>(image.files());
        files.add(files.size() - 1, mark);
        return List.copyOf(files);
    }

    @Override
    public Optional<ScrubFinding> read(ImageFile file, long offset, ByteBuffer target) {
        if (!file.equals(mark)) {
            return image.read(file, offset, target);
        }
        target.put(CONTENT, (int) offset, target.remaining());
        return Optional.empty();
    }

    @Override
    public Optional<ScrubFinding> damageIn(ImageFile file, long from, long to) {
        return file.equals(mark) ? Optional.empty() : image.damageIn(file, from, to);
    }

    @Override
    public boolean isKnownAsDamaged(ImageFile file) {
        return image.isKnownAsDamaged(file);
    }

    @Override
    public void close() {
        image.close();
    }
}
