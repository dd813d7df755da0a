package dev.longboat.releases;

import dev.longboat.rig.Tool;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The compiled classes of one version of Longboat, with its libraries. Immutable.
///
/// @param classPath jars and directories
/// @param javaOptions further options for the JVMs of its programs
public record Build(List<Path> classPath, List<String> javaOptions) {
    private static final String CLASS = ".class";

    Build(List<Path> classPath) {
        this(classPath, List.of());
    }

    /// Returns the build on the class path of this process.
    public static Build present() {
        return new Build(Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .toList());
    }

    /// Returns the build of a release: the one in the directory that a variable names, or else one
    /// that is made from the history of this repository, once.
    public static Build ofRelease(String variable, String commit) throws IOException {
        String directory = System.getenv(variable);
        if (directory == null) {
            directory = Tool.of(root().resolve("scripts/build-release").toString(), commit)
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

    /// Returns whether an entry of a class path is a module of Longboat, and not a library.
    static boolean isOurs(Path entry) {
        return Files.isDirectory(entry) || String.valueOf(entry.getFileName()).startsWith("longboat-");
    }

    /// Returns a loader that sees only this build and the JDK.
    URLClassLoader openLoader() throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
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
    String option() {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /// Returns the binary names of the classes in a package, without those of its subpackages.
    List<String> types(String packageName) throws IOException {
        return types(packageName, 1);
    }

    /// Like [#types(String)], with the packages inside that package.
    List<String> typesBelow(String packageName) throws IOException {
        return types(packageName, Integer.MAX_VALUE);
    }

    private List<String> types(String packageName, int depth) throws IOException {
        List<String> types = new ArrayList<>();
        for (Path entry : classPath) {
            if (Files.isDirectory(entry)) {
                types.addAll(types(entry, packageName, depth));
            } else if (isOurs(entry)) {
                try (FileSystem jar = FileSystems.newFileSystem(entry)) {
                    types.addAll(types(jar.getPath("/"), packageName, depth));
                }
            }
        }
        return types;
    }

    private static List<String> types(Path root, String packageName, int depth) throws IOException {
        Path directory = root.resolve(packageName.replace('.', '/'));
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory, depth)) {
            return files.map(file -> directory.relativize(file).toString().replace('/', '.'))
                    .filter(name -> name.endsWith(CLASS))
                    .map(name -> packageName + "." + name.substring(0, name.length() - CLASS.length()))
                    .toList();
        }
    }
}
