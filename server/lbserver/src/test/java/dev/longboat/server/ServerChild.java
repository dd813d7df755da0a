package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.testkit.HangTimeout;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// An `lbserver` in a process of its own, on a free port and without HTTP, unless the options say
/// otherwise. Confined to the test's thread. Closing it kills the process.
final class ServerChild implements AutoCloseable {
    private static final Pattern READY = Pattern.compile("ready on 127\\.0\\.0\\.1:(\\d+) in \\d+\\.\\d\\d s");

    private final Process process;
    private final Path log;
    private final List<String> screen = new ArrayList<>();
    private int port;

    private ServerChild(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /// How the virtual machine of a server is run. Immutable.
    ///
    /// @param fileBlocksMax the size of the largest file that it may write, in units of 512 bytes,
    ///     or `unlimited`
    /// @param classPath where it finds its classes
    record Machine(String heap, String network, String fileBlocksMax, String classPath) {
        static final Machine USUAL = new Machine("512m", "512m", "unlimited", System.getProperty("java.class.path"));

        /// Returns the usual machine with these limits on heap, network memory and files.
        static Machine of(String heap, String network, String fileBlocksMax) {
            return new Machine(heap, network, fileBlocksMax, USUAL.classPath());
        }

        /// Returns the usual machine without the parts of the class path that have `name` in their
        /// path.
        static Machine without(String name) {
            return new Machine(
                    USUAL.heap(),
                    USUAL.network(),
                    USUAL.fileBlocksMax(),
                    Arrays.stream(USUAL.classPath().split(":", -1))
                            .filter(part -> !part.contains(name))
                            .collect(Collectors.joining(":")));
        }
    }

    /// Starts a server and waits until it is ready.
    static ServerChild start(Path directory, String... options) throws IOException {
        return start(Machine.USUAL, directory, options);
    }

    /// Starts a server and waits until it is ready.
    static ServerChild start(Machine machine, Path directory, String... options) throws IOException {
        return launch(machine, directory, options).ready();
    }

    /// Waits until the server is ready.
    ServerChild ready() throws IOException {
        BufferedReader out = process.inputReader();
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            screen.add(line);
            Matcher ready = READY.matcher(line);
            if (ready.matches()) {
                port = Integer.parseInt(ready.group(1));
                return this;
            }
        }
        throw new IOException("the server ended: " + log());
    }

    /// Starts a server and does not wait.
    static ServerChild launch(Path directory, String... options) throws IOException {
        return launch(Machine.USUAL, directory, options);
    }

    /// Starts a server and does not wait.
    static ServerChild launch(Machine machine, Path directory, String... options) throws IOException {
        return launch(machine, Map.of(), directory, options);
    }

    /// Starts a server that knows only the host names of a file, and does not wait.
    static ServerChild launchWithHosts(Path hosts, Path directory, String... options) throws IOException {
        return launch(Machine.USUAL, Map.of("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + hosts), directory, options);
    }

    /// Starts a server that takes this for the name of its operating system, and does not wait.
    static ServerChild launchOn(String system, Path directory) throws IOException {
        return launch(Machine.USUAL, Map.of("JDK_JAVA_OPTIONS", "'-Dos.name=" + system + "'"), directory);
    }

    /// Starts a server that sees this many cores, and waits until it is ready.
    static ServerChild startWithCores(int cores, Machine machine, Path directory, String... options)
            throws IOException {
        return launch(machine, Map.of("JDK_JAVA_OPTIONS", "-XX:ActiveProcessorCount=" + cores), directory, options)
                .ready();
    }

    /// Starts a server with more environment variables, and does not wait.
    static ServerChild launch(Machine machine, Map<String, String> variables, Path directory, String... options)
            throws IOException {
        Path log = Files.createTempFile("lbserver", ".log");
        List<String> command = new ArrayList<>(List.of(
                "/bin/sh",
                "-c",
                "ulimit -f " + machine.fileBlocksMax() + " && exec \"$@\"",
                "sh",
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx" + machine.heap(),
                "-XX:MaxDirectMemorySize=" + machine.network(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                machine.classPath(),
                LbServer.class.getName(),
                "--data",
                directory.toString()));
        if (Arrays.stream(options).noneMatch(option -> option.startsWith("--memory"))) {
            command.add("--memory=64MiB");
        }
        if (Arrays.stream(options).noneMatch(option -> option.startsWith("--port"))) {
            command.add("--port=0");
        }
        if (Arrays.stream(options).noneMatch(option -> option.startsWith("--http-port"))) {
            command.add("--http-port=off");
        }
        command.addAll(List.of(options));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("LB_"));
        builder.environment().putAll(variables);
        return new ServerChild(builder.start(), log);
    }

    int port() {
        return port;
    }

    String endpoint() {
        return "localhost:" + port;
    }

    /// Returns the value of a series, once the server serves HTTP.
    double metric(String series) {
        Matcher address = Pattern.compile("http://[\\w.]+:(\\d+)").matcher(String.join("\n", screen));
        assertThat(address.find()).as("%s", screen).isTrue();
        URI metrics = URI.create("http://127.0.0.1:" + address.group(1) + "/metrics");
        String page = await().ignoreExceptions()
                .until(
                        () -> {
                            try (InputStream in = metrics.toURL().openStream()) {
                                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
                            }
                        },
                        text -> !text.isEmpty());
        return page.lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .sum();
    }

    List<String> screen() {
        return screen;
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    /// Sends SIGTERM.
    void terminate() {
        process.destroy();
    }

    /// Sends SIGKILL and waits for the end.
    void kill() {
        process.destroyForcibly();
        exitStatus();
    }

    int exitStatus() {
        try {
            if (!process.waitFor(HangTimeout.SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("the server does not end");
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() throws IOException {
        kill();
        Files.deleteIfExists(log);
    }
}
