package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.access.Access;
import dev.longboat.access.Grant;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeCursor;
import dev.longboat.certs.Authority;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.internal.WriteBackCalls;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreRestore;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.Setting;
import dev.longboat.server.follow.CopyHealth;
import dev.longboat.server.health.HealthFinding;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `--follow` keeps a protected copy, and `--follow-write` writes for administrators only. The etcd
/// API of a second server stands for the etcd.
@Tag("ci")
final class FollowTest {
    private static final String CHECKPOINT = ".longboat/import/checkpoint";
    private static final String HEARTBEAT = ".longboat/import/heartbeat";
    private static final String PASSWORD = "a long password";

    private final Path folder;
    private final EtcdServers servers;
    private final Store etcd;
    private final String passwordFile;
    private final Map<Setting, String> settings = new EnumMap<>(Setting.class);

    FollowTest(@TempDir Path folder) throws IOException, ConfigException {
        this.folder = folder;
        this.servers = new EtcdServers(folder);
        this.passwordFile =
                Files.writeString(folder.resolve("password"), PASSWORD).toString();
        RunningServer source =
                servers.start(Map.of(Setting.DATA, folder.resolve("etcd").toString()));
        this.etcd = source.store();
        etcd.put("/a", "one");
        settings.put(Setting.ETCD_PORT, "off");
        settings.put(Setting.FOLLOW, "etcd://127.0.0.1:" + EtcdServers.port(source));
    }

    @AfterEach
    void close() {
        servers.close();
    }

    private static String value(Store store, String key) {
        return store.get(key).map(pair -> pair.value().text()).orElse("absent");
    }

    private static void awaitValue(RunningServer server, String key, String start) {
        await().atMost(HangTimeout.DURATION)
                .untilAsserted(() -> assertThat(value(server.store(), key)).startsWith(start));
    }

    private RunningServer caughtUp() throws IOException, ConfigException {
        RunningServer server = servers.start(settings);
        awaitValue(server, CHECKPOINT, "stage=following revision=" + etcd.revision() + " ");
        await().atMost(HangTimeout.DURATION)
                .until(() -> server.store().get(HEARTBEAT).isPresent());
        return server;
    }

    private List<String> findings(RunningServer server, Duration later) throws ConfigException {
        return new CopyHealth(
                        server.store(),
                        servers.config(settings).follow(),
                        () -> System.currentTimeMillis() + later.toMillis())
                .check().stream().map(HealthFinding::message).toList();
    }

    @Test
    void compactionWhileTheServerIsDown_isRecordedAroundItsResult() throws Exception {
        caughtUp().close();
        etcd.put("/a", "never seen");
        etcd.trimTo(etcd.put("/a", "two").revision());
        RunningServer server = caughtUp();

        try (RangeCursor gaps = server.store().prefix(".longboat/import/gap/")) {
            KeyValue gap = gaps.next();
            assertThat(gap.value().text()).startsWith("closed since=");
            assertThat(server.store().get("/a").orElseThrow().version().revision())
                    .isBetween(gap.version().createRevision() + 1, gap.version().revision());
            assertThat(gaps.hasNext()).isFalse();
        }
        assertThat(server.store().trimSettings().compactedHistory()).contains(Duration.ofDays(1));
        assertThat(findings(server, Duration.ZERO)).isEmpty();
        assertThat(findings(server, Duration.ofMinutes(1)))
                .singleElement()
                .asString()
                .contains("last known");
    }

    @Test
    void unfinishedCopy_refusesWritesToCopiedKeys_alsoWhenNothingFollows_untilItIsGivenUp() throws Exception {
        try (RunningServer server = caughtUp();
                LongboatClient client =
                        TestClients.connect("127.0.0.1:" + server.listening().port())) {
            assertThatThrownBy(() -> client.put("/a", "mine")).hasMessageContaining("--finish");
            assertThatThrownBy(() -> client.delete(CHECKPOINT)).hasMessageContaining("without --follow");
        }
        settings.remove(Setting.FOLLOW);
        try (LongboatClient client = TestClients.connect(
                "127.0.0.1:" + servers.start(settings).listening().port())) {
            assertThatThrownBy(() -> client.put("/new", "mine")).hasMessageContaining("--finish");
            assertThatThrownBy(() -> client.delete("/a")).hasMessageContaining("--finish");

            assertThat(client.delete(CHECKPOINT)).isTrue();
            assertThat(client.delete("/a")).isTrue();
        }
    }

    @Test
    void foreignWrite_stopsTheCopy_andNoRestartReplacesIt() throws Exception {
        RunningServer server = caughtUp();
        server.store().put("/a", "foreign");
        awaitValue(server, ".longboat/import/trouble", "stopped: somebody else has changed '/a'");
        server.close();

        RunningServer again = servers.start(settings);
        long revision = again.store().revision();
        await().during(Duration.ofSeconds(1)).until(() -> again.store().revision() == revision);
        assertThat(value(again.store(), "/a")).isEqualTo("foreign");
        assertThat(findings(again, Duration.ZERO)).singleElement().asString().contains("Stopped");
    }

    @Test
    void adviceForAStoppedCopy_replacesOnlyItsPrefix() throws Exception {
        settings.put(Setting.FOLLOW_PREFIX, "/a");
        RunningServer server = servers.start(settings);
        etcd.put("/a", "copied");
        awaitValue(server, "/a", "copied");
        etcd.put("/a", "followed");
        awaitValue(server, "/a", "followed");
        server.store().put("/a", "foreign");

        CopyHealth health =
                new CopyHealth(server.store(), servers.config(settings).follow(), System::currentTimeMillis);
        await().atMost(HangTimeout.DURATION)
                .untilAsserted(() -> assertThat(health.check())
                        .singleElement()
                        .asString()
                        .contains("`lbclient import " + settings.get(Setting.FOLLOW)
                                + " --follow --replace --prefix /a`"));
    }

    @Test
    void restoredCopy_isNotHealthy_untilItIsCompared() throws Exception {
        try (RunningServer first = caughtUp()) {
            first.store().backup(folder.resolve("backup"));
        }
        String restored = folder.resolve("restored").toString();
        StoreRestore.restore(folder.resolve("backup"), Path.of(restored));
        try (RunningServer plain = servers.start(Map.of(Setting.DATA, restored))) {
            assertThat(findings(plain, Duration.ZERO))
                    .singleElement()
                    .asString()
                    .contains("not yet compared");
        }

        settings.put(Setting.DATA, restored);
        etcd.put("/a", "two");
        RunningServer server = caughtUp();

        assertThat(findings(server, Duration.ofHours(-1))).isEmpty();
        assertThat(value(server.store(), "/a")).isEqualTo("two");
    }

    @Test
    void copyOfAPrefix_isNotReported_onceAWiderOneHasItsKeys() throws Exception {
        settings.put(Setting.FOLLOW_PREFIX, "/b");
        try (RunningServer narrow = servers.start(settings)) {
            awaitValue(narrow, CHECKPOINT + ":/b", "stage=following");
        }
        settings.remove(Setting.FOLLOW_PREFIX);

        assertThat(findings(caughtUp(), Duration.ofMinutes(1)))
                .singleElement()
                .asString()
                .doesNotContain("/b");
    }

    @Test
    void k3sWithoutAnEtcd_isToldOfClusterInit() throws Exception {
        Authority ca = Authority.create("etcd", Instant.now());
        ca.own().write(folder.resolve("server-ca.crt"), folder.resolve("server-ca.key"));
        ca.client("copy", Instant.now()).write(folder.resolve("client.crt"), folder.resolve("client.key"));
        settings.putAll(Map.of(Setting.FOLLOW_CERTS, folder.toString(), Setting.FOLLOW_OPEN, "true"));
        servers.close();

        RunningServer server = servers.start(settings);

        awaitValue(server, ".longboat/import/trouble", "waiting: no answer");
        assertThat(findings(server, Duration.ZERO)).singleElement().asString().contains("--cluster-init");
    }

    @Test
    void freshCheckpoint_withoutAnyHeartbeat_isNotHealthy() throws Exception {
        caughtUp().close();
        RunningServer plain = servers.start(Map.of());
        plain.store().delete(HEARTBEAT);

        assertThat(findings(plain, Duration.ZERO)).singleElement().asString().contains("not caught up");
    }

    @Test
    void certificateForEtcd_isReported_untilItIsRenewed() throws Exception {
        Instant past = Instant.now().minus(Duration.ofDays(1500));
        Authority ca = Authority.create("etcd", past);
        Path certificate = folder.resolve("healthcheck-client.crt");
        Path key = folder.resolve("healthcheck-client.key");
        ca.own().write(folder.resolve("ca.crt"), folder.resolve("ca.key"));
        ca.client("copy", past).write(certificate, key);
        settings.putAll(Map.of(Setting.FOLLOW_CERTS, folder.toString(), Setting.FOLLOW_OPEN, "true"));
        RunningServer server = servers.start(settings);
        var report = await().atMost(HangTimeout.DURATION);

        report.untilAsserted(() -> assertThat(conditions(server)).contains("in --follow-certs expired at"));
        Files.delete(key);
        report.untilAsserted(() -> assertThat(conditions(server)).contains("next connection to etcd will fail"));
        ca.client("copy", Instant.now()).write(certificate, key);
        report.untilAsserted(() -> assertThat(conditions(server)).doesNotContain("expired at", "next connection"));
    }

    private static String conditions(RunningServer server) {
        return server.health().report().join().toString();
    }

    @Test
    void storeWithOtherKeys_keepsThem() throws Exception {
        try (RunningServer plain = servers.start(Map.of())) {
            plain.store().put("mine", "kept");
        }
        RunningServer server = servers.start(settings);
        awaitValue(server, ".longboat/import/trouble", "waiting: the server already has keys");
        assertThat(List.of(value(server.store(), "mine"), value(server.store(), "/a")))
                .containsExactly("kept", "absent");
        assertThat(findings(server, Duration.ZERO)).singleElement().asString().contains("has not begun");
    }

    @Test
    void copyOfAProtectedEtcd_needsUsers_unlessItIsToBeOpen() throws Exception {
        settings.computeIfPresent(Setting.FOLLOW, (_, url) -> url.replace("//", "//reader@"));
        assertThatThrownBy(() -> servers.start(settings)).hasMessageContaining("--follow-password-file");
        settings.put(Setting.FOLLOW_PASSWORD_FILE, passwordFile);
        assertThatThrownBy(() -> servers.start(settings)).hasMessageContaining("--follow-open");
        settings.put(Setting.FOLLOW_OPEN, "true");
        settings.put(Setting.FOLLOW_CERTS, folder.toString());
        assertThatThrownBy(() -> servers.start(settings)).hasMessageContaining("has none of healthcheck-client.crt");
        settings.remove(Setting.FOLLOW_CERTS);
        settings.put(Setting.FOLLOW_PROTECT, "false");
        assertThatThrownBy(() -> servers.start(settings)).hasMessageContaining("cannot be false");
        settings.put(Setting.FOLLOW_PROTECT, "true");
        caughtUp().close();
        settings.put(Setting.FOLLOW_WRITE, "true");
        assertThatThrownBy(() -> servers.start(settings)).hasMessageContaining("anybody could become an administrator");
    }

    @Test
    void writeBack_isForAdministratorsWithALogin_andOnlyPutsCopiedKeys() throws Exception {
        settings.putAll(Map.of(
                Setting.FOLLOW_WRITE, "true", Setting.FOLLOW_PREFIX, "/", Setting.ROOT_PASSWORD_FILE, passwordFile));
        RunningServer server = servers.start(settings);
        awaitValue(server, CHECKPOINT + ":/", "stage=following");
        Access access = server.protection().access();
        Principal root = new Principal("root", Principal.EVERYBODY.rights(), false);
        access.putRole(root, new Role("writer", List.of(new Grant(Right.WRITE, KeyRange.all()))));
        access.putUser(root, "ada", Optional.of(PASSWORD), Optional.of(List.of("writer")));
        access.putRole(root, new Role("admin", List.of(new Grant(Right.ADMIN, KeyRange.all()))));
        access.putUser(root, "guest", Optional.empty(), Optional.of(List.of("admin")));
        TxnRequest.Builder delete = TxnRequest.newBuilder();
        delete.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(ByteString.copyFromUtf8("/a"));
        long revision = etcd.revision();

        for (String user : List.of("", "ada")) {
            assertThatThrownBy(() -> send(server, user, put("/b"))).isInstanceOf(LongboatException.NotPermitted.class);
        }
        for (TxnRequest.Builder request : List.of(put("outside"), delete)) {
            assertThatThrownBy(() -> send(server, "root", request)).hasMessageContaining("only reads and puts");
        }
        assertThat(etcd.revision()).isEqualTo(revision);

        send(server, "root", put("/b"));
        assertThat(value(etcd, "/b")).isEqualTo("back");
        awaitValue(server, "/b", "back");
        assertThat(access.audit(root, 0, 100))
                .filteredOn(event -> event.what().equals("etcd-write"))
                .singleElement()
                .matches(event -> event.user().equals("root") && event.detail().endsWith(" /b"))
                .matches(event -> event.address().equals("127.0.0.1"));
    }

    private static TxnRequest.Builder put(String key) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        request.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8("back"));
        return request;
    }

    private static void send(RunningServer server, String user, TxnRequest.Builder request) {
        String address = "127.0.0.1:" + server.listening().port();
        try (LongboatClient guest = LongboatClient.connect(address);
                LongboatClient client = LongboatClient.connect(
                        address,
                        user.isEmpty()
                                ? ClientOptions.DEFAULTS
                                : ClientOptions.DEFAULTS.withToken(guest.access()
                                        .login(user, PASSWORD, Duration.ofHours(1))
                                        .token()))) {
            WriteBackCalls.of(client.cluster()).transact(request.build().toByteArray());
        }
    }
}
