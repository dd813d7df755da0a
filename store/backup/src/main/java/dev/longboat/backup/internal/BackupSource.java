package dev.longboat.backup.internal;

import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DataDirectory;
import dev.longboat.journal.JournalFiles;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The sending side of a backup: it sends the image of a store in parts, and leaves out what the
/// receiver has.
///
/// Each file is checked against its own checksums once it has been read. A damaged file is
/// reported, and the other files are sent all the same. If a finished backup of this store has the
/// damaged bytes from an earlier time, those stay, so that damaged bytes never replace good ones.
/// Otherwise the file is sent as it is. Unless the [BackupDirectory] finds better bytes of it, a
/// restored store refuses its damaged parts as this store does.
///
/// A store and its copies have the same id, may have backups in one directory by turns, and give
/// the same names to different files. Their node numbers tell which of them a backup is of.
///
/// Confined to one thread at a time. Lifetime: owns the image until closed.
public final class BackupSource implements AutoCloseable {
    /// The size of a chunk in bytes. The last chunk of a file may be shorter.
    public static final int CHUNK_BYTES = 256 << 10;

    private final Image image;

    /// What the receiver has of a finished backup, by the names of the files.
    private final Map<String, HeldFile> held = new HashMap<>();

    /// What an attempt that broke off has left there.
    private final Map<String, HeldFile> left = new HashMap<>();

    private final Iterator<ImageFile> files;
    private final CRC32C crc = new CRC32C();

    /// Whether the finished backup at the receiver is one of this store, and not of its original or
    /// of a copy: a checkpoint, or a store that was restored.
    private final boolean isFromHere;

    /// The file that is being sent; null between files.
    private @Nullable ImageFile file;

    /// The difference between the checksums of the receiver's file and of ours, each up to
    /// `offset`. It is 0 unless ours is damaged there, so that the receiver's bytes stay.
    private int difference;

    /// What is damaged in the file as the receiver will have it.
    private Optional<ScrubFinding> damage = Optional.empty();

    /// Where the check after the last chunk begins; empty if the file needs none.
    private OptionalLong checkFrom = OptionalLong.empty();

    private long offset;
    private long sentBytes;
    private boolean begun;
    private boolean ended;

    /// @param image the image to send, which is handed over
    /// @param held what the receiver has; a name may occur twice, once in a finished backup and
    ///     once as what an attempt has left
    public BackupSource(Image image, List<HeldFile> held) {
        this.image = image;
        this.files = image.files().iterator();
        held.forEach(each -> (each.listed() ? this.held : left).put(each.name(), each));
        this.isFromHere = image.files().stream()
                .filter(each -> each.name().equals(DataDirectory.IDENTITY))
                .anyMatch(each -> whole(image, each).equals(this.held.get(each.name())));
    }

    /// Describes a small file as a finished backup of this store has it.
    private static HeldFile whole(Image image, ImageFile file) {
        ByteBuffer bytes = ByteBuffer.allocate((int) file.bytes());
        image.read(file, 0, bytes);
        return new HeldFile(file.name(), file.bytes(), Crc32c.of(bytes.flip()));
    }

    /// Returns the next part; empty after the last one. May wait for the disk.
    ///
    /// @throws dev.longboat.api.CorruptionException when a file of the store is missing, so that
    ///     the backup has failed
    public Optional<BackupPart> next() {
        if (!begun) {
            begun = true;
            List<BackupPart.Listed> listed = image.files().stream()
                    .map(each -> new BackupPart.Listed(each.name(), each.bytes()))
                    .toList();
            return Optional.of(new BackupPart.Begin(image.id(), image.revision(), listed));
        }
        ImageFile sending = file;
        if (sending != null) {
            return Optional.of(offset < sending.bytes() ? chunk(sending) : end(sending));
        }
        if (files.hasNext()) {
            return Optional.of(begin(files.next()));
        }
        if (ended) {
            return Optional.empty();
        }
        ended = true;
        return Optional.of(new BackupPart.End(sentBytes));
    }

    /// Begins a file behind the bytes that the receiver keeps. It keeps those that are the same
    /// here, and those of a finished backup of this store that are damaged here.
    private BackupPart begin(ImageFile next) {
        file = next;
        offset = 0;
        difference = 0;
        damage = Optional.empty();
        HeldFile there = held.get(next.name());
        HeldFile part = left.get(next.name());
        if (part != null && (there == null || isWholeBeginning(part, next))) {
            there = part;
        }
        if (there == null || !isTold(there, next)) {
            there = new HeldFile(next.name(), 0, 0, false);
        }
        sumBeginning(next, there.bytes());
        int differs = (int) crc.getValue() ^ there.crc32c();
        if (differs == 0) {
            offset = there.bytes();
        }
        boolean needsCheck = offset < next.bytes() || !there.listed() || image.isKnownAsDamaged(next);
        checkFrom = needsCheck ? OptionalLong.of(0) : OptionalLong.empty();
        if (differs != 0) {
            if (isFromHere
                    && there.listed()
                    && image.damageIn(next, 0, next.bytes()).isPresent()
                    && image.damageIn(next, 0, there.bytes()).isPresent()) {
                offset = there.bytes();
                difference = differs;
                checkFrom = OptionalLong.of(offset);
            } else {
                crc.reset();
            }
        }
        return new BackupPart.FileBegin(next.name(), next.bytes(), offset);
    }

    /// Whether a file begins with what an attempt has left, and no byte of it is damaged.
    private boolean isWholeBeginning(HeldFile part, ImageFile next) {
        if (!isTold(part, next)) {
            return false;
        }
        sumBeginning(next, part.bytes());
        return (int) crc.getValue() == part.crc32c()
                && image.damageIn(next, 0, next.bytes()).isEmpty();
    }

    /// Whether the receiver's bytes can be the beginning of a file, or all of it, and their
    /// checksum tells what they are. If a block ends with its own checksum, as the header of a
    /// segment does, then its checksum is the same whatever the block holds. A segment that is made
    /// for the image never gets a frame, so any header will do for it.
    private static boolean isTold(HeldFile there, ImageFile next) {
        return there.bytes() <= next.bytes()
                && there.bytes() > (next.kind() == ImageFile.Kind.MADE ? 0 : JournalFiles.FIRST_FRAME_OFFSET);
    }

    /// Brings the checksum of a file's first bytes into `crc`.
    private void sumBeginning(ImageFile next, long bytes) {
        crc.reset();
        for (long at = 0; at < bytes; ) {
            ByteBuffer read = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, bytes - at));
            image.read(next, at, read);
            crc.update(read.flip());
            at += read.limit();
        }
    }

    private BackupPart chunk(ImageFile sending) {
        ByteBuffer data = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, sending.bytes() - offset));
        Optional<ScrubFinding> unreadable = image.read(sending, offset, data);
        damage = damage.or(() -> unreadable);
        data.flip();
        crc.update(data.duplicate());
        difference = Checksums.shifted(difference, data.remaining());
        BackupPart.Chunk chunk = new BackupPart.Chunk(offset, data, Crc32c.of(data));
        offset += data.remaining();
        sentBytes += data.remaining();
        return chunk;
    }

    private BackupPart end(ImageFile sent) {
        if (checkFrom.isPresent()) {
            damage = image.damageIn(sent, checkFrom.getAsLong(), sent.bytes()).or(() -> damage);
        }
        file = null;
        return new BackupPart.FileEnd((int) crc.getValue() ^ difference, damage);
    }

    @Override
    public void close() {
        image.close();
    }
}
