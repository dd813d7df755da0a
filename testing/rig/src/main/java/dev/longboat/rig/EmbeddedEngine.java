package dev.longboat.rig;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/// The engine of a build of Longboat, in this process. Each build has a class loader of its own, so
/// that several can be measured in turn. Safe for concurrent use.
public interface EmbeddedEngine {
    /// Opens a store with the default options of its build.
    StoreBytes open(Path directory);

    /// Loads the engine of the build that has this `bin/lbserver`.
    ///
    /// @throws IOException when that build has no libraries
    static EmbeddedEngine of(Path launcher) throws IOException {
        List<URL> places = new ArrayList<>();
        for (Path jar : jars(launcher)) {
            places.add(jar.toUri().toURL());
        }
        places.add(EmbeddedEngine.class.getProtectionDomain().getCodeSource().getLocation());
        return ServiceLoader.load(EmbeddedEngine.class, new URLClassLoader(places.toArray(URL[]::new), new Shared()))
                .findFirst()
                .orElseThrow();
    }

    /// Returns Longboat's jars in the build that has this `bin/lbserver`.
    ///
    /// @throws IOException when that build has no libraries
    static List<Path> jars(Path launcher) throws IOException {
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

    /// The engine that the loader of this class finds. Immutable.
    record Linked() implements EmbeddedEngine {
        @Override
        public StoreBytes open(Path directory) {
            return new StoreBytes.Linked(Store.open(directory, StoreOptions.defaults()));
        }
    }

    /// Offers the classes that all builds share: all but the engine, its modules, and the two
    /// classes that call it. Safe for concurrent use.
    final class Shared extends ClassLoader {
        private Shared() {
            super(EmbeddedEngine.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            boolean callsEngine = name.equals(Linked.class.getName()) || name.equals(StoreBytes.Linked.class.getName());
            if (callsEngine || name.matches("dev\\.longboat\\.(?!rig\\.).*")) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }
    }
}
