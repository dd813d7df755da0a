package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Checks the poms of the published artifacts, which are those that the BOM lists.
/// `MavenProjectsTest` builds programs with them, but takes minutes.
final class ArtifactsTest {
    private static final Path ROOT = Repository.here().root();
    private static final String ARTIFACT = "</parent>\\s*<artifactId>([\\w-]+)<";

    /// A dependency on one of our modules that has neither the scope `test` nor `provided`.
    private static final String NEEDED =
            "<dependency><groupId>dev.longboat</groupId><artifactId>([\\w-]+)<(?!.*<scope>(?:test|provided))";

    /// The directory of each module, by its artifact.
    private static final Map<String, Path> MODULES = find("<module>([\\w/]+)<", ROOT).stream()
            .map(ROOT::resolve)
            .collect(Collectors.toMap(module -> find(ARTIFACT, module).getFirst(), module -> module));

    private static final List<String> PUBLISHED = find(NEEDED, ROOT.resolve("packaging/bom"));

    @Test
    void bom_listsAllThatItsArtifactsNeed_andNothingForTests() {
        assertThat(PUBLISHED).contains("longboat-engine", "longboat-client").allSatisfy(artifact -> {
            assertThat(PUBLISHED).containsAll(withAllItNeeds(artifact));
            assertThat(directory(artifact).startsWith(ROOT.resolve("testing"))).isFalse();
        });
    }

    @Test
    void everyPublishedArtifact_hasANameADescriptionAndAModuleName() {
        assertThat(PUBLISHED).allSatisfy(artifact -> {
            Path module = directory(artifact);
            assertThat(pom(module)).contains("<name>", "<description>");
            if (!Files.exists(module.resolve("src/main/java/module-info.java"))) {
                assertThat(pom(module)).contains("<Automatic-Module-Name>");
            }
        });
    }

    /// The compiler then refuses newer syntax and newer API.
    @Test
    void client_andAllThatItNeeds_areCompiledForJava21() {
        assertThat(withAllItNeeds("longboat-client"))
                .contains("longboat-api", "longboat-optimistic", "longboat-proto")
                .allSatisfy(artifact -> assertThat(pom(directory(artifact))).contains("<maven.compiler.release>21<"));
        assertThat(pom(ROOT)).as("it would override the property").doesNotContain("<release>");
    }

    private static Set<String> withAllItNeeds(String artifact) {
        Set<String> all = new TreeSet<>(Set.of(artifact));
        find(NEEDED, directory(artifact)).forEach(needed -> all.addAll(withAllItNeeds(needed)));
        return all;
    }

    private static Path directory(String artifact) {
        return Objects.requireNonNull(MODULES.get(artifact), artifact);
    }

    private static List<String> find(String pattern, Path module) {
        return Pattern.compile(pattern)
                .matcher(pom(module))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static String pom(Path module) {
        return Repository.read(module.resolve("pom.xml"));
    }
}
