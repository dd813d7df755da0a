package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster of [the last release][Build#lastRelease] is upgraded under load, by the recipe in
/// `docs/cluster.md`.
@Tag("long")
final class RollingUpgradeTest {
    private static final String NODES = "n1=127.0.0.1:7001,n2=127.0.0.1:7002,n3=127.0.0.1:7003";
    private static final String SERVERS = "localhost:50051,localhost:50052,localhost:50053";
    private static final String STATUS = "bin/lbclient cluster status   # repeat until it is healthy";
    private static final String HEALTHY = "Healthy. One more node may fail.";
    private static final long FAR_REVISION = 1_000_000_000;

    @TempDir
    private Path directory;

    @Test
    void plainCluster_isUpgradedNodeByNode_andLosesNothing() throws IOException {
        upgrade(false);
    }

    @Test
    void secureCluster_isUpgradedNodeByNode_andLosesNothing() throws IOException {
        upgrade(true);
    }

    private void upgrade(boolean isSecure) throws IOException {
        try (RecipeShell shell = new RecipeShell(directory)) {
            shell.install("old", Build.lastRelease());
            ClientOptions options = isSecure ? startSecure(shell) : startPlain(shell);
            shell.run(STATUS, HEALTHY);
            try (LongboatClient client = LongboatClient.connect(shell.localized(SERVERS), options);
                    UpgradeLoad load = new UpgradeLoad(client)) {
                load.awaitProgress();
                tryTheNewReleaseAndGoBack(shell, load, options);

                shell.follow("docs/cluster.md", "Upgrading");

                load.awaitProgress();
                for (String server : shell.localized(SERVERS).split(",", -1)) {
                    try (LongboatClient one = LongboatClient.connect(server, options)) {
                        load.checkAt(one);
                    }
                }
                assertThat(client.advanceRevision(FAR_REVISION)).isGreaterThanOrEqualTo(FAR_REVISION);
            }
            shell.run("kill $n3; wait $n3; bin/lbserver verify --data data/n3", "verdict sound");
        }
    }

    /// While the others are not upgraded, a node uses nothing new, as a follower or as the leader.
    private static void tryTheNewReleaseAndGoBack(RecipeShell shell, UpgradeLoad load, ClientOptions options)
            throws IOException {
        shell.run("kill $n1; wait $n1; bin/lbserver $OPTIONS1 --etcd-port 8080 & n1=$!");
        shell.run(STATUS, HEALTHY + " New features wait until n2 and n3 are upgraded.");
        try (LongboatClient first = LongboatClient.connect(shell.localized("localhost:50051"), options)) {
            for (String leader : List.of("n2", "n1")) {
                await().atMost(Processes.PATIENCE).ignoreExceptions().until(() -> {
                    first.cluster().transfer(leader);
                    return true;
                });
                first.grant(Duration.ofHours(1));
                commitLargeAtEveryNode(shell, options);
                if (options.equals(ClientOptions.DEFAULTS)) {
                    callEtcd(shell);
                }
                load.awaitProgress();
            }
        }
        shell.run("kill $n1; wait $n1; old/lbserver $OPTIONS1 & n1=$!");
        shell.run(STATUS, HEALTHY);
    }

    /// Followers of either release forward the request that the feature 0x800 announces.
    private static void commitLargeAtEveryNode(RecipeShell shell, ClientOptions options) {
        for (String server : shell.localized(SERVERS).split(",", -1)) {
            try (LongboatClient one = LongboatClient.connect(server, options)) {
                one.put("queue/job", server);
                assertThat(one.takeFirst("queue/").orElseThrow().value().text()).isEqualTo(server);
                assertThat(one.get("queue/job")).isEmpty();
            }
        }
    }

    private static void callEtcd(RecipeShell shell) throws IOException {
        String curl = Installed.program("curl", "curl") + " -sS http://127.0.0.1:8080/v3/kv/";
        shell.run(curl + "put -d '{\"key\": \"YQ==\", \"value\": \"Yg==\"}'", "…\"revision\"…");
    }

    private static ClientOptions startPlain(RecipeShell shell) throws IOException {
        for (int node = 1; node <= 3; node++) {
            start(shell, node, "--node n" + node + " --cluster " + NODES);
        }
        shell.run("export LONGBOAT_URL=longboat://" + SERVERS);
        return ClientOptions.DEFAULTS;
    }

    private ClientOptions startSecure(RecipeShell shell) throws IOException {
        start(shell, 1, "--secure --node n1 --cluster " + NODES);
        String screen = shell.run("cat n1.log   # repeat until it is ready", "ready on …");
        List<String> tickets = found("--ticket (\\S+)", screen);
        for (int node = 2; node <= 3; node++) {
            start(shell, node, "--join 127.0.0.1:7001 --ticket " + tickets.get(node - 2));
        }
        Files.writeString(
                directory.resolve("password"),
                found("has the password +(\\S+)", screen).getFirst());
        shell.run("export LONGBOAT_CA=data/n1/tls/authority.crt");
        shell.run("bin/lbclient login root --password-file password");
        String token = shell.run("bin/lbclient token add 2>/dev/null").strip();
        shell.run("export LONGBOAT_URL=longboat://" + SERVERS + " LONGBOAT_TOKEN=" + token);
        return ClientOptions.DEFAULTS
                .withTrust(directory.resolve("data/n1/tls/authority.crt"))
                .withToken(token);
    }

    private static void start(RecipeShell shell, int node, String options) throws IOException {
        shell.run("OPTIONS%1$d='%2$s --data data/n%1$d --port 5005%1$d'".formatted(node, options));
        shell.run("old/lbserver $OPTIONS%1$d > >(tee n%1$d.log) & n%1$d=$!".formatted(node));
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
