package dev.longboat.interop;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/// Measures the memory and the files of a server from outside. Holds no state.
final class Footprint {
    private Footprint() {}

    /// Returns the size of the objects that are reachable after a full collection.
    static long heapBytes(Server server) throws IOException {
        String total = Program.of(Path.of(System.getProperty("java.home"), "bin", "jcmd"))
                .run(String.valueOf(server.process().pid()), "GC.class_histogram")
                .lines()
                .filter(line -> line.startsWith("Total"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
    }

    /// A file that is deleted meanwhile counts as empty.
    static long bytesOf(File file) {
        return file.isDirectory()
                ? Stream.of(Objects.requireNonNullElse(file.listFiles(), new File[0]))
                        .mapToLong(Footprint::bytesOf)
                        .sum()
                : file.length();
    }
}
