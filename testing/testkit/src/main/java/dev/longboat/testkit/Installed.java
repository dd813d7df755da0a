package dev.longboat.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/// Finds the few programs that a test needs and that the build cannot fetch. Holds no state.
public final class Installed {
    private Installed() {}

    /// Returns the path of a program. If this machine lacks it, the test ends here. `make test`
    /// then counts it as skipped, and says why.
    ///
    /// @param debianPackage what to install in order to get the program
    public static Path program(String name, String debianPackage) {
        return find(name, "/usr/local/sbin:/usr/sbin", "Debian: apt-get install " + debianPackage);
    }

    /// Does the same as [#program] for a program that `scripts/tool` installs from conda-forge.
    public static Path tool(String name, String condaPackage) {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        return find(name, cache + "/longboat/tools/" + condaPackage + "/bin", "scripts/tool " + condaPackage);
    }

    /// Does the same as [#program] for a file or directory that a package of Debian puts in a fixed
    /// place.
    public static Path file(String path, String debianPackage) {
        if (!Files.exists(Path.of(path))) {
            throw missing(path, "Debian: apt-get install " + debianPackage);
        }
        return Path.of(path);
    }

    private static TestAbortedException missing(String name, String remedy) {
        return new TestAbortedException("not run: there is no " + name + " (" + remedy + ")");
    }

    private static Path find(String name, String firstPlaces, String remedy) {
        String places = firstPlaces + ":" + System.getenv().getOrDefault("PATH", "");
        return Stream.of(places.split(":"))
                .map(place -> Path.of(place, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> missing(name, remedy));
    }
}
