package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.cli.LbClient;
import dev.longboat.releases.life.TrainedBuild;
import dev.longboat.rig.Child;
import dev.longboat.rig.Peer;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.Tool;
import dev.longboat.server.LbServer;
import dev.longboat.testkit.HangTimeout;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Runs `lbserver` and `lbclient` of a build as processes, in a directory. Confined to one
/// thread. Lifetime: ends its servers when closed.
public final class Processes implements Closeable {
    static final Duration PATIENCE = HangTimeout.DURATION;

    private static final Pattern REASON = Pattern.compile("\\(([A-Z_]+)\\)$");

    /// Prints `0`, which marks where an answer begins.
    private static final String MARKER = "getprefix none/ --count -o raw";

    private final Path directory;
    private final Build build;
    private final List<Child> servers = new ArrayList<>();

    /// How much of each log is from earlier processes.
    private final Map<String, Integer> loggedBefore = new HashMap<>();

    /// What `lbclient` printed, and its exit code.
    record Result(int exitCode, List<String> lines) {}

    public Processes(Path directory) {
        this(directory, TrainedBuild.BUILD);
    }

    public Processes(Path directory, Build build) {
        this.directory = directory;
        this.build = build;
    }

    /// Starts a real etcd in a directory, after installing it if needed.
    public static ServerProcess startEtcd(Path directory) throws IOException {
        if (Peer.ETCD.missing().isPresent()) {
            Tool.of(Build.root().resolve("scripts/etcd-tool").toString(), "etcd")
                    .run();
        }
        return Peer.ETCD
                .launch(directory.resolve("etcd"), directory.resolve("etcd.log"))
                .awaited(Key.of("absent"), PATIENCE);
    }

    /// Starts a server on a directory below this one.
    public void launch(String data, int port, String... options) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("--data", directory.resolve(data).toString()));
        arguments.addAll(List.of("--port", "" + port, "--http-port", "off", "--ballast", "0"));
        arguments.addAll(List.of(options));
        loggedBefore.put(
                data, Files.exists(log(data)) ? Files.readString(log(data)).length() : 0);
        servers.add(new Child(command(LbServer.class, arguments), Map.of(), log(data)));
    }

    /// Waits until the server of a directory listens, and returns what it has printed.
    public String awaitReady(String data) throws IOException {
        await().atMost(PATIENCE)
                .dontCatchUncaughtExceptions()
                .failFast(() ->
                        assertThat(servers).as(Files.readString(log(data))).allMatch(Child::isAlive))
                .until(() ->
                        Files.readString(log(data)).indexOf("\nready on ", loggedBefore.getOrDefault(data, 0)) >= 0);
        return Files.readString(log(data));
    }

    /// Stops all servers as an operator does, and fails unless they exit with 0.
    public void stop() throws IOException {
        for (Child server : servers) {
            server.stop(0);
            server.close();
        }
    }

    /// Waits until all servers have ended, and returns what that of a directory has printed.
    public String awaitEnd(String data) throws IOException {
        await().atMost(PATIENCE).until(() -> servers.stream().noneMatch(Child::isAlive));
        return Files.readString(log(data));
    }

    /// Runs `lbclient`.
    ///
    /// @param input its standard input
    Result client(Map<String, String> environment, List<String> input, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command(LbClient.class, List.of(arguments)))
                .redirectInput(Files.write(directory.resolve("input"), input).toFile())
                .redirectOutput(directory.resolve("output").toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("LB_") || name.startsWith("LONGBOAT_"));
        builder.environment().putAll(Map.of("XDG_CONFIG_HOME", directory.toString(), "LB_LANG", "en"));
        builder.environment().put("LB_TIMEOUT", PATIENCE.toSeconds() + "s");
        builder.environment().putAll(environment);
        int exitCode = builder.start().onExit().join().exitValue();
        return new Result(exitCode, Files.readAllLines(directory.resolve("output")));
    }

    /// Gives the recorded commands to `lbclient`, and fails unless it answers as the release did.
    void checkReadsBack(Recording recording, Map<String, String> environment) throws IOException {
        ReadBack recorded = ReadBack.of(recording);
        List<String> input = recorded.commands().stream()
                .flatMap(command -> Stream.of(MARKER, command + " -o ndjson"))
                .toList();
        List<String> output =
                client(environment, input, "shell", "--keep-going").lines();
        assertThat(output).filteredOn("0"::equals).as("%.500s", output).hasSameSizeAs(recorded.commands());
        Map<String, List<JsonNode>> answers = new HashMap<>();
        Iterator<String> commands = recorded.commands().iterator();
        List<JsonNode> answer = new ArrayList<>();
        for (String line : output) {
            if (line.equals("0")) {
                answer = answers.computeIfAbsent(commands.next(), _ -> new ArrayList<>());
            } else {
                answer.add(document(line));
            }
        }
        recorded.check(command -> answers.getOrDefault(command, List.of()));
    }

    private static JsonNode document(String line) {
        if (!line.startsWith("lbclient:")) {
            return ReadBack.JSON.readTree(line);
        }
        Matcher reason = REASON.matcher(line);
        return ReadBack.error(reason.find() ? reason.group(1) : "");
    }

    private Path log(String data) {
        return directory.resolve(data + ".log");
    }

    private List<String> command(Class<?> main, List<String> arguments) {
        return build.command(main.getName(), arguments);
    }

    @Override
    public void close() {
        servers.forEach(Child::close);
    }
}
