package dev.longboat.rig;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Finds the engine of a build of Longboat, so that it can be measured beside this one. Holds no
/// state.
public final class EmbeddedEngine {
    private EmbeddedEngine() {}

    /// Returns Longboat's jars in the build that has this `bin/lbserver`.
    ///
    /// @throws IOException when that build has no libraries
    public static List<Path> jars(Path launcher) throws IOException {
        Path root = launcher.toRealPath().resolveSibling("..").normalize();
        Path libraries = root.resolve(Files.isDirectory(root.resolve("lib")) ? "lib" : "target/lib");
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(libraries, "longboat-*.jar")) {
            jars.forEach(found::add);
        }
        if (found.isEmpty()) {
            throw new IOException(libraries + " has no libraries of Longboat");
        }
        return found;
    }
}
