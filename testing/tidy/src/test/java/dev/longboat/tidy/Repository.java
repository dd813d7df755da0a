package dev.longboat.tidy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// This repository: its root directory, and its modules. Immutable.
///
/// @param directories those of the modules, such as `store/engine`, in the order of the root pom
record Repository(Path root, List<String> directories) {
    /// The modules that an embedded store consists of. They need nothing but the JDK when they run.
    static final Set<String> ENGINE_MODULES =
            Set.of("disk", "journal", "table", "api", "rows", "manifest", "upgrade", "backup", "optimistic", "engine");

    /// The modules that assemble a program. They may write to the terminal, and read configuration,
    /// clocks and files.
    static final Set<String> COMPOSERS = Set.of("server", "cli", "bench", "examples");

    private static final Pattern MODULE = Pattern.compile("<module>([\\w/]+)</module>");
    /// Modules that only collect or compile the work of others, and have no source code of their
    /// own.
    private static final Set<String> WITHOUT_SOURCES = Set.of("picocli", "bom");
    private static final Set<String> NOT_OURS =
            Set.of(".git", "target", "node_modules", "data", "out", ".idea", ".vscode", ".settings");

    Repository {
        directories = List.copyOf(directories);
    }

    /// Returns the name of the module in a directory, which is also the name of its package.
    static String module(String directory) {
        return directory.substring(directory.lastIndexOf('/') + 1).replace("lbserver", "server");
    }

    /// Returns the names of the modules, in the order of the root pom.
    List<String> modules() {
        return directories.stream().map(Repository::module).toList();
    }

    /// Returns the directory of a module, from the root.
    String directory(String module) {
        return directories.get(modules().indexOf(module));
    }

    /// Returns the folder of the root in which a module lies.
    String folder(String module) {
        return directory(module).replaceFirst("/.*", "");
    }

    /// Returns the repository in which this test runs.
    static Repository here() {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.isRegularFile(root.resolve("Makefile")) || !Files.isRegularFile(root.resolve("scripts/mvn"))) {
            root = root.getParent();
            if (root == null) {
                throw new IllegalStateException(
                        "no Makefile above " + Path.of("").toAbsolutePath());
            }
        }
        List<String> directories = MODULE.matcher(read(root.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .filter(directory -> !WITHOUT_SOURCES.contains(module(directory)))
                .toList();
        return new Repository(root, directories);
    }

    /// Returns every text file of the repository, without build outputs and editor settings.
    List<Source> files() {
        List<Source> files = new ArrayList<>();
        try {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    boolean ours = !NOT_OURS.contains(String.valueOf(directory.getFileName()));
                    return ours ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    byte[] bytes = Files.readAllBytes(file);
                    if (attributes.isRegularFile() && isText(bytes)) {
                        String path = root.relativize(file).toString().replace('\\', '/');
                        files.add(new Source(path, new String(bytes, StandardCharsets.UTF_8)));
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    /// Returns the Java source files, without generated ones.
    List<Source> javaFiles() {
        return files().stream().filter(Source::isJava).toList();
    }

    /// Returns the directories named `kind`, which is `classes` or `test-classes`, of all modules
    /// that have one.
    List<Path> compiled(String kind) {
        return directories.stream()
                .map(directory -> root.resolve(directory).resolve("target").resolve(kind))
                .filter(Files::isDirectory)
                .toList();
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isText(byte[] bytes) {
        for (int i = 0; i < Math.min(bytes.length, 8192); i++) {
            if (bytes[i] == 0) {
                return false;
            }
        }
        return true;
    }
}
