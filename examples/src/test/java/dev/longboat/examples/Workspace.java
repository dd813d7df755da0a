package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A copy of an example in another language, in which shell commands run as a user would type
/// them. Immutable.
///
/// @param variables are added to the environment of each command
record Workspace(Path directory, Map<String, String> variables) {
    private static final Path ROOT = Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
            .filter(place -> Files.exists(place.resolve("mvnw")))
            .findFirst()
            .orElseThrow();

    /// The exit code of a command, and its standard output and error together. Immutable.
    record Result(int code, String output) {}

    /// Copies the files of `examples/LANGUAGE` into a directory.
    static Workspace of(String language, Path directory) throws IOException {
        Files.createDirectories(directory);
        try (Stream<Path> files = Files.list(ROOT.resolve("examples").resolve(language))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, directory.resolve(file.getFileName()));
            }
        }
        return new Workspace(
                directory,
                Map.of("PROTO", ROOT.resolve("service/proto/src/main/protobuf").toString()));
    }

    /// Returns the commands of `docs/api.md` that have one of these beginnings.
    static String documented(String... beginnings) throws IOException {
        List<String> commands = Files.readString(ROOT.resolve("docs/api.md"))
                .replace("\\\n", "")
                .lines()
                .filter(line -> Stream.of(beginnings).anyMatch(line::startsWith))
                .toList();
        assertThat(commands).hasSameSizeAs(beginnings);
        return String.join("\n", commands);
    }

    Workspace with(String variable, Object value) {
        Map<String, String> more = new HashMap<>(variables);
        more.put(variable, value.toString());
        return new Workspace(directory, more);
    }

    /// Returns this workspace with the directory of a program at the front of the `PATH`.
    Workspace using(Path program) {
        return with("PATH", program.getParent() + ":" + variables.getOrDefault("PATH", System.getenv("PATH")));
    }

    /// Runs commands that must succeed, and returns what they print.
    String run(String commands) throws IOException, InterruptedException {
        Result result = attempt(commands);
        assertThat(result.code()).as("%s%n%s", commands, result.output()).isZero();
        return result.output();
    }

    Result attempt(String commands) throws IOException, InterruptedException {
        Path output = directory.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", commands)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("LONGBOAT_"));
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES))
                    .as("%s ends", commands)
                    .isTrue();
            return new Result(process.exitValue(), Files.readString(output));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
