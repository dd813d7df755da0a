package dev.longboat.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.cli.LbClient;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Peer;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.Tool;
import dev.longboat.testkit.HangTimeout;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// A real etcd with the key `/app/first`, and a server with users that follows it. Confined to one
/// thread.
final class FollowingServer implements AutoCloseable {
    static final String PASSWORD = "a long password";

    private final Path tools;
    private final ServerProcess etcd;
    private final Path directory;
    private ConsoleServer server;
    private final String token;
    private LongboatClient client;
    private int marks;

    FollowingServer(Path directory, String... options) throws IOException {
        tools = Path.of(Tool.of("../../scripts/etcd-tool", "etcd")
                .run()
                .lines()
                .toList()
                .getLast());
        this.directory = directory;
        Files.writeString(directory.resolve("password"), PASSWORD);
        etcd = Peer.ETCD.launch(directory.resolve("etcd"), directory.resolve("etcd.log"));
        try {
            await().ignoreExceptions()
                    .until(() -> etcdctl("put", "/app/first", "first").equals("OK"));
            server = start(options);
        } catch (IOException | RuntimeException e) {
            etcd.close();
            throw e;
        }
        token = login("root");
        client = server.client(token);
        await().until(() -> client.get("/app/first").isPresent());
    }

    private ConsoleServer start(String... options) throws IOException {
        Stream<String> always = Stream.of("--follow=" + url(), "--root-password-file=" + directory.resolve("password"));
        return new ConsoleServer(
                directory.resolve("data"),
                Stream.concat(always, Stream.of(options)).toArray(String[]::new));
    }

    void restart(String... options) throws IOException {
        restartAfter(_ -> {}, options);
    }

    /// @param meanwhile gets the directory of the stopped store
    void restartAfter(Consumer<Path> meanwhile, String... options) throws IOException {
        client.close();
        server.close();
        meanwhile.accept(directory.resolve("data"));
        server = start(options);
        client = server.client(token);
    }

    String url() {
        return "etcd://127.0.0.1:" + etcd.port();
    }

    ConsoleServer server() {
        return server;
    }

    LongboatClient client() {
        return client;
    }

    String login(String user) {
        try (LongboatClient guest = server.client()) {
            return guest.access().login(user, PASSWORD, Duration.ofHours(1)).token();
        }
    }

    String etcdctl(String... arguments) throws IOException {
        return etcdctlAt(etcd.port(), arguments);
    }

    String etcdctlAt(int port, String... arguments) throws IOException {
        Stream<String> program = Stream.of(
                tools.resolve("etcdctl").toString(),
                "--endpoints=127.0.0.1:" + port,
                "--command-timeout=1m",
                "--dial-timeout=1m");
        return new Tool(Stream.concat(program, Stream.of(arguments)).toList()).run();
    }

    /// Compacts all of etcd's history.
    void compact() throws IOException {
        String written = etcdctl("put", "/other", "1", "-wjson");
        etcdctl(
                "compact",
                JsonMapper.shared().readTree(written).at("/header/revision").toString());
    }

    /// Returns the keys and values that etcd has with a prefix, with spaces between them.
    String inEtcd(String prefix) throws IOException {
        return etcdctl("get", "--prefix", prefix).replace('\n', ' ');
    }

    /// Shows that the recording goes on, and returns a revision of the copy that has all so far.
    long caughtUp() throws IOException {
        String key = "/app/mark/" + marks++;
        etcdctl("put", key, "mark");
        return await().until(() -> client.get(key), Optional::isPresent)
                .orElseThrow()
                .version()
                .revision();
    }

    /// Returns the revision of the copy at which a key has last changed.
    long lastChange(String key) throws IOException {
        caughtUp();
        return client.history(HistoryQuery.of(Key.of(key))).events().getFirst().revision();
    }

    /// Runs `lbclient` as root, requires an exit code, and returns all that it has printed.
    String lbclient(int code, String line) {
        return lbclient(token, code, line, Optional.empty());
    }

    /// Like [#lbclient(int, String)] at a terminal, where something happens before the yes.
    String confirming(int code, String line, String... etcdctl) {
        return lbclient(token, code, line, Optional.of(new InputStream() {
            private final InputStream yes = new ByteArrayInputStream("yes\n".getBytes(UTF_8));

            @Override
            public int read() throws IOException {
                etcdctl(etcdctl);
                return yes.read();
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                etcdctl(etcdctl);
                return yes.read(target, offset, length);
            }
        }));
    }

    /// Runs `lbclient` as root, whether or not it leaves keys alone.
    String lbclientAnyway(String line) {
        return lbclient(token, Set.of(0, 5), line, Optional.empty());
    }

    String lbclient(String token, int code, String line, Optional<InputStream> terminal) {
        return lbclient(token, Set.of(code), line, terminal);
    }

    private String lbclient(String token, Set<Integer> codes, String line, Optional<InputStream> terminal) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int exit = LbClient.run(
                List.of(line.split(" ", -1)),
                new ProcessEnvironment(
                        terminal.orElseGet(InputStream::nullInputStream),
                        output,
                        new PrintStream(output, true, UTF_8),
                        Map.of(
                                "LB_ENDPOINT",
                                server.endpoint(),
                                "LONGBOAT_TOKEN",
                                token,
                                "LB_TIMEOUT",
                                HangTimeout.TEXT),
                        terminal.isPresent(),
                        false,
                        terminal.isPresent(),
                        ZoneOffset.UTC,
                        Words.ENGLISH));
        assertThat(exit).as("%s%n%s", line, output).isIn(codes);
        return output.toString(UTF_8).replaceAll(" +", " ");
    }

    @Override
    public void close() {
        client.close();
        server.close();
        etcd.close();
    }
}
