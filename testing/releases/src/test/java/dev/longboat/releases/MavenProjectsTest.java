package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.releases.MavenProject.Start;
import dev.longboat.rig.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Builds and runs Maven projects outside the checkout, from the lines of the README and the manual
/// and with the artifacts of `make artifacts`.
///
/// It makes the artifacts in a copy of the checkout, unless `-Dlongboat.artifacts` names a
/// repository that was staged with a publisher's properties. `scripts/tool` installs Java 21.
@Tag("long")
final class MavenProjectsTest {
    private static final Path ROOT = root();
    private static final Path JDK = Path.of(System.getProperty("java.home"));
    private static final String PUBLISHER = "-Dlongboat.url=https://example.org/longboat"
            + " -Dlongboat.scm=https://example.org/longboat.git -Dlongboat.developer=Example"
            + " -Dlongboat.email=someone@example.org";

    /// Ends the README's lines with one that shows what they have done.
    private static final String PRINT = """
                System.out.println("Java " + Runtime.version().feature() + ": "
                        + before.get(1L) + ", then " + users.get(1L));
            }
            """;

    @TempDir
    private static Path scratch;

    @BeforeAll
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    static void stage() throws IOException {
        if (System.getProperty("longboat.artifacts") == null) {
            String copyAndMake = "git ls-files -z --cached --others --exclude-standard"
                    + " | tar --null --ignore-failed-read -T - -c | tar -x -C \"$1\""
                    + " && make -C \"$1\" artifacts ARGS=\"$2\"";
            Path copy = Files.createDirectory(scratch.resolve("checkout"));
            MavenProject.output(new ProcessBuilder("sh", "-c", copyAndMake, "sh", copy.toString(), PUBLISHER), ROOT);
        }
        MavenProject.makeRepository(scratch.resolve("repository"), staged());
    }

    @Test
    void everyArtifact_hasWhatMavenCentralRequires_butForSignatures() throws IOException {
        String version = ofRootPom("version");
        List<Path> artifacts;
        try (Stream<Path> all = Files.list(staged().resolve("dev/longboat"))) {
            artifacts = all.toList();
        }
        assertThat(artifacts)
                .map(artifact -> String.valueOf(artifact.getFileName()))
                .contains("longboat-bom", "longboat-api", "longboat-engine", "longboat-client")
                .doesNotContain("longboat", "longboat-testkit");
        for (Path artifact : artifacts) {
            String files = artifact.resolve(version) + "/" + artifact.getFileName() + "-" + version;
            List<String> endings = artifact.endsWith("longboat-bom")
                    ? List.of(".pom")
                    : List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar");
            for (String ending : endings) {
                Stream.of("", ".md5", ".sha1")
                        .forEach(
                                sum -> assertThat(Path.of(files + ending + sum)).isNotEmptyFile());
            }
            assertThat(Files.readString(Path.of(files + ".pom")))
                    .contains("<name>Longboat", "<description>", "<name>Apache-2.0</name>")
                    .containsPattern("\n  <url>http")
                    .containsPattern("<developer>\\s*<name>\\w")
                    .containsPattern("<connection>scm:git:\\w")
                    .doesNotContain("${", "SNAPSHOT", "<parent>", "<scope>test</scope>");
        }
    }

    @Test
    void embeddedStore_runsTheReadmesLines() throws IOException {
        MavenProject project = project("embedded");
        String lines = block("README.md", "java", "Store.open");
        int body = lines.indexOf("try (");
        project.writeMain(lines.substring(0, body), printing(lines.substring(body)));
        project.requires("dev.longboat.engine");

        project.build(dependencyOn("longboat-engine"));

        for (Start start : Start.values()) {
            assertThat(project.run(start)).contains(": Ada, then Ada Lovelace");
        }
    }

    @Test
    void client_onJava21_runsTheReadmesLines_withAndWithoutTls() throws IOException {
        MavenProject project = new MavenProject(scratch.resolve("client"), java21(), 21, scratch.resolve("repository"));
        String lines = block("README.md", "java", "Store.open");
        project.writeMain(
                "import dev.longboat.client.*; import dev.longboat.concurrent.*; import java.nio.file.*;",
                """
                ClientOptions options = ClientOptions.DEFAULTS;
                if (args.length > 1) {
                    options = options.withTrust(Path.of(args[1]));
                    try (LongboatClient guest = LongboatClient.connect(args[0], options)) {
                        AccessCalls.Login login = guest.access().login("root", args[2], java.time.Duration.ofHours(1));
                        options = options.withToken(login.token());
                    }
                }
                try (LongboatClient store = LongboatClient.connect(args[0], options)) {
                """ + printing(lines.substring(lines.indexOf("var users"))));
        String password = "a password for this test";
        Path passwordFile = Files.writeString(scratch.resolve("password"), password);
        String authority = scratch.resolve("secure/tls/authority.crt").toString();
        String expected = "Java 21: Ada, then Ada Lovelace";
        List<Integer> ports = Ports.free(2);

        try (Processes servers = new Processes(scratch)) {
            servers.launch("plain", ports.get(0));
            servers.launch("secure", ports.get(1), "--secure", "--root-password-file", passwordFile.toString());
            project.requires("dev.longboat.client");
            project.build(dependencyOn("longboat-client"));
            servers.awaitReady("plain");
            servers.awaitReady("secure");
            for (Start start : Start.values()) {
                assertThat(project.run(start, "localhost:" + ports.get(0))).contains(expected);
                assertThat(project.run(start, "localhost:" + ports.get(1), authority, password))
                        .contains(expected);
            }
        }
        assertHasOurNetty(project);
    }

    @Test
    void junitExtension_withTheBom_runsTheManualsTest() throws IOException {
        MavenProject project = project("junit");
        project.write("src/test/java/GreetingTest.java", """
                import static java.nio.charset.StandardCharsets.UTF_8;
                import dev.longboat.junit.EtcdExtension;
                import io.etcd.jetcd.*;
                import org.junit.jupiter.api.Test;
                import org.junit.jupiter.api.extension.RegisterExtension;
                """ + block("docs/etcd.md", "java", "EtcdExtension"));

        String printed = project.build(block("docs/java.md", "xml", "longboat-bom") + """
                <dependencies>
                  <dependency><groupId>dev.longboat</groupId><artifactId>longboat-junit</artifactId><scope>test</scope></dependency>
                  <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>0.8.6</version><scope>test</scope></dependency>
                  <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
                </dependencies>
                """);

        assertThat(printed).contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
        assertHasOurNetty(project);
    }

    @Test
    void quorum_opens() throws IOException {
        MavenProject project = project("quorum");
        project.writeMain("import dev.longboat.quorum.*;", """
                try (Quorum quorum = Quorum.open(java.nio.file.Path.of("data"), "a", "a=localhost:" + args[0])) {
                    quorum.store().put("colour", "green");
                    System.out.println(quorum.store().get("colour").orElseThrow().value().text());
                }
                """);

        project.build(dependencyOn("longboat-quorum"));

        assertThat(project.run(Start.CLASS_PATH, "" + Ports.free()).lines()).contains("green");
    }

    private static void assertHasOurNetty(MavenProject project) throws IOException {
        String version = ofRootPom("netty.version");
        assertThat(project.libraries())
                .filteredOn(jar -> jar.startsWith("netty-"))
                .isNotEmpty()
                .allMatch(jar -> jar.contains(version));
    }

    private static MavenProject project(String name) {
        return new MavenProject(scratch.resolve(name), JDK, Runtime.version().feature(), scratch.resolve("repository"));
    }

    private static Path staged() {
        return scratch.resolve(System.getProperty("longboat.artifacts", "checkout/target/maven"));
    }

    private static Path java21() throws IOException {
        String printed = MavenProject.output(new ProcessBuilder(ROOT + "/scripts/tool", "openjdk=21"), ROOT);
        Path java = Path.of(printed.lines().toList().getLast(), "java").toRealPath();
        return java.resolveSibling("..").normalize();
    }

    private static String dependencyOn(String artifact) throws IOException {
        String dependency = block("README.md", "xml", "longboat-engine").replace("longboat-engine", artifact);
        return "<dependencies>" + dependency + "</dependencies>";
    }

    private static String printing(String lines) {
        return lines.substring(0, lines.lastIndexOf('}')) + PRINT;
    }

    /// Returns the first block of code in a page that has a language and contains a text.
    private static String block(String page, String language, String text) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(ROOT.resolve(page)))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " has no block with " + text));
    }

    static String ofRootPom(String element) throws IOException {
        Matcher found = Pattern.compile("<" + element + ">([^<]+)<").matcher(Files.readString(ROOT.resolve("pom.xml")));
        assertThat(found.find()).as(element).isTrue();
        return found.group(1);
    }

    static Path root() {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.exists(root.resolve("mvnw"))) {
            root = Objects.requireNonNull(root.getParent(), "no mvnw above this module");
        }
        return root;
    }
}
