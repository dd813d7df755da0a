package dev.longboat.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.cli.LbClient;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.client.LongboatClient;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/// Servers in this process, and the terminal of their operator. Confined to one thread.
final class Installation {
    private final Path folder;
    private final List<AutoCloseable> owned = new CopyOnWriteArrayList<>();

    /// How a run of `lbclient` has ended. Immutable.
    record Ended(int code, String out, String err) {}

    Installation(Path folder) {
        this.folder = folder;
    }

    Path path(String name) {
        return folder.resolve(name);
    }

    /// Closes something at the end.
    <T extends AutoCloseable> T own(T resource) {
        owned.add(resource);
        return resource;
    }

    private ServerConfig config(String name, Map<Setting, ?> settings) throws ConfigException {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        Map<Setting, ?> usual = Map.of(
                Setting.DATA,
                path(name),
                Setting.LISTEN,
                "127.0.0.1",
                Setting.PORT,
                0,
                Setting.HTTP_PORT,
                0,
                Setting.MEMORY,
                "32MiB",
                Setting.BALLAST,
                0);
        usual.forEach((setting, value) -> given.put(setting, new Given(value.toString(), "test")));
        settings.forEach((setting, value) -> given.put(setting, new Given(value.toString(), "test")));
        return ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here());
    }

    /// Starts a single server in the directory of this name.
    RunningServer server(String name, Map<Setting, ?> settings) throws ConfigException, IOException {
        return own(RunningServer.start(config(name, settings), "test"));
    }

    RunningNode node(String name, Map<Setting, ?> settings) throws ConfigException, IOException {
        return own(RunningNode.start(config(name, settings), "test", new CompletableFuture<>())
                .orElseThrow());
    }

    /// Starts nodes of a list together, because they may wait for each other.
    List<RunningNode> nodes(String plan, String... names) throws InterruptedException {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            return threads
                    .invokeAll(Stream.of(names)
                            .<Callable<RunningNode>>map(
                                    name -> () -> node(name, Map.of(Setting.NODE, name, Setting.CLUSTER, plan)))
                            .toList())
                    .stream()
                    .map(Future::resultNow)
                    .toList();
        }
    }

    /// Runs `lbclient`. With TLS, it trusts the CA in the directory `ca`.
    Ended lbclient(RunningServer server, Map<String, String> variables, String... arguments) {
        Map<String, String> env = new HashMap<>(variables);
        env.put("HOME", folder.toString());
        env.put("LB_ENDPOINT", "127.0.0.1:" + server.listening().port());
        server.protection()
                .tls()
                .ifPresent(_ -> env.put("LONGBOAT_CA", path("ca/authority.crt").toString()));
        token(server).ifPresent(token -> env.put("LONGBOAT_TOKEN", token));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = LbClient.run(
                List.of(arguments),
                new ProcessEnvironment(
                        InputStream.nullInputStream(),
                        out,
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        env,
                        false,
                        false,
                        false,
                        ZoneOffset.UTC,
                        Words.ENGLISH));
        return new Ended(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private static Optional<String> token(RunningServer server) {
        return server.protection().password().map(password -> {
            try (LongboatClient client =
                    LongboatClient.connect("127.0.0.1:" + server.listening().port())) {
                return client.access().login("root", password, Duration.ZERO).token();
            }
        });
    }

    /// Runs a command of `lbclient` that must succeed, and returns its output.
    String run(RunningServer server, String command) {
        Ended ended = lbclient(server, Map.of(), command.split(" "));
        assertThat(ended.code()).as("%s: %s", command, ended).isZero();
        return ended.out();
    }

    void end() throws Exception {
        for (AutoCloseable resource : owned.reversed()) {
            resource.close();
        }
    }
}
