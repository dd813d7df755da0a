package dev.longboat.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.longboat.api.Value;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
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
    @Tag("ci")
    void otherBuild_hasClassesOfItsOwnAndWorks() throws Exception {
        Path launcher = launcher();
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                                .map(place -> Path.of(place).toUri().toString())
                                .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(build.resolve("lib/longboat-all.jar")), manifest).close();

        try (StoreConnection connection =
                new StoreConnection(EmbeddedEngine.of(launcher).open(build.resolve("data")))) {
            connection.apply(Change.set("key", Value.wrap(new byte[] {7})));

            assertThat(connection.get("key").orElseThrow().bytes()).containsExactly(7);
            assertThat(connection.store()).isNotInstanceOf(StoreBytes.Linked.class);
        }
    }

    @Test
    void buildWithoutLibraries_isRefused() throws IOException {
        Path launcher = launcher();

        assertThatIOException().isThrownBy(() -> EmbeddedEngine.of(launcher)).withMessageContaining("no libraries");
    }
}
