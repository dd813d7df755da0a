package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.ClusterCalls.HealthCondition;
import dev.longboat.client.LongboatClient;
import dev.longboat.releases.Build;
import dev.longboat.releases.Processes;
import dev.longboat.server.LbServer;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A store as its operator has it: one server or three, their options, and the ways to call them.
/// Confined to one thread at a time. Lifetime: ends its processes and all that it owns when closed.
final class Deployment implements Closeable {
    static final String ROOT_PASSWORD = "the password of root";

    private final Path directory;
    private final Random random;
    private final Fate fate = new Fate();
    private final List<Server> machines = new ArrayList<>();
    private final Map<String, String> options = new LinkedHashMap<>();
    private final Deque<Closeable> owned = new ArrayDeque<>();
    private final PrintStream transcript;
    private Build build;
    private Set<String> unknownOptions = Set.of();
    private boolean isCluster;
    private int starts;
    private String token = "";
    private @Nullable LongboatClient client;
    private @Nullable EtcdClient etcdApi;
    private @Nullable EtcdClient etcd;

    Deployment(Path directory, Build build, Random random) throws IOException {
        this.build = build;
        this.directory = directory;
        this.random = random;
        this.transcript = new PrintStream(directory.resolve("transcript").toFile(), UTF_8);
        for (String name : List.of("n1", "n2", "n3")) {
            machines.add(own(new Server(name, directory)));
        }
    }

    Path directory() {
        return directory;
    }

    /// Chooses among the variants of an event.
    Random random() {
        return random;
    }

    /// Returns the option for a short jump of the revision, or nothing for the usual one.
    String drawJump() {
        return random.nextInt(3) == 0 ? " --revision-bump 1000000000" : "";
    }

    Fate fate() {
        return fate;
    }

    <T extends Closeable> T own(T companion) {
        owned.push(companion);
        return companion;
    }

    void note(Object line) {
        transcript.println(Instant.now() + " " + line);
    }

    /// Sets an option for the next start.
    void set(String option, Object value) {
        options.put(option, value.toString());
    }

    void unset(String option) {
        options.remove(option);
    }

    /// Returns whether the installed program has an option.
    boolean knows(String option) {
        return !unknownOptions.contains(option);
    }

    Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }

    /// Chooses the program for the next start.
    ///
    /// @param unknown the options that it does not have yet
    void install(Build program, String... unknown) {
        build = program;
        unknownOptions = Set.of(unknown);
    }

    boolean isCluster() {
        return isCluster;
    }

    List<Server> servers() {
        return machines.subList(0, isCluster ? machines.size() : 1);
    }

    /// Returns the single server, or the first node.
    Server first() {
        return machines.getFirst();
    }

    /// Gives all stopped servers new directories, and returns the former one of the first.
    Path replaceDisks(boolean asCluster) {
        isCluster = asCluster;
        fate.jump();
        return machines.stream().map(Server::replaceDisk).toList().getFirst();
    }

    void start() throws IOException {
        start(servers(), "");
    }

    /// Starts servers, and waits until all serve.
    ///
    /// @param once options for this start alone
    void start(List<Server> stopped, String once) throws IOException {
        launch(stopped, once);
        for (Server server : stopped) {
            server.awaitReady();
        }
        reconnect();
        if (isCluster) {
            eventually(() -> assertThat(attempt("cluster status -o json").json().path("nodes"))
                    .hasSize(machines.size())
                    .allMatch(node -> node.path("voter").asBoolean(false)
                            && node.path("ready").asBoolean(false)));
        }
    }

    /// Starts the single server, which must refuse that, and returns its log.
    String startInVain() throws IOException {
        launch(servers(), "");
        return first().awaitEnd();
    }

    private void launch(List<Server> stopped, String once) throws IOException {
        String shared = options.entrySet().stream()
                .filter(option -> !unknownOptions.contains(option.getKey()))
                .map(option -> option.getKey() + " " + option.getValue())
                .collect(Collectors.joining(" ", once + " ", ""));
        String nodes =
                machines.stream().map(it -> it.name() + "=" + it.peerAddress()).collect(Collectors.joining(","));
        for (Server server : stopped) {
            starts++;
            note("starting " + server.data() + " " + shared);
            server.launch(build, isCluster ? shared + " --node " + server.name() + " --cluster " + nodes : shared);
        }
    }

    /// Returns how many servers have been started so far.
    int starts() {
        return starts;
    }

    /// Root logs in once, since its token must outlast every event.
    private void reconnect() {
        disconnect();
        if (token.isEmpty() && options.containsKey("--root-password-file")) {
            try (LongboatClient nobody = connect("")) {
                token = nobody.access()
                        .login("root", ROOT_PASSWORD, Duration.ofDays(1))
                        .token();
            }
        }
        client = connect(token);
        etcdApi = new EtcdClient(first().etcdPort(), token);
    }

    private void disconnect() {
        Optional.ofNullable(client).ifPresent(LongboatClient::close);
        Optional.ofNullable(etcdApi).ifPresent(EtcdClient::close);
    }

    void stop() throws IOException {
        note("stopping");
        for (Server server : servers()) {
            server.stop();
        }
    }

    void kill() {
        note("killing");
        servers().forEach(Server::close);
    }

    /// Returns a client with all rights, which lasts until the next start.
    LongboatClient client() {
        return Objects.requireNonNull(client);
    }

    /// Returns a client with all rights, which an application keeps through all events.
    LongboatClient lastingClient() {
        LongboatClient lasting = LongboatClient.connect(first().address(), clientOptions(token));
        own(lasting::close);
        return lasting;
    }

    LongboatClient connect(String withToken) {
        return LongboatClient.connect(addresses(), clientOptions(withToken));
    }

    private static ClientOptions clientOptions(String token) {
        return ClientOptions.DEFAULTS
                .deadline(Waits.PATIENCE)
                .retryAttemptsMax(50)
                .withToken(token);
    }

    private String addresses() {
        return servers().stream().map(Server::address).collect(Collectors.joining(","));
    }

    Optional<String> get(String key) {
        return client().get(key).map(pair -> pair.value().text());
    }

    long revision() {
        return client().stat().revision();
    }

    /// Returns the store's own etcd API.
    EtcdClient etcdApi() {
        return Objects.requireNonNull(etcdApi);
    }

    /// Returns a real etcd beside the store, which the first call starts.
    EtcdClient etcd() throws IOException {
        if (etcd == null) {
            etcd = own(new EtcdClient(own(Processes.startEtcd(directory)).port(), ""));
        }
        return etcd;
    }

    /// Returns whether the store only has a copy of a key, which lives in [#etcd].
    boolean follows(String key) {
        return options.containsKey("--follow")
                && fate.switchedAt() == 0
                && key.startsWith(option("--follow-prefix").orElse(""));
    }

    /// Returns where the clients of etcd keep a key now.
    EtcdClient homeOf(String key) throws IOException {
        return follows(key) ? etcd() : etcdApi();
    }

    /// Runs `lbclient`, which must succeed.
    Output run(String line) {
        return attempt(line).exitedWith(0);
    }

    /// Runs `lbclient`.
    Output attempt(String line) {
        Output output = Output.ofClient(
                line,
                Map.of(
                        "LB_ENDPOINT",
                        addresses(),
                        "LONGBOAT_TOKEN",
                        token,
                        "LB_TIMEOUT",
                        Waits.PATIENCE.toSeconds() + "s",
                        "XDG_CONFIG_HOME",
                        directory.toString()));
        note(output);
        return output;
    }

    /// Runs a command of `lbserver` that starts no server.
    Output offline(String line) throws IOException {
        Process process = build.program(directory, LbServer.class.getName(), Output.words(line))
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        Output output = new Output("lbserver " + line, process.onExit().join().exitValue(), printed, "");
        note(output);
        return output;
    }

    List<HealthCondition> health() {
        return client().cluster().health();
    }

    /// Returns whether the operator has been told of damage, so that commands may report it too.
    boolean reportsDamage() {
        return health().stream().anyMatch(condition -> condition.name().equals("damage"));
    }

    @Override
    public void close() throws IOException {
        disconnect();
        for (Closeable companion : owned) {
            companion.close();
        }
        transcript.close();
    }
}
