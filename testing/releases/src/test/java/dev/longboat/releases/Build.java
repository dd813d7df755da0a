package dev.longboat.releases;

import dev.longboat.rig.Tool;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/// The compiled classes of one version of Longboat, with its libraries. Immutable.
///
/// @param classPath jars and directories
/// @param javaOptions further options for the JVMs of its programs
public record Build(List<Path> classPath, List<String> javaOptions) {
    /// The version of the last release.
    static final String LAST_VERSION = "1.5.0";

    Build(List<Path> classPath) {
        this(classPath, List.of());
    }

    /// Returns the build on the class path of this process.
    public static Build present() {
        return new Build(Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .toList());
    }

    /// Returns the build of the last release: the one in the directory that the variable
    /// `LAST_RELEASE` names, or else one that is made from the history of this repository, once.
    public static Build lastRelease() throws IOException {
        String directory = System.getenv("LAST_RELEASE");
        if (directory == null) {
            String commit = List.copyOf(Recording.RELEASES.keySet()).getLast();
            directory = Tool.of(root().resolve("scripts/release/build-release").toString(), commit)
                    .run()
                    .lines()
                    .toList()
                    .getLast();
        }
        try (Stream<Path> files = Files.list(Path.of(directory, "target", "lib"))) {
            return new Build(files.filter(file -> file.toString().endsWith(".jar"))
                    .map(Path::toAbsolutePath)
                    .toList());
        }
    }

    /// Returns the root of the repository.
    public static Path root() {
        return RecipeShell.root();
    }

    /// Returns this build with a program added, which is compiled against it into `classes`.
    ///
    /// @throws IOException with the compiler's messages, if the program does not compile
    Build withProgram(Path source, Path classes) throws IOException {
        String[] arguments = {"-proc:none", "-cp", option(), "-d", classes.toString(), source.toString()};
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments) != 0) {
            throw new IOException(messages.toString(StandardCharsets.UTF_8));
        }
        return new Build(Stream.concat(Stream.of(classes), classPath.stream()).toList());
    }

    /// Returns the command line of a program of this build. Its JVM compiles little, because most
    /// of its short life is the start.
    List<String> command(String mainClass, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                option(),
                mainClass));
        command.addAll(1, javaOptions);
        command.addAll(arguments);
        return command;
    }

    /// Returns what starts a program of this build in a directory. The program sees no variable
    /// that would configure it, and has that directory as its home.
    public ProcessBuilder program(Path directory, String mainClass, List<String> arguments) {
        ProcessBuilder program = new ProcessBuilder(command(mainClass, arguments)).directory(directory.toFile());
        program.environment().clear();
        program.environment().put("HOME", directory.toString());
        program.environment().put("XDG_CONFIG_HOME", directory.toString());
        return program;
    }

    /// Returns the class path as `java` and `javac` take it.
    private String option() {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
