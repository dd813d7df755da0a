package dev.longboat.disk.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Linux or macOS. Any other system with POSIX files is refused a store.
///
/// On macOS, `fsync` and `O_DSYNC` leave the bytes in the drive's cache. Of Java's calls, only
/// `force` of a channel ends in `F_FULLFSYNC` there; `FileDescriptor.sync` is a plain `fsync`.
/// Immutable.
record Unix(String name) implements Platform {
    private static final String LINUX = "Linux";
    private static final String MACOS = "Mac OS X";
    private static final String NO_SPACE = "No space left on device";

    @Override
    public void requireSupported() throws IOException {
        if (!name.equals(LINUX) && !name.equals(MACOS)) {
            throw new IOException("Longboat cannot make writes durable on " + name + ", so it keeps no data there:"
                    + " run the store on Linux, macOS or Windows, and connect with the Java client, which runs"
                    + " everywhere");
        }
    }

    @Override
    public boolean fsyncIsDurable() {
        return name.equals(LINUX);
    }

    @Override
    public void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public FileNumbers numbersOf(Path path, LinkOption... options) throws IOException {
        Map<String, Object> read = Files.readAttributes(path, "unix:dev,ino,nlink", options);
        return new FileNumbers(number(read, "dev"), number(read, "ino"), (int) number(read, "nlink"));
    }

    private static long number(Map<String, Object> attributes, String name) {
        return ((Number) Objects.requireNonNull(attributes.get(name))).longValue();
    }

    /// A full disk is recognized in every language, because a device that is always full tells the
    /// words. An exhausted quota is only recognized in English, which the launcher chooses. macOS
    /// spells it "Disc".
    @Override
    public List<String> fullDiskReasons() {
        return List.of(NO_SPACE, "Disk quota exceeded", "Disc quota exceeded", toldBy(Path.of("/dev/full")));
    }

    /// Returns the reason for which a write to `device` fails, or else the English words.
    static String toldBy(Path device) {
        try (FileChannel full = FileChannel.open(device, StandardOpenOption.WRITE)) {
            return reasonOfWrite(full);
        } catch (IOException _) {
            return NO_SPACE; // The device does not exist here, or may not be opened.
        }
    }

    private static String reasonOfWrite(FileChannel full) {
        try {
            full.write(ByteBuffer.allocate(1));
            return NO_SPACE;
        } catch (IOException e) {
            return Objects.requireNonNullElse(e.getMessage(), NO_SPACE);
        }
    }

    @Override
    public Optional<String> riskOf(String fileSystem) {
        return fileSystem.equals("tmpfs") || fileSystem.equals("ramfs")
                ? Optional.of(
                        "is in memory (" + fileSystem + "), so a reboot loses all data: choose a directory on a disk")
                : Optional.empty();
    }

    @Override
    public void copyAccessRights(Path from, Path to) throws IOException {
        PosixFileAttributes former = Files.readAttributes(from, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        view.setOwner(former.owner());
        view.setGroup(former.group());
        view.setPermissions(former.permissions());
    }
}
