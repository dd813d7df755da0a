package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.StoreSettings;
import dev.longboat.certs.Authority;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.core.Errand;
import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.engine.internal.core.ReplicaHost;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.FakedClock;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Brings about the conditions of a cluster. Holds no state.
final class ClusterTroubles {
    private ClusterTroubles() {}

    private static String plan(int nodes) {
        List<Integer> ports = Ports.reserve(nodes);
        return IntStream.range(0, nodes)
                .mapToObj(i -> "n" + (i + 1) + "=127.0.0.1:" + ports.get(i))
                .collect(Collectors.joining(","));
    }

    private static List<RunningNode> found(Installation at, String plan, String... names) throws InterruptedException {
        List<RunningNode> nodes = at.nodes(plan, names);
        nodes.forEach(node -> soon(() -> at.run(node.server(), "health")));
        return nodes;
    }

    private static void startEmpty(Installation at, String plan, RunningNode node) throws Exception {
        String name = node.member().here().getName();
        node.close();
        Files.move(at.path(name), at.path("former-" + name));
        at.nodes(plan, name);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    static Trouble stoppedNode(Installation at) throws Exception {
        String plan = plan(3);
        List<RunningNode> nodes = found(at, plan, "n1", "n2", "n3");
        nodes.getLast().close();
        return Trouble.endedBy(nodes.getFirst().server(), "n3 does not answer. Start it", () -> at.nodes(plan, "n3"));
    }

    static Trouble lostMajority(Installation at) throws Exception {
        String plan = plan(2);
        List<RunningNode> nodes = found(at, plan, "n1", "n2");
        nodes.getLast().close();
        return Trouble.endedBy(
                nodes.getFirst().server(), "Bring a majority of the voters back", () -> at.nodes(plan, "n2"));
    }

    static Trouble nodeThatHangsInItsStop(Installation at) throws Exception {
        String plan = plan(3);
        List<RunningNode> nodes = found(at, plan, "n1", "n2", "n3");
        nodes.getLast().member().retire().join();
        return Trouble.endedBy(nodes.getFirst().server(), "n3 is stopping", () -> {
            nodes.getLast().close();
            at.nodes(plan, "n3");
        });
    }

    static Trouble unfinishedRotation(Installation at) throws Exception {
        Authority ca = Authority.create("company", Instant.now());
        ca.keep(at.path("ca"));
        ca.server(List.of("127.0.0.1"), Instant.now()).write(at.path("server.crt"), at.path("server.key"));
        Path secret = Files.writeString(at.path("secret"), UUID.randomUUID().toString());
        RunningServer server = at.node(
                        "n1",
                        Map.of(
                                Setting.NODE,
                                "n1",
                                Setting.CLUSTER,
                                plan(1),
                                Setting.CLUSTER_SECRET_FILE,
                                secret,
                                Setting.TLS_CERT,
                                at.path("server.crt"),
                                Setting.TLS_KEY,
                                at.path("server.key")))
                .server();
        soon(() -> at.run(server, "cluster rotate-ca begin"));
        return Trouble.endedBy(server, "lbclient cluster rotate-ca", () -> at.run(server, "cluster rotate-ca cancel"));
    }

    static Trouble overruledOption(Installation at) throws Exception {
        RunningServer server = at.node(
                        "n1", Map.of(Setting.NODE, "n1", Setting.CLUSTER, plan(1), Setting.RETENTION, "1h"))
                .server();
        Store store = server.store();
        soon(() -> assertThat(store.settings()).isNotEqualTo(StoreSettings.defaults()));
        StoreSettings asked = store.settings();
        store.configure(StoreSettings.defaults());
        return Trouble.endedBy(server, "Correct or remove the option", () -> store.configure(asked));
    }

    static Trouble slowClock(Installation at) throws Exception {
        String plan = plan(2);
        FakedClock clock = new FakedClock(at.path("clock"));
        clock.shift(Duration.ofMinutes(-1));
        List<String> options = List.of(
                "--node=n2",
                "--cluster=" + plan,
                "--data=" + at.path("n2"),
                "--memory=32MiB",
                "--port=0",
                "--http-port=off");
        at.own(new Child(ConsoleServer.PROGRAM.command(options), clock.environment(), at.path("n2.log")));
        RunningServer server = at.nodes(plan, "n1").getFirst().server();
        soon(() -> assertThat(at.lbclient(server, Map.of(), "health").out()).contains("60 s behind that of n1"));
        return Trouble.endedBy(
                server, "60 s ahead of that of n2. Set the wrong clock right", () -> clock.shift(Duration.ZERO));
    }

    static Trouble rolledBackMajority(Installation at) throws Exception {
        String plan = plan(3);
        found(at, plan, "n1", "n2", "n3").forEach(RunningNode::close);
        copy(at.path("n1"), at.path("copy"));
        List<RunningNode> writers = at.nodes(plan, "n1", "n3");
        for (int i = 0; i < 20; i++) {
            soon(() -> writers.getLast().server().store().put("key", "acknowledged"));
        }
        long lastTerm = writers.getLast().member().here().getTerm();
        writers.forEach(RunningNode::close);
        Files.move(at.path("n1"), at.path("lost"));
        Files.move(at.path("copy"), at.path("n1"));
        RunningServer server = writeAfterTerm(at, plan, lastTerm);
        RunningNode n3 = at.nodes(plan, "n3").getFirst();
        return Trouble.endedBy(server, "lbserver recover --data DIR --to NEW", () -> {
            n3.close();
            ConsoleServer.PROGRAM.run(
                    Map.of(), List.of("recover", "--data=" + at.path("n3"), "--to=" + at.path("saved")));
            assertThat(at.run(at.server("saved", Map.of()), "get key")).contains("acknowledged");
            startEmpty(at, plan, n3);
        });
    }

    /// Restarts n1 and n2 until they have written in a later term than n3. Otherwise n3 could win
    /// an election, and they would be the nodes with entries that the leader lacks.
    private static RunningServer writeAfterTerm(Installation at, String plan, long term) throws InterruptedException {
        while (true) {
            List<RunningNode> nodes = at.nodes(plan, "n1", "n2");
            RunningNode n1 = nodes.getFirst();
            soon(() -> n1.server().store().put("other", "value"));
            if (n1.member().here().getTerm() > term) {
                return n1.server();
            }
            nodes.forEach(RunningNode::close);
        }
    }

    static Trouble emptyFounder(Installation at) throws Exception {
        String plan = plan(1);
        RunningNode founder = found(at, plan, "n1").getFirst();
        List<String> command =
                List.of(at.run(founder.server(), "cluster add n2").split("\\s+"));
        Map<Setting, String> joining = Map.of(
                Setting.JOIN,
                command.get(command.indexOf("--join") + 1),
                Setting.TICKET,
                command.get(command.indexOf("--ticket") + 1),
                Setting.PEER_ADDRESS,
                "127.0.0.1:" + Ports.reserve(1).getFirst());
        try (RunningNode n2 = at.node("n2", joining)) {
            soon(() -> assertThat(n2.member().here().getVoter()).isTrue());
        }
        founder.close();
        Files.move(at.path("n1"), at.path("lost"));
        RunningServer empty = found(at, plan, "n1").getFirst().server();
        return Trouble.endedBy(empty, "Otherwise stop the caller", at.node("n2", joining)::close);
    }

    static Trouble nodeWithOtherData(Installation at) throws Exception {
        String plan = plan(3);
        List<RunningNode> nodes = found(at, plan, "n1", "n2", "n3");
        RunningServer n1 = nodes.getFirst().server();
        soon(() -> at.run(n1, "cluster transfer n1"));
        soon(() -> nodes.getLast().server().store().put("key", "first"));
        nodes.getLast().close();
        forgeEntry(at.path("n3/store-1"), nodes.getFirst().member().here().getTerm());
        n1.store().put("key", "right");
        RunningNode n3 = found(at, plan, "n3").getFirst();
        assertThat(at.lbclient(n1, Map.of(), "cluster", "compare").code()).isEqualTo(12);
        soon(() -> assertThat(at.lbclient(n1, Map.of(), "health", "-o", "table").out())
                .contains("critical: replica_differs (n3)"));
        return new Trouble(n3.server(), "start it with an empty one", () -> {
            startEmpty(at, plan, n3);
            return n1;
        });
    }

    /// Appends an entry that Raft cannot tell from the leader's next one.
    private static void forgeEntry(Path store, long term) throws IOException {
        StorePorts ports = new StorePorts(LinuxDisk.at(store), Clock.system(), new SimRandomness(1), true);
        try (Replica replica = Replica.open(ports, StoreOptions.defaults(), new Lone())) {
            replica.commit(replica.takeFound().stream()
                    .mapToLong(ReplicaEntry::index)
                    .max()
                    .orElse(replica.appliedIndex()));
            replica.lead(term);
            var _ = replica.store().putAsync(Key.of("key"), "wrong".getBytes(StandardCharsets.UTF_8));
            replica.errands().takeAll().forEach(Errand::runHere);
            assertThat(replica.propose()).isPresent();
            replica.sync();
        }
    }

    /// The host of a replica that the test steps by hand.
    private static final class Lone implements ReplicaHost {
        @Override
        public void wake() {}

        @Override
        public CompletableFuture<?> barrier() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void heartbeat() {}

        @Override
        public boolean isRunningHere() {
            return true;
        }

        @Override
        public void runApart(Runnable work) {
            work.run();
        }

        @Override
        public void await(CompletableFuture<?> future) {
            future.join();
        }
    }
}
