package dev.longboat.bench.hostile;

import dev.longboat.bench.hostile.actor.TargetServer;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The resources that a server holds. Immutable.
///
/// @param heapBytes  the size of the living objects on its heap
/// @param handles    how many files and connections it has open
/// @param diskBytes  the size of its store
record Footprint(long heapBytes, long handles, long diskBytes) {
    /// The resources that a server can give back. It gives back disk space only if its store does
    /// not keep old versions.
    enum Part {
        HEAP,
        HANDLES,
        DISK
    }

    /// How much a server may hold more than before without a violation: a memtable, some files of
    /// the store, garbage in the journal.
    private static final Footprint FREE = new Footprint(100L << 20, 40, 400L << 20);

    static Footprint of(TargetServer server) throws IOException {
        long pid = server.process().pid();
        try (Stream<Path> handles = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return new Footprint(
                    heapBytes(pid), handles.count(), bytes(server.settings().data()));
        }
    }

    /// Returns the size of the living objects, as the Java virtual machine counts them after a
    /// collection.
    private static long heapBytes(long pid) throws IOException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        String histogram = Tool.of(jcmd.toString(), Long.toString(pid), "GC.class_histogram")
                .run();
        String[] total = histogram.substring(histogram.lastIndexOf("Total")).split("\\s+", -1);
        return Long.parseLong(total[2]);
    }

    private static long bytes(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    /// Describes which of these parts are much larger than in `before`.
    ///
    /// @param keyBytes the length of the keys that were added since, which the store must keep
    List<String> faults(Footprint before, Set<Part> parts, long keyBytes) {
        List<String> faults = new ArrayList<>();
        if (parts.contains(Part.HEAP) && heapBytes > before.heapBytes + FREE.heapBytes) {
            faults.add("it holds " + mib(heapBytes) + " of heap, and held " + mib(before.heapBytes));
        }
        if (parts.contains(Part.HANDLES) && handles > before.handles + FREE.handles) {
            faults.add("it has " + handles + " file descriptors, and had " + before.handles);
        }
        if (parts.contains(Part.DISK) && diskBytes > before.diskBytes + keyBytes + FREE.diskBytes) {
            faults.add("its store takes " + mib(diskBytes) + ", and took " + mib(before.diskBytes) + " before it got "
                    + mib(keyBytes) + " of keys");
        }
        return faults;
    }

    private static String mib(long bytes) {
        return (bytes >> 20) + " MiB";
    }

    @Override
    public String toString() {
        return mib(heapBytes) + " of heap, " + handles + " file descriptors, " + mib(diskBytes) + " of disk";
    }
}
