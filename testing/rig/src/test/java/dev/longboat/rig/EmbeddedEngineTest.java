package dev.longboat.rig;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the engine of another build is not taken from this one.
final class EmbeddedEngineTest {
    @TempDir
    private Path build = Path.of("none");

    private Path launcher() throws IOException {
        Files.createDirectory(build.resolve("lib"));
        return Files.createFile(Files.createDirectory(build.resolve("bin")).resolve("lbserver"));
    }

    @Test
    void buildWithoutLibraries_isRefused() throws IOException {
        Path launcher = launcher();

        assertThatIOException().isThrownBy(() -> EmbeddedEngine.jars(launcher)).withMessageContaining("no libraries");
    }
}
