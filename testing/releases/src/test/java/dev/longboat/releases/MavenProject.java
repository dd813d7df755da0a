package dev.longboat.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// A user's Maven project outside the checkout, built by the machine's own Maven. Its program is
/// the class `demo.Main`. Immutable.
///
/// @param directory  where the project is
/// @param jdk        the JDK that compiles and runs it
/// @param release    the version of that JDK, such as 21
/// @param repository the local Maven repository, which has Longboat's artifacts
record MavenProject(Path directory, Path jdk, int release, Path repository) {
    /// The ways to start a program, each with its options for `java`.
    enum Start {
        CLASS_PATH("-cp target/classes:target/dependency/* demo.Main"),
        SHADED_JAR("-cp target/demo-1.jar demo.Main"),
        MODULE_PATH("-p target/classes:target/dependency -m demo/demo.Main");

        private final String options;

        Start(String options) {
            this.options = options;
        }
    }

    /// Makes a local repository with the staged artifacts. It shares all other libraries with the
    /// user's own, into which nothing of Longboat gets.
    static void makeRepository(Path repository, Path staged) throws IOException {
        Files.createDirectories(repository.resolve("dev"));
        output(new ProcessBuilder("cp", "-R", staged.resolve("dev/longboat").toString(), "dev/"), repository);
        try (Stream<Path> groups = Files.list(Path.of(System.getProperty("user.home"), ".m2", "repository"))) {
            for (Path group : groups.filter(each -> !each.endsWith("dev")).toList()) {
                Files.createSymbolicLink(repository.resolve(group.getFileName()), group);
            }
        }
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(Objects.requireNonNull(directory.resolve(file).getParent()));
        Files.writeString(directory.resolve(file), text);
    }

    /// Writes the class `demo.Main` around the statements of its main method.
    void writeMain(String imports, String statements) throws IOException {
        write(
                "src/main/java/demo/Main.java",
                "package demo;\n" + imports + "\npublic class Main { public static void main(String[] args) throws"
                        + " Exception {\n" + statements + "\n} }\n");
    }

    /// Makes the program the module `demo`.
    void requires(String module) throws IOException {
        write("src/main/java/module-info.java", "module demo { requires " + module + "; }\n");
    }

    /// Writes the pom, runs `mvn package`, and returns what that printed.
    ///
    /// @param dependencies the elements `dependencyManagement` and `dependencies`
    String build(String dependencies) throws IOException {
        try (InputStream pom = Objects.requireNonNull(MavenProject.class.getResourceAsStream("project.xml"))) {
            write("pom.xml", new String(pom.readAllBytes(), UTF_8).replace("@DEPENDENCIES@", dependencies));
        }
        return build();
    }

    /// Runs `mvn package` with the pom that is there, and returns what that printed.
    String build() throws IOException {
        ProcessBuilder maven = new ProcessBuilder(
                Installed.program("mvn", "maven").toString(),
                "-B",
                "-ntp",
                "-Dmaven.repo.local=" + repository,
                "-Dmaven.compiler.executable=" + jdk.resolve("bin/javac"),
                "-Dmaven.compiler.release=" + release,
                "package");
        // Maven itself runs on this build's JDK, whose trust store is known to fit.
        maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
        maven.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");
        return output(maven, directory);
    }

    /// Returns the file names of the libraries that Maven has resolved.
    List<String> libraries() throws IOException {
        try (Stream<Path> jars = Files.list(directory.resolve("target/dependency"))) {
            return jars.map(jar -> String.valueOf(jar.getFileName())).toList();
        }
    }

    /// Runs the program, and returns what it printed.
    String run(Start start, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(jdk.resolve("bin/java").toString(), "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(start.options.split(" ")));
        command.addAll(List.of(arguments));
        return output(new ProcessBuilder(command), directory);
    }

    /// Runs a command in a directory, fails unless it succeeds, and returns what it printed.
    static String output(ProcessBuilder command, Path directory) throws IOException {
        Process process =
                command.directory(directory.toFile()).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue())
                .as("%s printed:%n%s", command.command(), printed)
                .isZero();
        return printed;
    }
}
