package dev.longboat.dist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the third-party notices, with the real libraries and with a small repository.
final class NoticesTest {
    private final Path repository;

    NoticesTest(@TempDir Path repository) {
        this.repository = repository;
    }

    /// So a new library with an unknown license fails here, before it fails `make dist`.
    @Test
    @Tag("ci")
    void everyLibrary_hasItsLicense() throws IOException {
        List<Path> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.endsWith(".jar"))
                .map(Path::of)
                .toList();

        assertThat(Notices.of(jars))
                .contains("io.netty:netty-common:", "The Netty Project", "Eclipse Public License", "Luben Karavelov");
    }

    @Test
    void license_isInheritedAndEachTextIsPrintedOnce() throws IOException {
        artifact("parent", license("Apache 2.0"));
        String child =
                "<parent><groupId>org.example</groupId><artifactId>parent</artifactId><version>1</version></parent>";

        String notices = Notices.of(List.of(
                artifact("b", child, "META-INF/NOTICE.txt"),
                artifact("a", child, "META-INF/NOTICE.txt", "License.class")));

        assertThat(notices)
                .contains("a-1.jar\n    org.example:a:1, under Apache 2.0 [2]\n    META-INF/NOTICE.txt [1]\n\nb-1.jar")
                .containsOnlyOnce("text of META-INF/NOTICE.txt")
                .containsOnlyOnce("END OF TERMS AND CONDITIONS")
                .doesNotContain("License.class");
    }

    @Test
    void ourJars_areListedOnlyForForeignCode() throws IOException {
        String notices = Notices.of(List.of(
                artifact("longboat-a", "", "META-INF/LICENSE"), artifact("longboat-b", "", "vendor/htm/LICENSE")));

        assertThat(notices).doesNotContain("longboat-a").contains("longboat-b-1.jar", "text of vendor/htm/LICENSE");
    }

    @Test
    void jar_withoutTheTextOfItsLicense_isRefused() throws IOException {
        Path jar = artifact("a", license("MIT"));

        assertThatIOException()
                .isThrownBy(() -> Notices.of(List.of(jar)))
                .withMessageContaining("org.example:a:1, under MIT")
                .withMessageContaining("supplements.txt");
    }

    private static String license(String name) {
        return "<groupId>org.example</groupId><licenses><license><name>" + name + "</name></license></licenses>";
    }

    /// Puts an artifact into the repository, and returns its jar.
    private Path artifact(String name, String pom, String... entries) throws IOException {
        Path directory = Files.createDirectories(repository.resolve("org/example", name, "1"));
        Files.writeString(directory.resolve(name + "-1.pom"), "<project>" + pom + "</project>");
        Path jar = directory.resolve(name + "-1.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String entry : entries) {
                zip.putNextEntry(new ZipEntry(entry));
                zip.write(("text of " + entry).getBytes(UTF_8));
            }
        }
        return jar;
    }
}
