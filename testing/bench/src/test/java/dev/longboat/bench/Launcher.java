package dev.longboat.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/// An `lbserver` that runs from the class path of the tests. Until this is closed, it is the server
/// of this build. Confined to the test's thread.
public final class Launcher implements AutoCloseable {
    private static final String HOME = "longboat.home";

    private final String homeBefore = System.getProperty(HOME, ".");
    private final Path file;

    public Launcher(Path home) throws IOException {
        file = Files.createDirectories(home.resolve("bin")).resolve("lbserver");
        Files.writeString(file, """
                #!/bin/sh
                echo "${LB_JAVA_OPTS-}" >>"$0.starts"
                exec '%s/bin/java' -Xmx1g -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED \\
                    -cp '%s' dev.longboat.server.LbServer "$@"
                """.formatted(System.getProperty("java.home"), System.getProperty("java.class.path")));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        System.setProperty(HOME, home.toString());
    }

    public Path file() {
        return file;
    }

    /// Returns the `LB_JAVA_OPTS` of each start so far.
    public List<String> starts() throws IOException {
        return Files.readAllLines(file.resolveSibling("lbserver.starts"));
    }

    @Override
    public void close() {
        System.setProperty(HOME, homeBefore);
    }
}
