package dev.longboat.rig;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// A small file system in an image file behind a loop device, created anew for each store. It needs
/// root. Confined to the laboratory's thread; unmounted at the end of this process at the latest,
/// unless SIGKILL ends it.
public final class LoopDisk extends Volume {
    /// A kind of file system, with the command that creates one.
    public enum FileSystem {
        EXT4("mkfs.ext4 -q -F -E nodiscard"),
        XFS("mkfs.xfs -q -f -K");

        private final String maker;

        FileSystem(String maker) {
            this.maker = maker;
        }

        /// Returns the name of the file system, such as `ext4`.
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Something between the image and the loop device, such as a device that fails.
    public interface Layer {
        /// Shows the image itself to the loop device.
        Layer NONE = image -> image;

        /// Returns the file that the loop device uses in place of the image.
        Path over(Path image) throws IOException;

        /// Closes the image. Called when nothing is mounted.
        default void takeDown() throws IOException {}
    }

    /// What happens to the journal of a file system whose power is cut. The numbers are those of
    /// the kernel.
    public enum Log {
        /// The journal is written first, so names and sizes may be newer than the contents of
        /// files.
        WRITTEN("1"),
        /// The part of the journal that is in memory is lost. The disk only has what was synced, or
        /// was written before without a sync.
        LOST("2");

        private final String flag;

        Log(String flag) {
            this.flag = flag;
        }
    }

    /// A Perl script that cuts a mounted file system off from its device, with an ioctl that XFS,
    /// ext4 and others share, `_IOR('X', 125, u32)`. What the file system has not written by then
    /// is lost, and from then on every operation fails with EIO.
    private static final String CUT = """
            my ($disk, $log) = @ARGV;
            open(my $root, '<', $disk) or die "$disk: $!";
            ioctl($root, 0x8004587d, $log = pack('L', $log)) or die "the kernel does not cut off $disk: $!";
            """;

    /// A script that freezes a file system for some seconds. It outlives an interrupted laboratory,
    /// because a process that waits for a frozen file system cannot even be killed.
    private static final String STALL = """
            trap '' HUP INT TERM; PATH=$PATH:/usr/sbin:/sbin
            fsfreeze --freeze "$0" && sleep "$1"; fsfreeze --unfreeze "$0"
            """;

    private static final System.Logger LOG = System.getLogger(LoopDisk.class.getName());
    private static final int UNMOUNTS_MAX = 250;
    private static final long UNMOUNT_PAUSE_NANOS = 20_000_000;

    private final FileSystem kind;
    private final long bytes;
    private final Layer layer;
    private boolean kept;

    /// @param bytes the size of the file system; XFS needs at least 300 MiB
    public LoopDisk(FileSystem kind, long bytes, Layer layer) throws IOException {
        this.kind = kind;
        this.bytes = bytes;
        this.layer = layer;
        Files.createDirectories(mount());
        ExitCleanup.open(() -> this, _ -> this::letGo);
    }

    /// Returns why this machine cannot have such a file system; empty when it can.
    public static Optional<String> missing(FileSystem kind) {
        if (!"root".equals(System.getProperty("user.name"))) {
            return Optional.of("mounting needs root");
        }
        return Files.notExists(Path.of("/dev/loop-control"))
                ? Optional.of("there are no loop devices")
                : Tool.missing("mkfs." + kind, "losetup", "mount", "umount", "perl");
    }

    public FileSystem kind() {
        return kind;
    }

    @Override
    public Path data() {
        return mount().resolve("data");
    }

    private Path mount() {
        return directory().resolve("disk");
    }

    private Path image() {
        return directory().resolve("image");
    }

    @Override
    public void renew() throws IOException {
        unmount();
        Files.deleteIfExists(image());
        try (RandomAccessFile image = new RandomAccessFile(image().toFile(), "rw")) {
            image.setLength(bytes);
        }
        List<String> maker = new ArrayList<>(List.of(kind.maker.split(" ")));
        maker.add(image().toString());
        new Tool(maker).run();
        mountAgain();
        Files.createDirectories(data());
    }

    /// Simulates a power cut.
    public void cut(Log log) throws IOException {
        Tool.of("perl", "-e", CUT, mount().toString(), log.flag).run();
    }

    /// Lets every write to the file system wait for some time, and returns when that is over.
    public void stall(Duration time) throws IOException {
        Tool.of("sh", "-c", STALL, mount().toString(), Double.toString(time.toMillis() / 1e3))
                .run();
    }

    /// Mounts the file system again with the contents of its device. No process may have a file
    /// open on it.
    public void remount() throws IOException {
        unmount();
        mountAgain();
    }

    private void mountAgain() throws IOException {
        Path shown = layer.over(image());
        List<String> setup = new ArrayList<>(List.of("losetup", "--find", "--show", shown.toString()));
        if (!layer.equals(Layer.NONE)) {
            setup.add("--direct-io=on"); // No cache may hold data that the layer does not have.
        }
        String device = new Tool(setup).run();
        try {
            Tool.of("mount", "-t", kind.toString(), device, mount().toString()).run();
        } finally {
            Tool.of("losetup", "--detach", device).attempt(); // This takes effect when it is unmounted.
        }
    }

    /// Unmounts the file system and takes down the layer below it.
    private void unmount() throws IOException {
        unmount(mount());
        layer.takeDown();
    }

    /// Unmounts whatever is mounted at a place. Other processes may use it for a moment, so this
    /// makes several attempts.
    public static void unmount(Path place) throws IOException {
        Tool unmount = Tool.of("umount", place.toString());
        for (int i = 0; isMounted(place) && !unmount.attempt(); i++) {
            if (i == UNMOUNTS_MAX) {
                unmount.run();
            }
            LockSupport.parkNanos(UNMOUNT_PAUSE_NANOS);
        }
    }

    private static boolean isMounted(Path place) throws IOException {
        String mount = " " + place.toRealPath() + " ";
        return Files.readAllLines(Path.of("/proc/self/mounts")).stream().anyMatch(line -> line.contains(mount));
    }

    @Override
    public void keep() {
        kept = true;
        super.keep();
    }

    @Override
    public void close() throws IOException {
        unmount();
        ExitCleanup.forget(this);
        super.close();
        if (kept) {
            LOG.log(System.Logger.Level.INFO, "mount -o loop " + image() + " " + mount() + " shows it");
        }
    }

    /// Cleans up when a laboratory is interrupted.
    private void letGo() {
        try {
            unmount();
        } catch (IOException e) {
            Tool.of("umount", "--lazy", mount().toString()).attempt();
            LOG.log(System.Logger.Level.WARNING, "left behind", e);
        }
    }
}
