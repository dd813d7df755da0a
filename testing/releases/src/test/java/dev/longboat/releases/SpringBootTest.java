package dev.longboat.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.rig.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Builds the examples for Spring Boot under Boot's own versions of all libraries, and runs their
/// fat jars. Longboat's artifacts are the poms and the classes of this build.
@Tag("long")
final class SpringBootTest {
    private static final Path ROOT = MavenProjectsTest.root();
    private static final Path JDK = Path.of(System.getProperty("java.home"));
    private static final String SOURCES = "src/main/java/com/example/warehouse/";
    private static final String FAT_JAR = "target/warehouse-1.jar";
    private static final String WORKDAY = "ordered: true\nordered: true\nordered: false\nshipped: [oar, oar]\n";

    @TempDir
    private static Path scratch;

    @TempDir
    private Path directory;

    @BeforeAll
    static void stage() throws IOException {
        stagePom(ROOT, "longboat");
        Matcher needed = Pattern.compile("<module>(store/\\w+|\\w+/(?:proto|text|client|certs|s3))<")
                .matcher(Files.readString(ROOT.resolve("pom.xml")));
        while (needed.find()) {
            Path module = ROOT.resolve(needed.group(1));
            String jar = stagePom(module, "longboat-" + module.getFileName()) + ".jar";
            tool(
                    "jar",
                    List.of("-cf", jar, "-C", module.resolve("target/classes").toString(), "."));
        }
        MavenProject.makeRepository(scratch.resolve("repository"), scratch.resolve("staged"));
    }

    /// Returns the path of the artifact's files, without their extension.
    private static String stagePom(Path module, String artifact) throws IOException {
        String version = MavenProjectsTest.ofRootPom("version");
        Path folder = Files.createDirectories(scratch.resolve("staged/dev/longboat", artifact, version));
        String files = folder + "/" + artifact + "-" + version;
        Files.copy(module.resolve("pom.xml"), Path.of(files + ".pom"));
        return files;
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.7", "4.2.1"})
    void example_runsOnAServer_andTheWholeClientFitsBootsLibraries(String boot) throws IOException {
        int port = Ports.free();
        try (Processes servers = new Processes(directory)) {
            servers.launch("server", port);
            build(boot, text -> text);
            servers.awaitReady("server");
            assertThat(run("localhost:" + port)).contains(WORKDAY);
        }
        compileTheClientAgainstTheFatJar();
    }

    @Test
    void example_runsOnTheEngine_withOnlyItsDependencyAndItsBeanChanged() throws IOException {
        build(
                "3.5.7",
                text -> text.replace("longboat-client", "longboat-engine")
                        .replace("<java.version>21", "<java.version>25")
                        .replace("client.LongboatClient;", "engine.*; import java.nio.file.Path;")
                        .replace(
                                "LongboatClient.connect(location)",
                                "Store.open(Path.of(location), StoreOptions.defaults())"));
        assertThat(run("data")).contains(WORKDAY);
    }

    /// Without `@DependsOn`, Spring closes the backups before the workers.
    @Test
    void embeddedExample_backsUpTheJobThatRunsAtSigterm() throws IOException {
        MavenProject project = project();
        for (String file : List.of("pom.xml", "src/main/java/com/example/shop/Application.java")) {
            String text = Files.readString(ROOT.resolve("examples/spring-boot-embedded", file));
            project.write(file, text.replace("@DependsOn(\"backups\")", ""));
        }
        project.build();

        assertThat(stopWhilePacking("first")).contains("shipped so far: 0");
        assertThat(stopWhilePacking("second")).contains("shipped so far: 1");
    }

    private String stopWhilePacking(String data) throws IOException {
        Process shop = new ProcessBuilder(
                        JDK + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        "target/shop-1.jar",
                        "--longboat.data=" + data,
                        "--longboat.backups=backups",
                        "--longboat.init-backups=" + data.equals("first"))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader lines = shop.inputReader(UTF_8)) {
            StringBuilder printed = new StringBuilder();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                printed.append(line).append('\n');
                if (printed.indexOf("packing: ") >= 0 && printed.indexOf("shipped so far: ") >= 0) {
                    shop.toHandle().destroy(); // Unlike Process.destroy, this leaves the output open.
                }
            }
            return printed.toString();
        } finally {
            shop.destroyForcibly();
        }
    }

    @Test
    void connect_withTooOldProtocolBuffers_namesTheRemedy() throws IOException {
        build(
                "4.2.1",
                text -> text.replace(
                        "<properties>", "<properties><protobuf-java.version>3.25.8</protobuf-java.version>"));
        assertThatThrownBy(() -> run("localhost:" + Ports.free()))
                .hasMessageContaining("protobuf-java " + MavenProjectsTest.ofRootPom("protoc.version") + " or later");
    }

    private MavenProject project() {
        return new MavenProject(directory, JDK, Runtime.version().feature(), scratch.resolve("repository"));
    }

    private void build(String boot, UnaryOperator<String> edit) throws IOException {
        MavenProject project = project();
        for (String file : List.of("pom.xml", SOURCES + "Application.java", SOURCES + "Warehouse.java")) {
            String text = Files.readString(ROOT.resolve("examples/spring-boot", file));
            project.write(file, edit.apply(text.replaceFirst("<version>[^<]+", "<version>" + boot)));
        }
        project.build();
    }

    private String run(String location) throws IOException {
        return MavenProject.output(
                new ProcessBuilder(
                        JDK + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        FAT_JAR,
                        "--longboat.location=" + location),
                directory);
    }

    /// Finds a use of too new a Netty, gRPC or Protocol Buffers that the example does not reach.
    private void compileTheClientAgainstTheFatJar() throws IOException {
        MavenProject.output(new ProcessBuilder(JDK + "/bin/jar", "-xf", FAT_JAR), directory);
        try (Stream<Path> jars = Files.list(directory.resolve("BOOT-INF/lib"));
                Stream<Path> sources = Files.walk(ROOT.resolve("clients/client/src/main/java/dev/longboat/client"))) {
            String classPath = jars.map(Path::toString).collect(Collectors.joining(":"));
            Stream<String> options = Stream.of("-proc:none", "-d", directory + "/client", "-cp", classPath);
            Stream<String> files = sources.filter(Files::isRegularFile).map(Path::toString);
            tool("javac", Stream.concat(options, files).toList());
        }
    }

    private static void tool(String name, List<String> arguments) {
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed);
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(out, out, arguments.toArray(String[]::new)))
                .as("%s printed: %s", name, printed)
                .isZero();
    }
}
