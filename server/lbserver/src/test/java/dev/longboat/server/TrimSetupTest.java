package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreException;
import dev.longboat.api.TrimSettings;
import dev.longboat.client.ClusterCalls;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.config.TrimConfig;
import dev.longboat.server.node.RunningServer;
import dev.longboat.server.node.TrimSetup;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which trim settings a start gives a store, and which starts are refused.
final class TrimSetupTest {
    private static final Optional<Duration> DAY = Optional.of(Duration.ofHours(24));

    private final Store store =
            Store.open(new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(1), false), StoreOptions.tiny());

    @AfterEach
    void close() {
        store.close();
    }

    /// @param settings such as `ETCD_PORT=0 RETENTION=all`
    private TrimSettings start(String settings) throws ConfigException {
        new TrimSetup(config(settings)).begin(store);
        return store.trimSettings();
    }

    private static ServerConfig config(String settings) throws ConfigException {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        for (String pair : settings.split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            Setting setting = Setting.valueOf(parts[0]);
            given.put(setting, new Given(parts[1], setting.option()));
        }
        return ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here());
    }

    @Test
    void start_keepsTheStoredRetention_andNamesTheOrderThatShortensIt(@TempDir Path data) throws Exception {
        String usual = "LISTEN=127.0.0.1 PORT=0 HTTP_PORT=off MEMORY=32MiB BALLAST=0 DATA=" + data;
        try (RunningServer server = RunningServer.start(config(usual + " RETENTION=30d RETENTION_FOR=a/=1d"), "test")) {
            server.store().put("a", "1");
        }
        ServerConfig shorter = config(usual + " RETENTION=1h RETENTION_FOR=a/=1m ETCD_HISTORY=1m DELETED_KEYS=drop");
        Map<String, String> stored =
                Map.of("retention", "30d", "retention-for", "a/=1d", "etcd-history", "all", "deleted-keys", "keep");
        Map<String, String> order =
                Map.of("retention", "1h", "retention-for", "a/=1m", "etcd-history", "1m", "deleted-keys", "drop");

        try (RunningServer server = RunningServer.start(shorter, "test");
                LongboatClient client =
                        LongboatClient.connect(server.listening().names().getFirst())) {
            ClusterCalls calls = client.cluster();
            assertThat(calls.retention()).isEqualTo(stored);
            await().untilAsserted(
                            () -> assertThat(calls.conditions())
                                    .filteredOn(it -> it.name().equals("options_differ"))
                                    .hasSize(4)
                                    .allMatch(
                                            it -> it.nextStep()
                                                    .contains(
                                                            "lbclient retention 1h --retention-for a/=1m --deleted-keys drop --etcd-history 1m")));

            for (Map<String, String> wrong : List.of(
                    Map.of("retention", "1h", "deleted-keys", "drop"),
                    Map.of("retention", ""),
                    Map.of("retention", "10d", "retention-for", "=1h"),
                    Map.of("retention", "10d", "etcd-history", "soon"),
                    Map.of("retension", "1h"))) {
                assertThatThrownBy(() -> calls.configureRetention(wrong))
                        .isInstanceOfSatisfying(
                                LongboatException.class,
                                e -> assertThat(e.kind()).isEqualTo(StoreException.Kind.INVALID));
                assertThat(calls.retention()).isEqualTo(stored);
            }

            assertThat(calls.configureRetention(order)).isEqualTo(order);
            calls.configureRetention(new Retention.Age(Duration.ofMinutes(5)));
        }
        try (RunningServer server = RunningServer.start(config(usual), "test")) {
            assertThat(server.store().settings().retention()).isEqualTo(new Retention.Age(Duration.ofMinutes(5)));
        }
    }

    @Test
    void newStore_getsTheDefaultsOnlyWithTheEtcdPort_andKeepsThem() throws ConfigException {
        assertThat(start("PORT=0")).isEqualTo(TrimSettings.defaults());
        assertThat(start("ETCD_PORT=0")).isEqualTo(new TrimSettings(DAY, true));
        store.put("a", "1");
        assertThat(start("PORT=0")).isEqualTo(new TrimSettings(DAY, true));
    }

    @Test
    void option_replacesOneDefaultOfANewStore() throws ConfigException {
        assertThat(start("ETCD_PORT=0 ETCD_HISTORY=all")).isEqualTo(new TrimSettings(Optional.empty(), true));
    }

    @Test
    void newSite_keepsDeletedKeys() throws ConfigException {
        assertThat(start("ETCD_PORT=0 SITE=bergen")).isEqualTo(new TrimSettings(DAY, false));
    }

    @Test
    void storeWithHistory_forgetsNothingUntilItIsOrdered() throws ConfigException {
        store.put("a", "1");
        store.delete("a");

        assertThat(start("ETCD_PORT=0")).isEqualTo(TrimSettings.defaults());
        assertThat(start("DELETED_KEYS=drop ETCD_HISTORY=1d")).isEqualTo(TrimSettings.defaults());
        store.configureTrimming(new TrimSettings(DAY, true));
        assertThat(start("DELETED_KEYS=keep ETCD_HISTORY=as-is")).isEqualTo(new TrimSettings(DAY, false));
    }

    @ParameterizedTest
    @CsvSource({
        "ETCD_PORT=0 RETENTION=newest-3, would skip versions",
        "ETCD_HISTORY=newest-3, not all or a time",
        "ETCD_HISTORY=soon, not all or a time",
        "DELETED_KEYS=yes, not keep",
        "RETENTION_FOR=a/, not PREFIX=AGE",
        "RETENTION_FOR=a/=newest-1, not PREFIX=AGE",
        "RETENTION_FOR==1h, needs a prefix",
        "RETENTION_FOR=a/=59s, at least a minute",
        "RETENTION_FOR=.=1h, keys of the store itself",
        "'RETENTION_FOR=a/b=1h,c=1h,a/=2h', a/ and a/b overlap",
        "RETENTION_FOR=a/=1h RETENTION=newest-3, is newest-3",
        "RETENTION_FOR=a/=1y RETENTION=1d, can only shorten",
        "RETENTION_FOR=a/=1h SITE=bergen, a site must keep one history",
        "DELETED_KEYS=drop SITE=bergen, a site must keep"
    })
    void wrongSettings_areRefused(String settings, String reason) {
        assertThatThrownBy(() -> start(settings)).hasMessageContaining(reason);
        assertThat(store.trimSettings()).isEqualTo(TrimSettings.defaults());
    }

    @Test
    void storeThatKeepsFewVersions_doesNotServeTheEtcdApi() {
        store.configure(store.settings().withRetention(Retention.newest()));
        assertThatThrownBy(() -> start("ETCD_PORT=0")).hasMessageContaining("lbclient retention all");
    }

    @Test
    void rules_stayUntilTheyAreReplacedOrRemoved() throws ConfigException {
        start("RETENTION_FOR=Mail/=1d,a=b/=90m");
        start("RETENTION_FOR=as-is DELETED_KEYS=keep");
        assertThat(store.prefixHorizons().rules())
                .containsExactly(
                        RetentionRule.of("Mail/", Duration.ofDays(1)),
                        RetentionRule.of("a=b/", Duration.ofMinutes(90)));
        start("RETENTION_FOR=a=1m");
        assertThat(store.prefixHorizons().rules()).containsExactly(RetentionRule.of("a", Duration.ofMinutes(1)));
        assertThatThrownBy(() -> start("SITE=bergen")).hasMessageContaining("cannot be a site");
        start("RETENTION_FOR=none");
        assertThat(store.prefixHorizons().all()).isEmpty();
    }

    @Test
    void storeThatKeepsFewVersions_takesNoRule_andDoesNotClaimToDropKeys() throws ConfigException {
        store.configure(store.settings().withRetention(Retention.newest()));
        assertThatThrownBy(() -> start("RETENTION_FOR=a/=1h DELETED_KEYS=drop")).hasMessageContaining("newest-1");
        assertThat(store.trimSettings()).isEqualTo(TrimSettings.defaults());
        assertThat(TrimConfig.told(start("DELETED_KEYS=drop"), Retention.newest()))
                .contains("names of deleted keys stay")
                .doesNotContain("are dropped");
    }

    @Test
    void storeThatDropsKeys_isNoSite() throws ConfigException {
        start("DELETED_KEYS=drop");
        assertThatThrownBy(() -> start("SITE=bergen")).hasMessageContaining("cannot be a site");
    }
}
