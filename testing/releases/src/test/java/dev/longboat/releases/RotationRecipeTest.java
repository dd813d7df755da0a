package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.cli.contexts.Contexts;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.ClusterCalls;
import dev.longboat.client.ClusterCalls.ClusterStatus;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replaces the CA of real processes by the recipe in `docs/security.md`.
@Tag("long")
final class RotationRecipeTest {
    private static final String SERVERS = "localhost:50051,localhost:50052,localhost:50053";
    private static final String ROTATE = "bin/lbclient cluster rotate-ca ";
    private static final String FRONT = "bin/lbserver --secure --front --node f1 --join 127.0.0.1:7001"
            + " --peer-address 127.0.0.1:7004 --port 50054 --cluster-secret-file old.secret --data ";
    private static final int WRITERS = 4;

    private final List<LongboatClient> clients = new ArrayList<>();
    private final List<UpgradeLoad> loads = new ArrayList<>();

    @TempDir
    private Path directory;

    private RecipeShell shell;

    @BeforeEach
    void openShell() throws IOException {
        shell = new RecipeShell(directory);
    }

    @AfterEach
    void stop() throws IOException {
        stopWriters();
        shell.close();
        System.out.println(shell.transcript());
    }

    private static List<Recipe.Step> recipe(String page, String heading) throws IOException {
        return Recipe.of(Files.readString(RecipeShell.root().resolve(page)), heading)
                .steps();
    }

    private void found() throws IOException {
        for (Recipe.Step step : recipe("docs/cluster.md", "A cluster with TLS")) {
            if (step.command().startsWith("kill")) {
                break;
            }
            shell.run(step.command());
        }
        awaitHealth();
    }

    private void awaitHealth() throws IOException {
        awaitCluster(cluster -> cluster.status().health() == ClusterStatus.Health.HEALTHY);
    }

    /// Asks from this process, which is much quicker than a start of `lbclient`.
    private void awaitCluster(Predicate<ClusterCalls> condition) throws IOException {
        String token = Contexts.of(Map.of("HOME", directory.toString()))
                .current()
                .orElseThrow()
                .token();
        ClientOptions root = ClientOptions.DEFAULTS
                .withTrust(directory.resolve("data/n1/tls/authority.crt"))
                .withToken(token);
        try (LongboatClient client = LongboatClient.connect(shell.localized(SERVERS), root)) {
            Awaitility.await()
                    .atMost(Processes.PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptionsInstanceOf(LongboatException.class)
                    .until(() -> condition.test(client.cluster()));
        }
    }

    private void restart(String signal, int... nodes) throws IOException {
        for (int node : nodes) {
            shell.run(
                    "kill -%2$s $n%1$d; wait $n%1$d; bin/lbserver --config node.yaml --node n%1$d --port 5005%1$d & n%1$d=$!"
                            .formatted(node, signal));
            awaitHealth();
        }
    }

    private LongboatClient connect() throws IOException {
        clients.add(LongboatClient.connect(
                shell.localized(SERVERS),
                ClientOptions.DEFAULTS
                        .deadline(Processes.PATIENCE)
                        .withTrust(directory.resolve("ca.crt"))
                        .withCertificate(directory.resolve("web.crt"), directory.resolve("web.key"))));
        return clients.getLast();
    }

    private void startWriters() throws IOException {
        LongboatClient client = connect();
        client.cluster().describe();
        for (int i = 0; i < WRITERS; i++) {
            loads.add(new UpgradeLoad(client, "load/" + loads.size() + "/"));
        }
    }

    private void stopWriters() {
        loads.forEach(UpgradeLoad::close);
        clients.forEach(LongboatClient::close);
    }

    @Test
    void rotationUnderLoad_failsNoWrite_andShutsOutTheCopyOfARemovedNode() throws IOException {
        found();
        // A front is the harder case: unlike a voter, it may come back after its removal.
        shell.run("cp cluster.secret old.secret; " + FRONT + "front & f1=$!");
        awaitCluster(cluster -> cluster.status().nodes().size() == 4);
        shell.run("kill $f1; wait $f1; cp -a front copy; bin/lbclient cluster remove f1", "…rotate-ca…");
        String asRoot = "LONGBOAT_CERT=root.crt LONGBOAT_CERT_KEY=root.key bin/lbclient get greeting";
        shell.run("bin/lbclient cert client root --ca copy/tls && " + asRoot, "hello");

        shell.run("printf '%s\\n' 'user set root --end-certificates' 'user add web --roles root --no-password'"
                + " 'cert client web --ca data/n1/tls' | bin/lbclient shell");
        startWriters();

        for (Recipe.Step step : recipe("docs/security.md", "Replacing the CA of a cluster")) {
            shell.run(step.command());
            if (step.command().contains("cluster.secret")) {
                restart("TERM", 1, 2, 3);
            } else if (step.command().contains("cert client")) {
                shell.run(ROTATE + "-o table", "web …yes");
                stopWriters();
                startWriters();
            }
            loads.getLast().awaitProgress();
        }
        stopWriters();
        LongboatClient reader = connect();
        for (UpgradeLoad load : loads) {
            assertThat(load.failures()).isEmpty();
            load.checkAt(reader);
        }
        System.out.println(loads.stream().mapToInt(UpgradeLoad::count).sum() + " writes, of which none failed");

        shell.run("bin/lbclient cert client root --ca copy/tls --force && ! " + asRoot, "…does not log you in…");
        shell.run(FRONT + "copy > copy.log 2>&1 & f1=$!");
        shell.run("cat copy.log   # repeat until it has tried", "…not from the authority of this cluster…");
        shell.run("kill $f1; wait $f1; rm -r copy/tls; " + FRONT + "copy > again.log 2>&1 & f1=$!");
        shell.run("cat again.log   # repeat until it has tried", "…its cluster secret differs…");
        assertThat(reader.cluster().status().nodes()).hasSize(3);
        shell.run("bin/lbclient backup --to saved; kill $f1; wait $f1; test -d saved");

        // The real front has missed the rotation, and its owner follows the advice.
        shell.run(ROTATE + "drop -o table", "…front server that is not listed still trusts the old CA…");
        shell.run("rm -r front/tls; " + FRONT.replace("old.secret", "cluster.secret") + "front & f1=$!");
        String asWeb = "LONGBOAT_CERT=web.crt LONGBOAT_CERT_KEY=web.key bin/lbclient get greeting";
        shell.run(asWeb + " --endpoint localhost:50054   # repeat until it has joined", "hello");
        shell.run("kill $f1 $n1 $n2 $n3; wait; cmp ca.crt front/tls/authority.crt");
        assertThat(filesWithTheKey())
                .hasSize(8)
                .allMatch(file -> file.matches("(data/n\\d|front)/tls/(authority.key|rotation)"));
    }

    /// Searches the stores, the backup and the logs for the new key, in DER and in Base64.
    private List<String> filesWithTheKey() throws IOException {
        String line = Files.readAllLines(directory.resolve("data/n1/tls/authority.key"))
                .get(1);
        byte[] start = Base64.getDecoder().decode(line);
        List<String> forms = new ArrayList<>(List.of(new String(start, StandardCharsets.ISO_8859_1)));
        // Base64 has three forms of the same bytes, depending on how many come before them.
        for (int from = 0; from < 3; from++) {
            forms.add(Base64.getEncoder().encodeToString(Arrays.copyOfRange(start, from, from + start.length - 3)));
        }
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                if (forms.stream().anyMatch(content::contains)) {
                    found.add(directory.relativize(file).toString());
                }
            }
        }
        return found;
    }

    @Test
    void rotation_survivesAKillOfAllInEachStep() throws IOException {
        found();
        shell.run("unset LONGBOAT_CA");

        for (String step : List.of("begin", "trust", "issue", "drop")) {
            killAllDuring(step);
            shell.run(ROTATE + step + "   # repeat until all nodes are back");
            if (step.equals("begin")) {
                shell.run("head -c 32 /dev/urandom | base64 > cluster.secret");
                shell.run("kill -KILL $n1 $n2 $n3; wait");
                startAll();
            } else if (step.equals("trust")) {
                shell.run("! LONGBOAT_CA=ca.crt " + ROTATE + "issue", "…does not trust the new CA…");
            }
        }
        shell.run("bin/lbclient get greeting && ! LONGBOAT_CA=ca.crt bin/lbclient get greeting", "…no authority…");
        shell.run(ROTATE
                + "--ca-out ca.crt && cmp ca.crt data/n1/tls/authority.crt && cmp ca.crt data/n3/tls/authority.crt");
    }

    /// Kills the command and all nodes as soon as the first has stored the step, and restarts them.
    private void killAllDuring(String step) throws IOException {
        awaitCluster(cluster -> cluster.caRotation().nodes().stream()
                .allMatch(node -> node.obstacle().isEmpty()));
        shell.run("touch mark; " + ROTATE + step + " & client=$!; until [[ data/n1/tls/rotation -nt mark"
                + " || data/n2/tls/rotation -nt mark || data/n3/tls/rotation -nt mark ]]; do sleep 0.01; done;"
                + " kill -KILL $n1 $n2 $n3 $client; wait");
        startAll();
    }

    private void startAll() throws IOException {
        shell.run("for n in 1 2 3; do port=(0 50051 50052 50053);"
                + " bin/lbserver --config node.yaml --node n$n --port ${port[n]} & declare n$n=$!; done");
        awaitHealth();
    }
}
