package dev.longboat.rig;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/// Limits the memory of a server as a container does, by a control group below that of this
/// process. It needs root, and control groups of version 1. Confined to one thread at a time.
public final class MemoryLimit implements Closeable {
    private static final Path GROUPS = Path.of("/sys/fs/cgroup/memory");
    private static final String CONTROLLER = ":memory:/";

    private final Path group;

    public MemoryLimit(long bytes) throws IOException {
        String own = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.contains(CONTROLLER))
                .map(line -> line.substring(line.indexOf(CONTROLLER) + CONTROLLER.length()))
                .findFirst()
                .orElseThrow(() -> new IOException("this process is in no control group for memory"));
        group = Files.createDirectory(GROUPS.resolve(own)
                .resolve("longboat-" + ProcessHandle.current().pid()));
        Files.writeString(group.resolve("memory.limit_in_bytes"), String.valueOf(bytes));
        Files.writeString(group.resolve("memory.swappiness"), "0");
    }

    /// Says why there can be no limit on this machine; empty when there can.
    public static Optional<String> missing() {
        return Files.isWritable(GROUPS.resolve("memory.limit_in_bytes"))
                ? Optional.empty()
                : Optional.of("a memory limit needs root, and control groups of version 1 in " + GROUPS);
    }

    /// Returns a new script in a directory, which runs a program under the limit.
    public Path around(Path program, Path directory) throws IOException {
        Path script = Files.writeString(
                directory.resolve("limited"),
                "#!/bin/sh\necho $$ >" + quoted(group.resolve("cgroup.procs")) + " && exec " + quoted(program)
                        + " \"$@\"\n");
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    private static String quoted(Path path) {
        return "'" + path.toAbsolutePath().toString().replace("'", "'\\''") + "'";
    }

    /// Removes the group, whose programs must have ended.
    @Override
    public void close() throws IOException {
        Files.delete(group);
    }
}
