package dev.longboat.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.cli.LbClient;
import dev.longboat.releases.life.TrainedBuild;
import dev.longboat.rig.Ports;
import dev.longboat.server.LbServer;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;

/// A `bash` that runs the [Recipe]s of the manual in a directory, where `bin/lbserver` and
/// `bin/lbclient` are those of this build. Variables and background jobs last from one command to
/// the next. Confined to one thread. Lifetime: kills the shell and all its processes when closed.
///
/// The ports 7001 to 7009, 8080 to 8089 and 50051 to 50059 stand for free ones. A server that is
/// given no port takes a free one, and has no HTTP.
final class RecipeShell implements Closeable {
    private static final Pattern PORT = Pattern.compile("\\b(700[1-9]|808\\d|5005[1-9])\\b");
    private static final int PORTS = 28;

    private final Path directory;
    private final List<Integer> freePorts = Ports.free(PORTS);
    private final Map<String, Integer> ports = new HashMap<>();
    private final Process shell;
    private final Writer input;
    private int commands;

    RecipeShell(Path directory) throws IOException {
        this.directory = directory;
        Files.createDirectories(directory.resolve("transcript"));
        install("bin", TrainedBuild.BUILD);
        ProcessBuilder bash = new ProcessBuilder("bash")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(file("shell").toFile());
        bash.environment().keySet().retainAll(List.of("PATH"));
        bash.environment().putAll(Map.of("HOME", directory.toString(), "LC_ALL", "C.UTF-8"));
        bash.environment().put("LONGBOAT_URL", localized("longboat://localhost:50051"));
        this.shell = bash.start();
        this.input = shell.outputWriter();
    }

    /// Puts `lbserver` and `lbclient` of a build into a folder of the directory.
    void install(String folder, Build build) throws IOException {
        Path bin = Files.createDirectories(directory.resolve(folder));
        script(
                bin.resolve("lbserver"),
                "LB_PORT=${LB_PORT:-0} LB_HTTP_PORT=${LB_HTTP_PORT:-off} LB_BALLAST=0",
                build.command(LbServer.class.getName(), List.of()));
        script(
                bin.resolve("lbclient"),
                "LB_TIMEOUT=${LB_TIMEOUT:-60s}",
                build.command(LbClient.class.getName(), List.of()));
    }

    private static void script(Path file, String variables, List<String> command) throws IOException {
        String words = command.stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
        Files.writeString(file, "#!/bin/sh\nexport " + variables + "\nexec " + words + " \"$@\"\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    void export(Map<String, String> variables) throws IOException {
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            run("export " + variable.getKey() + "=" + variable.getValue());
        }
    }

    /// Runs the recipe under a heading of `docs/cluster.md`.
    void follow(String heading) throws IOException {
        follow("docs/cluster.md", heading);
    }

    void follow(String page, String heading) throws IOException {
        for (Recipe.Step step :
                Recipe.of(Files.readString(root().resolve(page)), heading).steps()) {
            run(step);
        }
    }

    /// Runs a command as if it stood in a recipe, and returns what it has printed.
    ///
    /// @param shown see [Recipe.Step]
    String run(String command, String... shown) throws IOException {
        return run(new Recipe.Step(command, List.of(shown)));
    }

    private String run(Recipe.Step written) throws IOException {
        Recipe.Step step = new Recipe.Step(
                localized(written.command()),
                written.shown().stream().map(this::localized).toList());
        boolean succeeded;
        try {
            succeeded = step.isRepeated() ? repeat(step) : succeeds(step);
        } catch (ConditionTimeoutException _) {
            succeeded = false;
        }
        assertThat(succeeded)
                .as(
                        "%s%nmust succeed and print %s. All commands so far:%n%s",
                        step.command(), step.shown(), transcript())
                .isTrue();
        return read(commands + ".out");
    }

    private boolean repeat(Recipe.Step step) {
        await().atMost(Processes.PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(3))
                .pollInSameThread()
                .until(() -> succeeds(step));
        return true;
    }

    /// A background job goes on writing to the output file of its command.
    private boolean succeeds(Recipe.Step step) throws IOException {
        int number = ++commands;
        Files.writeString(file(number + ".in"), step.command() + "\n");
        input.write(". '%1$s.in' </dev/null >'%1$s.out' 2>&1; echo $? >'%1$s.exit'\n".formatted(file("" + number)));
        input.flush();
        await().atMost(Processes.PATIENCE).until(() -> read(number + ".exit").endsWith("\n"));
        return read(number + ".exit").equals("0\n") && step.isShownIn(read(number + ".out"));
    }

    /// Returns a text with the free ports in place of those of the manual.
    String localized(String text) {
        return PORT.matcher(text)
                .replaceAll(port -> "" + ports.computeIfAbsent(port.group(), _ -> freePorts.get(ports.size())));
    }

    /// Returns all commands so far, with what they and their background jobs have printed.
    String transcript() throws IOException {
        StringBuilder text = new StringBuilder(read("shell"));
        for (int number = 1; number <= commands; number++) {
            text.append("$ ").append(read(number + ".in")).append(read(number + ".out"));
        }
        return text.toString();
    }

    private Path file(String name) {
        return directory.resolve("transcript").resolve(name);
    }

    private String read(String name) throws IOException {
        return Files.exists(file(name)) ? new String(Files.readAllBytes(file(name)), UTF_8) : "";
    }

    /// Returns the root of the repository.
    static Path root() {
        Path path = Path.of("").toAbsolutePath();
        while (!Files.exists(path.resolve("mvnw"))) {
            path = Objects.requireNonNull(path.getParent(), "no mvnw above the working directory");
        }
        return path;
    }

    @Override
    public void close() {
        List<ProcessHandle> started = shell.descendants().toList();
        started.forEach(ProcessHandle::destroyForcibly);
        started.forEach(process -> process.onExit().join());
        shell.destroyForcibly().onExit().join();
    }
}
