package dev.longboat.backup.internal;

import dev.longboat.api.internal.ScrubFinding;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The files of a store at one revision, as a separate data directory would hold them. None of them
/// changes or is deleted before the image is closed. Confined to one thread at a time.
public interface Image extends AutoCloseable {
    /// The id of the store.
    UUID id();

    /// The revision of the newest change in the image.
    long revision();

    /// The files of the image, each once. The manifest, which says which files are live, comes
    /// last.
    List<ImageFile> files();

    /// Fills a buffer with the bytes of a file from `offset` on. The range must not go beyond the
    /// end of the file. Blocks that the disk can no longer read are filled with zeros, and recorded
    /// as damage.
    ///
    /// @return what is damaged because of such a block; empty when there was none
    /// @throws dev.longboat.api.CorruptionException when the file is missing
    Optional<ScrubFinding> read(ImageFile file, long offset, ByteBuffer target);

    /// Checks a part of a file against the file's own checksums. Damage is recorded among the
    /// findings of the scrub.
    ///
    /// @param from where the part begins: at 0, or where an earlier image ended
    /// @param to where it ends: at the end of the file, or where an earlier image ended
    /// @return what is damaged; empty when every byte is as it was written
    Optional<ScrubFinding> damageIn(ImageFile file, long from, long to);

    /// Whether damage of a file is known without reading it. Files that are generated for the image
    /// are never damaged.
    boolean isKnownAsDamaged(ImageFile file);

    /// Releases the store's files. Further calls do nothing.
    @Override
    void close();
}
