package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Lease;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.View;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The recipes of the manual that lead from a single server to a cluster, and from its last
/// node to a new one, work with real processes.
@Tag("ci")
final class PassageRecipesTest {
    private static final String GROWING = "From one server to three";
    private static final String RECOVERING = "When most disks are lost";
    private static final int KEYS = 50;

    @TempDir
    private Path directory;

    @Test
    void serverGrowsToThree_losesTwoDisks_andHasThreeNodesAgain() throws IOException {
        try (RecipeShell shell = new RecipeShell(directory)) {
            shell.follow(GROWING);
            Lease lease;
            long first;
            long last;
            try (LongboatClient survivor = connect(shell, "localhost:50053")) {
                lease = survivor.grant(Duration.ofHours(1));
                first = survivor.put("key/0", "first").revision();
                for (int i = 0; i < KEYS; i++) {
                    survivor.put(Operation.put("key/" + i, "last").living(Lifetime.ofLease(lease.id())));
                }
                last = survivor.stat().revision();
            }

            shell.run("kill -9 $n1 $n2; kill $n3; wait; rm -r data/n1 data/n2");
            shell.follow("docs/recovery.md", RECOVERING);

            try (LongboatClient other = connect(shell, "localhost:50052")) {
                assertThat(other.prefix("key/").stream()
                                .map(pair -> pair.value().text()))
                        .hasSize(KEYS)
                        .containsOnly("last");
                assertThat(other.get(Key.of("key/0"), View.at(first))
                                .orElseThrow()
                                .value()
                                .text())
                        .isEqualTo("first");
                assertThat(other.revoke(lease.id())).isEqualTo(KEYS);
                assertThat(other.put("later", "yes").revision()).isGreaterThan(last + 1_000_000);
            }
        }
    }

    /// A token of the single server is good in both clusters.
    @Test
    @Tag("long")
    void secureServer_keepsItsUsers_onBothPassages() throws IOException {
        try (RecipeShell shell = new RecipeShell(directory)) {
            shell.run(
                    "head -c 32 /dev/urandom | base64 >secret; echo the-first-password >password; chmod 600 secret password");
            shell.run("bin/lbserver --secure --root-password-file password --data single --port 50051 & server=$!");
            logIn(shell, "single");
            shell.run("bin/lbclient set greeting hello; kill $server; wait $server");

            startThree(shell, "single");
            shell.run("bin/lbclient set greeting again --port 50053");
            shell.run("kill -9 $n1 $n2 $n3; wait; bin/lbserver recover --data data/n3 --to recovered; rm -r data");

            startThree(shell, "recovered");
            shell.run("bin/lbclient get greeting --port 50052", "again");
        }
    }

    private static void startThree(RecipeShell shell, String source) throws IOException {
        for (int node = 1; node <= 3; node++) {
            shell.run(("bin/lbserver --secure --cluster-secret-file secret --found-from " + source
                            + " --cluster n1=127.0.0.1:7001,n2=127.0.0.1:7002,n3=127.0.0.1:7003"
                            + " --node n%1$d --port 5005%1$d & n%1$d=$!")
                    .formatted(node));
        }
        shell.run("export LONGBOAT_CA=data/n1/tls/authority.crt");
        shell.run("bin/lbclient cluster status   # repeat until it is healthy", "Healthy. One more node may fail.");
    }

    private static void logIn(RecipeShell shell, String data) throws IOException {
        shell.run("export LONGBOAT_CA=" + data + "/tls/authority.crt");
        shell.run("bin/lbclient login root --password-file password   # repeat until the server is up");
        shell.run("export LONGBOAT_TOKEN=$(bin/lbclient token add)");
    }

    private static LongboatClient connect(RecipeShell shell, String server) {
        return LongboatClient.connect(shell.localized(server), ClientOptions.DEFAULTS.deadline(Processes.PATIENCE));
    }
}
