package dev.longboat.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/// Finds the few programs that a test needs and that Maven cannot fetch. They are listed in
/// `scripts/tools.txt`, and such a test has the tag `ci`, `lint` or `long`. Holds no state.
public final class Installed {
    private Installed() {}

    /// Returns the path of a program. If this machine lacks it, the test ends here. It counts as
    /// skipped, which fails every tier.
    ///
    /// @param debianPackage what to install in order to get the program
    public static Path program(String name, String debianPackage) {
        return find(name, "/usr/local/sbin:/usr/sbin", "Debian: apt-get install " + debianPackage);
    }

    /// Does the same as [#program] for a program that `scripts/tool` installs from conda-forge.
    public static Path tool(String name, String condaPackage) {
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        cache = cache.isEmpty() ? home + "/.cache" : cache;
        return find(name, cache + "/longboat/tools/" + condaPackage + "/bin", "scripts/tool " + condaPackage);
    }

    /// Does the same as [#program] for a file or directory that a package of Debian puts in a fixed
    /// place.
    public static Path file(String path, String debianPackage) {
        requireLaterTier(path);
        if (!Files.exists(Path.of(path))) {
            throw missing(path, "Debian: apt-get install " + debianPackage);
        }
        return Path.of(path);
    }

    /// Fails in `make test` even if the program is there, so that a missing tag shows at once.
    private static void requireLaterTier(String name) {
        if (System.getProperty("longboat.javaOnly") != null) {
            throw new AssertionError("make test needs only Java; a test with " + name + " takes @Tag(\"ci\")");
        }
    }

    private static TestAbortedException missing(String name, String remedy) {
        return new TestAbortedException("not run: there is no " + name + " (" + remedy + ")");
    }

    private static Path find(String name, String firstPlaces, String remedy) {
        requireLaterTier(name);
        String places = firstPlaces + ":" + System.getenv().getOrDefault("PATH", "");
        return Stream.of(places.split(":"))
                .map(place -> Path.of(place, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> missing(name, remedy));
    }
}
