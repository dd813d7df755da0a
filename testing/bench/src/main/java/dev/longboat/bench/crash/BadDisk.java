package dev.longboat.bench.crash;

import dev.longboat.rig.Child;
import dev.longboat.rig.LoopDisk;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/// A device below the file system of a [LoopDisk] that fails with EIO on command. Confined to the
/// laboratory's thread.
///
/// ```
/// ext4 · loop device, past its cache · a file by nbdfuse · nbdkit and its filter of errors · image
/// ```
///
/// The kernel has its own means for this, the targets of its device mapper, but the kernels of
/// virtual machines seldom include them. They do include loop devices.
public final class BadDisk implements LoopDisk.Layer {
    /// The calls that can fail. The names are those of nbdkit's error filter.
    public enum Failure {
        READS("pread"),
        WRITES("pwrite");

        private final String call;

        Failure(String call) {
            this.call = call;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final List<String> RATES = List.of("100%", "100%", "20%", "3%");

    private final Random random;
    private Path image = Path.of("none");
    private Optional<Child> device = Optional.empty();

    /// @param random draws how often the device fails, anew for each mount
    public BadDisk(Random random) {
        this.random = random;
    }

    /// Returns why this machine cannot have such a device; empty when it can.
    public static Optional<String> missing() {
        return LoopDisk.missing(LoopDisk.FileSystem.EXT4)
                .or(() -> Tool.missing("nbdkit", "nbdfuse", "dd"))
                .or(() -> Files.exists(Path.of("/dev/fuse")) ? Optional.empty() : Optional.of("there is no /dev/fuse"));
    }

    /// Returns the file that makes calls of this kind fail as long as it exists.
    private Path trigger(Failure failure) {
        return image.resolveSibling("fail-" + failure.call);
    }

    private Path log() {
        return image.resolveSibling("device-log");
    }

    /// Creates a new device for each mount, so that no cache holds data that the disk does not
    /// have.
    @Override
    public Path over(Path covered) throws IOException {
        image = covered;
        recover();
        Path shown = Files.createDirectories(image.resolveSibling("device")).resolve("nbd");
        String rate = RATES.get(random.nextInt(RATES.size()));
        List<String> command = new ArrayList<>(List.of("nbdfuse", shown.toString(), "["));
        command.addAll(List.of("nbdkit", "--exit-with-parent", "--filter=error", "file", image.toString()));
        for (Failure failure : Failure.values()) {
            String prefix = "error-" + failure.call;
            command.addAll(List.of(prefix + "=EIO", prefix + "-rate=" + rate, prefix + "-file=" + trigger(failure)));
        }
        command.add("]");
        Child started = new Child(command, Map.of(), log());
        device = Optional.of(started);
        started.await("did not show its device", () -> Files.exists(shown));
        return shown;
    }

    /// Ends the device after the unmount. The loop device releases its file a moment later, so this
    /// makes several attempts.
    @Override
    public void takeDown() throws IOException {
        if (device.isPresent()) {
            LoopDisk.unmount(image.resolveSibling("device"));
            device.get().close();
            device = Optional.empty();
        }
    }

    /// Makes these calls fail from now on, at the rate that was drawn for the device. Reads only
    /// fail if they reach the device, so the kernel's cache of the files below `data` is dropped
    /// first, except for what is still to be written.
    public void fail(Set<Failure> failures, Path data) throws IOException {
        if (failures.contains(Failure.READS)) {
            try (Stream<Path> files = Files.walk(data)) {
                files.filter(Files::isRegularFile)
                        .forEach(file -> Tool.of("dd", "if=" + file, "iflag=nocache", "count=0")
                                .attempt());
            }
        }
        for (Failure failure : failures) {
            Files.createFile(trigger(failure));
        }
    }

    /// Makes the device work again, below the same file system.
    public void recover() throws IOException {
        for (Failure failure : Failure.values()) {
            Files.deleteIfExists(trigger(failure));
        }
    }

    /// Returns how many calls of this kind have failed until now, according to the filter's log.
    public long failed(Failure failure) throws IOException {
        try (Stream<String> lines = Files.lines(log())) {
            return lines.filter(line -> line.endsWith("injecting EIO error into " + failure.call))
                    .count();
        }
    }
}
