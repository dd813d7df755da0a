package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.compat.Derivation;
import dev.longboat.proto.v1.ErrorReason;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The gate for programs: everything that a release offered is still there. If a test here fails,
/// bring back what it names, and add the new form beside it. [InterfaceChangesTest] shows that each
/// kind of change is found.
///
/// The few facts that no longer hold are in the file `waived` of the release, each with its reason.
/// A recording never changes, so later waivers are among the resources of this test.
///
/// The comparison sees the JSON fields and metrics that a single server and a cluster of one show.
/// It does not see those of conflicts between sites or of slow calls in `lbclient`, nor the command
/// lines of `lbclient classic`, the values of constants, or the defaults of options. It uses the
/// classes of `longboat-compat`, but not the packaged jar with its libraries.
final class ReleasedInterfacesTest {
    /// The release whose Java programs use `longboat-compat`.
    private static final String FIRST = "748e4b7";

    private static final Path ROOT = root();
    private static final Path RELEASES = ROOT.resolve("testing/testdata/releases");
    private static final Path LATER_WAIVERS = ROOT.resolve("testing/releases/src/test/resources/waived");

    @TempDir
    private static Path shared;

    static List<String> releases() throws IOException {
        try (Stream<Path> all = Files.list(RELEASES)) {
            return all.filter(Files::isDirectory)
                    .map(release -> release.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void javaSignatures_areKept(String release) throws Exception {
        assertThat(broken(release, "java", Interfaces.java(library(release)))).isEmpty();
    }

    @Test
    @Tag("ci")
    void protoFields_areKept() throws Exception {
        checkKept(Map.of("proto", Protos.of(Build.present())));
    }

    @Test
    @Tag("ci")
    void optionsVariablesAndExitCodes_areKept() throws Exception {
        checkKept(Map.of("commands", Commands.of(Build.present(), ROOT)));
    }

    @Test
    @Tag("ci")
    void jsonFieldsRoutesAndMetrics_areKept(@TempDir Path scratch) throws Exception {
        checkKept(Interfaces.ofRunningServers(scratch));
    }

    /// Compares lists of the present build with those of every release.
    private static void checkKept(Map<String, Facts> present) throws IOException {
        SoftAssertions lists = new SoftAssertions();
        for (Map.Entry<String, Facts> list : present.entrySet()) {
            for (String release : releases()) {
                lists.assertThat(broken(release, list.getKey(), list.getValue()))
                        .as("%s of %s", list.getKey(), release)
                        .isEmpty();
            }
        }
        lists.assertAll();
    }

    @ParameterizedTest
    @MethodSource("releases")
    @Tag("ci")
    void readmeAndExamples_compileAndPrintTheSame(String release, @TempDir Path scratch) throws Exception {
        Path sources = RELEASES.resolve(release).resolve("programs");
        assertThat(broken(release, "programs", Programs.run(library(release), sources, scratch)))
                .isEmpty();
    }

    @Test
    @Tag("ci")
    void firstRelease_withoutCompat_failsTheGate(@TempDir Path scratch) throws Exception {
        assertThat(broken(FIRST, "java", Interfaces.java(Build.present())))
                .contains("dev.longboat.engine.Key: byte[] toBytes()");
        assertThatThrownBy(() -> Programs.run(Build.present(), RELEASES.resolve(FIRST + "/programs"), scratch))
                .hasMessageContaining("cannot find symbol");
    }

    /// Returns the facts of a release that the present build lacks, and the waivers that excuse
    /// nothing.
    private static List<String> broken(String release, String list, Facts present) throws IOException {
        Path folder = RELEASES.resolve(release + "/interfaces");
        Facts released = read(List.of(folder.resolve(list + ".txt"), folder.resolve(list + "-added.txt")));
        assertThat(released.lines()).isNotEmpty();
        Facts waived = read(List.of(
                RELEASES.resolve(release + "/waived/" + list + ".txt"),
                LATER_WAIVERS.resolve(release + "/" + list + ".txt")));
        Facts missing = released.without(present);
        Stream<String> needless = waived.without(missing).lines().stream().map(line -> "needlessly waived: " + line);
        return Stream.concat(missing.without(waived).lines().stream(), needless).toList();
    }

    /// Returns the facts of those files that exist.
    private static Facts read(List<Path> files) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path file : files) {
            if (Files.exists(file)) {
                text.append(Files.readString(file));
            }
        }
        return Facts.parse(text.toString());
    }

    /// Returns what the Java programs of a release have on their class path today.
    private static Build library(String release) throws IOException, URISyntaxException {
        if (!release.equals(FIRST)) {
            return Build.present();
        }
        Path derived = shared.resolve("compat");
        if (!Files.exists(derived)) {
            Derivation.derive(Build.present().classPath(), derived);
        }
        Path proto = Path.of(ErrorReason.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<Path> classPath = new ArrayList<>(List.of(derived, proto));
        // The server's logging would write into the output of the programs.
        Build.present().classPath().stream()
                .filter(entry -> !Build.isOurs(entry) && !entry.toString().matches(".*(logback|slf4j).*"))
                .forEach(classPath::add);
        return new Build(classPath);
    }

    private static Path root() {
        return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .filter(directory -> Files.exists(directory.resolve("mvnw")))
                .findFirst()
                .orElseThrow();
    }
}
