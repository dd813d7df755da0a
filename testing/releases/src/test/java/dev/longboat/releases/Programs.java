package dev.longboat.releases;

import dev.longboat.rig.Ports;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/// Compiles the example programs of a release, runs them, and lists what they print. Confined to
/// one thread.
///
/// Those named `Remote…` talk to the server of the build on the class path. Those named `Embedded…`
/// then open the directory that this server has left. The README's lines are wrapped in a method.
final class Programs {
    private static final String EXAMPLES = "dev.longboat.examples.";

    /// What the first release's README leaves to its reader.
    private static final String IMPORTS = """
            import static java.nio.charset.StandardCharsets.UTF_8;
            import dev.longboat.engine.*;
            import java.nio.file.Path;
            """;

    private final Facts facts = new Facts();
    private final Build compiled;
    private final Path directory;

    private Programs(Build compiled, Path directory) {
        this.compiled = compiled;
        this.directory = directory;
    }

    /// @param library what the programs are compiled against, and run with
    static Facts run(Build library, Path sources, Path scratch) throws IOException, InterruptedException {
        Path directory = Files.createDirectory(scratch.resolve("programs"));
        List<Path> files;
        try (Stream<Path> all = Files.list(sources)) {
            files = all.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
        }
        Path readme = Files.writeString(
                directory.resolve("Readme.java"), wrapped(Files.readString(sources.resolve("readme.txt"))));
        Programs programs = new Programs(
                compile(
                        library,
                        Stream.concat(files.stream(), Stream.of(readme)).toList(),
                        directory.resolve("classes")),
                directory);
        programs.runAll(files.stream()
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .toList());
        return programs.facts;
    }

    private static String wrapped(String lines) {
        Map<Boolean, String> parts = lines.lines()
                .collect(Collectors.partitioningBy(line -> line.startsWith("import "), Collectors.joining("\n")));
        String imports = parts.getOrDefault(true, "");
        return (imports.isEmpty() ? IMPORTS : imports) + "\nvoid main() {\n" + parts.get(false) + "\n}\n";
    }

    /// Returns a build with the classes of these sources added.
    ///
    /// @throws IOException with the compiler's messages, if they do not compile
    static Build compile(Build library, List<Path> sources, Path classes) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none",
                "-Xlint:none",
                "-Xlint:auxiliaryclass",
                "-Werror",
                "-cp",
                library.option(),
                "-d",
                classes.toString()));
        sources.forEach(source -> arguments.add(source.toString()));
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments.toArray(String[]::new)) != 0) {
            throw new IOException(messages.toString(StandardCharsets.UTF_8));
        }
        return new Build(
                Stream.concat(Stream.of(classes), library.classPath().stream()).toList());
    }

    private void runAll(List<String> names) throws IOException, InterruptedException {
        runToEnd("Readme");
        Path served = Files.createDirectory(directory.resolve("served"));
        try (ServerUnderTest server =
                ServerUnderTest.start(Build.present(), served).orElseThrow()) {
            for (String name : names) {
                if (name.startsWith("Remote")) {
                    runToEnd(EXAMPLES + name, "127.0.0.1:" + server.port());
                } else if (name.equals("QueueTour")) {
                    runToEnd(name + " served", EXAMPLES + name, List.of("127.0.0.1:" + server.port()));
                }
            }
        }
        for (String name : names) {
            if (name.startsWith("Embedded")) {
                runToEnd(EXAMPLES + name, served.resolve("data").toString());
            } else if (name.equals("Shop")) {
                runToEnd(EXAMPLES + name);
            } else if (name.equals("PostOffice")) {
                runToEnd(EXAMPLES + name, "post-data", "post-backups");
            } else if (name.equals("QueueTour")) {
                runToEnd(name + " embedded", EXAMPLES + name, List.of("queue-data"));
            } else if (name.equals("Lighthouse")) {
                runLighthouse();
            } else if (!name.startsWith("Remote")) {
                throw new IOException("Programs does not know how to run " + name);
            }
        }
    }

    private void runToEnd(String program, String... arguments) throws IOException, InterruptedException {
        runToEnd(program, program, List.of(arguments));
    }

    /// @param subject names this run among the facts
    private void runToEnd(String subject, String program, List<String> arguments)
            throws IOException, InterruptedException {
        Process process = start(program, arguments.toArray(String[]::new));
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            List<String> lines = output.lines().toList();
            if (process.waitFor() != 0) {
                throw failure(program);
            }
            facts.add(subject, "ends well");
            for (int i = 0; i < lines.size(); i++) {
                facts.add(
                        subject, "line %02d: %s".formatted(i + 1, lines.get(i)).strip());
            }
        } finally {
            process.destroyForcibly();
        }
    }

    /// This example never ends. It runs as a quorum of one until it has seen its second write.
    private void runLighthouse() throws IOException {
        String program = EXAMPLES + "Lighthouse";
        String goal = "seen: flash 2";
        Process process = start(program, "a", "a=127.0.0.1:" + Ports.free(), "lighthouse");
        try {
            if (process.inputReader(StandardCharsets.UTF_8).lines().noneMatch(goal::equals)) {
                throw failure(program);
            }
            facts.add(program, "prints " + goal);
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    private Process start(String program, String... arguments) throws IOException {
        return compiled.program(directory, program, List.of(arguments))
                .redirectError(directory.resolve("errors").toFile())
                .start();
    }

    private IOException failure(String program) throws IOException {
        return new IOException(program + " failed:\n" + Files.readString(directory.resolve("errors")));
    }
}
