package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.KeyRange;
import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.client.Grant;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Role;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Ports;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.Installed;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Brings about the conditions of a single server and of a site. Holds no state.
final class ServerTroubles {
    private static final List<String> HOSTS = List.of("localhost", "127.0.0.1");

    private ServerTroubles() {}

    private static Instant daysAgo(int days) {
        return Instant.now().minus(Duration.ofDays(days));
    }

    private static Authority ca(Installation at) throws IOException {
        return Authority.find(at.path("ca")).orElseThrow();
    }

    private static void show(Installation at, KeyedCertificate certificate) throws IOException {
        certificate.write(at.path("server.crt"), at.path("server.key"));
    }

    private static void renew(Installation at) throws IOException {
        show(at, ca(at).server(HOSTS, Instant.now()));
    }

    private static void trust(Installation at, Authority authority) throws IOException {
        Files.writeString(
                at.path("clients.crt"), Certificates.pem(authority.own().certificate()));
    }

    private static RunningServer withTls(Installation at) throws Exception {
        Authority.create("company", daysAgo(400)).keep(at.path("ca"));
        renew(at);
        trust(at, ca(at));
        return at.server(
                "data",
                Map.of(
                        Setting.TLS_CERT,
                        at.path("server.crt"),
                        Setting.TLS_KEY,
                        at.path("server.key"),
                        Setting.TLS_CLIENT_CA,
                        at.path("clients.crt")));
    }

    static Trouble oldCertificate(Installation at) throws Exception {
        RunningServer server = withTls(at);
        show(at, ca(at).server(HOSTS, daysAgo(340)));
        return Trouble.endedBy(server, "a new one into the file of --tls-cert", () -> renew(at));
    }

    static Trouble expiredClientCa(Installation at) throws Exception {
        RunningServer server = withTls(at);
        trust(at, Authority.create("former", daysAgo(3651)));
        return Trouble.endedBy(server, "a new one into the file of --tls-client-ca", () -> trust(at, ca(at)));
    }

    static Trouble renewalOnlyForClients(Installation at) throws Exception {
        RunningServer server = withTls(at);
        show(at, ca(at).client("localhost", Instant.now()));
        return Trouble.endedBy(server, "lacks serverAuth", () -> renew(at));
    }

    static Trouble oldClientCertificate(Installation at) throws Exception {
        RunningServer server = withTls(at);
        callWith(at, server, ca(at).client("ada", daysAgo(340)));
        return Trouble.endedBy(
                server, "Give that client a new one", () -> callWith(at, server, ca(at).client("ada", Instant.now())));
    }

    private static void callWith(Installation at, RunningServer server, KeyedCertificate certificate)
            throws IOException {
        certificate.write(at.path("ada.crt"), at.path("ada.key"));
        Map<String, String> files = Map.of(
                "LONGBOAT_CERT",
                at.path("ada.crt").toString(),
                "LONGBOAT_CERT_KEY",
                at.path("ada.key").toString());
        assertThat(at.lbclient(server, files, "ping").code()).isZero();
    }

    private static void overwrite(RunningServer server, int mebibytes) {
        while (server.store().statistics().space().usedBytes() < (long) mebibytes << 20) {
            server.store().put("key", "x".repeat(1 << 20));
        }
    }

    private static Trouble endedByTrim(Installation at, RunningServer server) {
        return Trouble.endedBy(
                server,
                "% of its data is history. Raise --quota, or give up the history permanently with `lbclient trim --all` and `lbclient vacuum`",
                () -> {
                    assertThat(at.lbclient(server, Map.of(), "health").out()).containsPattern("; 9\\d % of");
                    at.run(server, "trim --all");
                    at.run(server, "vacuum");
                });
    }

    static Trouble muchHistory(Installation at) throws Exception {
        RunningServer server = at.server("data", Map.of(Setting.QUOTA, "96MiB"));
        overwrite(server, 60);
        at.run(server, "health");
        overwrite(server, 72);
        return endedByTrim(at, server);
    }

    static Trouble reachedQuota(Installation at) throws Exception {
        RunningServer server = at.server("data", Map.of(Setting.QUOTA, "48MiB"));
        assertThatThrownBy(() -> overwrite(server, 96)).hasMessageContaining("lbclient retention");
        return endedByTrim(at, server);
    }

    private static RunningServer withBackups(Installation at) throws Exception {
        ScheduledBackups.init(BackupPlan.to(at.path("backups")));
        return at.server("data", Map.of(Setting.BACKUP_TO, at.path("backups"), Setting.BACKUP_EVERY, "1s"));
    }

    static Trouble blockedBackups(Installation at) throws Exception {
        try (RunningServer first = at.server("data", Map.of())) {
            first.store().put("key", "value");
        }
        ScheduledBackups.init(BackupPlan.to(at.path("backups")));
        Path obstacle = Files.createFile(at.path("backups").resolve("backups"));
        return Trouble.endedBy(withBackups(at), at.path("backups").toString(), () -> Files.delete(obstacle));
    }

    static Trouble stoppedEtcd(Installation at) throws Exception {
        int port = Ports.reserve(1).getFirst();
        RunningServer copy = at.server("copy", Map.of(Setting.FOLLOW, "etcd://127.0.0.1:" + port));
        return Trouble.endedBy(
                copy,
                "Check etcd",
                () -> at.server("etcd", Map.of(Setting.ETCD_PORT, port)).store().put("key", "value"));
    }

    /// The damage is older than the backups, so they cannot repair it.
    static Trouble damagedValue(Installation at) throws Exception {
        try (RunningServer first = at.server("data", Map.of())) {
            first.store().put("key", "x".repeat(9000) + "rotten");
        }
        spoil(at.path("data"), "rotten");
        RunningServer server = withBackups(at);
        server.store().core().scrub().start();
        return Trouble.endedBy(server, "damage", () -> {
            at.run(server, "set key anew");
            at.run(server, "trim key");
            at.run(server, "vacuum");
        });
    }

    private static void spoil(Path data, String text) throws IOException {
        try (Store store = Store.open(data, StoreOptions.defaults())) {
            store.space().vacuum().join();
        }
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
                if (bytes.contains(text)) {
                    Files.writeString(
                            file, bytes.replace(text, "#".repeat(text.length())), StandardCharsets.ISO_8859_1);
                }
            }
        }
    }

    private static void salvageWithout(Installation at, String directory, String text) throws IOException {
        Path damaged = Files.move(at.path(directory), at.path("damaged"));
        spoil(damaged, text);
        var _ = StoreRecovery.salvage(damaged, at.path(directory), _ -> {}, _ -> {});
    }

    static Trouble salvagedUsers(Installation at) throws Exception {
        try (RunningServer first = at.server("data", Map.of());
                LongboatClient client =
                        LongboatClient.connect("127.0.0.1:" + first.listening().port())) {
            client.access()
                    .addRole(new Role("long", List.of(new Grant(Grant.Right.READ, KeyRange.prefix("z".repeat(900))))));
            client.access().addUser("root", Optional.of("the old password"), List.of("root"));
        }
        salvageWithout(at, "data", "7a".repeat(900));
        RunningServer server = at.server("data", Map.of());
        return Trouble.endedBy(server, "lbclient user confirm", () -> at.run(server, "user confirm"));
    }

    /// No input is known to make a check of the server fail, so this adds one that needs a file.
    static Trouble failingCheck(Installation at) throws Exception {
        RunningServer server = at.server("data", Map.of());
        server.health().add(() -> {
            if (Files.notExists(at.path("needed"))) {
                throw new IllegalStateException("a file is missing");
            }
            return List.of();
        });
        return Trouble.endedBy(server, "a file is missing", () -> Files.createFile(at.path("needed")));
    }

    static Trouble commitOfTomorrow(Installation at) throws Exception {
        Clock ahead = new Clock() {
            @Override
            public long wallMillis() {
                return daysAgo(-1).toEpochMilli();
            }

            @Override
            public long monotonicNanos() {
                return System.nanoTime();
            }
        };
        LinuxDisk disk = LinuxDisk.at(Files.createDirectory(at.path("data")));
        try (Store store =
                Store.open(new StorePorts(disk, ahead, new SimRandomness(1), true), StoreOptions.defaults())) {
            store.put("key", "value");
        }
        RunningServer server = at.server("data", Map.of());
        return Trouble.endedBy(server, "lbclient clock correct", () -> at.run(server, "clock correct"));
    }

    private static RunningServer site(Installation at, String name, int broker) throws Exception {
        return at.server(name, Map.of(Setting.SITE, name, Setting.MQTT, "mqtt://127.0.0.1:" + broker));
    }

    private static int startBroker(Installation at, int port) throws IOException {
        var _ = Installed.program("mosquitto", "mosquitto");
        return at.own(new Mosquitto(at.path(""), "127.0.0.1", port, UnaryOperator.identity()))
                .port();
    }

    static Trouble stoppedBroker(Installation at) throws Exception {
        int port = Ports.reserve(1).getFirst();
        return Trouble.endedBy(site(at, "oslo", port), "Start the broker", () -> startBroker(at, port));
    }

    /// Lets two sites meet, and stops them.
    private static int acquaintSites(Installation at) throws Exception {
        int broker = startBroker(at, Ports.reserve(1).getFirst());
        try (RunningServer oslo = site(at, "oslo", broker);
                RunningServer rome = site(at, "rome", broker)) {
            at.run(oslo, "site add " + rome.site().orElseThrow().introduction());
            rome.store().put("key", "value");
            soon(() -> assertThat(oslo.store().get("key")).isPresent());
        }
        return broker;
    }

    static Trouble stoppedSite(Installation at) throws Exception {
        RunningServer oslo = site(at, "oslo", acquaintSites(at));
        return Trouble.endedBy(oslo, "lbclient site remove rome", () -> at.run(oslo, "site remove rome"));
    }

    static Trouble salvagedSite(Installation at) throws Exception {
        int broker = acquaintSites(at);
        salvageWithout(at, "oslo", "rome");
        RunningServer oslo = site(at, "oslo", broker);
        return Trouble.endedBy(oslo, "Start the other sites", () -> {
            at.run(oslo, "user confirm"); // The lost block may have had users too.
            RunningServer rome = site(at, "rome", broker);
            at.run(oslo, "site add " + rome.site().orElseThrow().introduction());
            at.run(rome, "site add " + oslo.site().orElseThrow().introduction());
            at.run(oslo, "site publish");
        });
    }
}
