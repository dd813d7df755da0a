package dev.longboat.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.TrimSettings;
import dev.longboat.disk.Disk;
import dev.longboat.disk.SealedText;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which options of a starting node count. One store stands for the cluster, and each node is
/// only a directory.
final class ClusterSetupTest {
    @AutoClose
    private final Store store =
            Store.open(new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(1), false), StoreOptions.tiny());

    private final Disk n1 = new SimDisk();
    private final Disk n2 = new SimDisk();

    /// @param options such as `ETCD_PORT=0 RETENTION=all`
    private static ClusterSetup begin(Disk node, boolean isFirstStart, String options) throws ConfigException {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        for (String pair : options.split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            given.put(Setting.valueOf(parts[0]), new Given(parts[1], "test"));
        }
        return new ClusterSetup(
                ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here()), node, isFirstStart);
    }

    private ClusterSetup start(Disk node, boolean isFirstStart, String options) throws ConfigException {
        ClusterSetup setup = begin(node, isFirstStart, options);
        setup.attempt(store);
        return setup;
    }

    private ClusterSetup restart(Disk node, String options) throws ConfigException {
        return start(node, false, options);
    }

    private String kept(Setting option) {
        return KeptSettings.of(store).text(option);
    }

    @ParameterizedTest
    @CsvSource({
        "RETENTION, 1h, 30d",
        "RETENTION, newest-1, all",
        "RETENTION_FOR, a%b/=1m, a%b/=30d",
        "RETENTION_FOR, 'a/=1m,ü=/=1h', none",
        "ETCD_HISTORY, 1m, all",
        "DELETED_KEYS, drop, keep"
    })
    void oldOption_neverShortensTheHistory_andTheNodeNamesTheOrder(Setting option, String old, String next)
            throws ConfigException {
        start(n1, true, option + "=" + old);
        start(n2, true, option + "=" + old);
        assertThat(kept(option)).isEqualTo(old);
        assertThat(restart(n1, option + "=" + next).findings(store)).isEmpty();

        restart(n2, "PORT=0");
        ClusterSetup again = restart(n2, option + "=" + old);

        assertThat(kept(option)).isEqualTo(next);
        assertThat(again.findings(store)).singleElement().satisfies(finding -> {
            assertThat(finding.message()).contains(option.option() + " " + old, "setting is " + next);
            assertThat(finding.nextStep()).contains("`lbclient retention ", old);
        });
    }

    @ParameterizedTest
    @CsvSource({"RETENTION, 30d, 1h", "COMPRESSION, lz4, none", "LEASES, 10, 500"})
    void optionThatForgetsNoMore_countsOnlyWhenItHasChanged(Setting option, String old, String next)
            throws ConfigException {
        start(n2, true, option + "=" + old);
        start(n1, true, option + "=" + next);

        restart(n2, option + "=" + old);
        assertThat(kept(option)).isEqualTo(next);

        restart(n2, "PORT=0");
        restart(n2, option + "=" + old);
        assertThat(kept(option)).isEqualTo(old);
    }

    @Test
    void unchangedOption_doesNotCount_inAnotherSpelling_orBesideAChangedOne() throws ConfigException {
        start(n2, true, "RETENTION_FOR=a/=1h,b/=1m");
        start(n1, true, "RETENTION_FOR=a/=30d");

        restart(n2, "RETENTION_FOR=b/=60s,a/=60m RETENTION=1d LEASES=7");
        assertThat(kept(Setting.RETENTION_FOR)).isEqualTo("a/=30d");

        restart(n2, "RETENTION_FOR=b/=60s,a/=60m LEASES=7");
        assertThat(kept(Setting.RETENTION_FOR)).isEqualTo("a/=30d");
        assertThat(kept(Setting.LEASES)).isEqualTo("7");
    }

    @ParameterizedTest
    @CsvSource({
        "RETENTION, 30d, 1h, false",
        "RETENTION, all, 1y, false",
        "RETENTION, 1h, newest-9, false",
        "RETENTION, newest-3, all, false",
        "RETENTION, 1h, all, true",
        "RETENTION_FOR, a/=1h, a/=1m, false",
        "RETENTION_FOR, a/=1h, a=1m, false",
        "RETENTION_FOR, none, a/=1d, false",
        "RETENTION_FOR, a/=1h, a/b=1h, true",
        "RETENTION_FOR, a/=1h, none, true",
        "ETCD_HISTORY, all, 1d, false",
        "ETCD_HISTORY, 1h, 1d, true",
        "DELETED_KEYS, keep, drop, false",
        "DELETED_KEYS, drop, keep, true",
        "COMPRESSION, none, lz4, true",
        "LEASES, 500, 10, true"
    })
    void nodeThatRemembersNothing_appliesOnlyWhatForgetsNoMore(Setting option, String has, String asks, boolean counts)
            throws ConfigException {
        start(n1, true, option + "=" + has);
        store.put("a", "1");

        start(n2, true, option + "=" + asks);
        restart(n2, option + "=" + asks);

        assertThat(kept(option)).isEqualTo(counts ? asks : has);
    }

    @Test
    void optionOfAllNodes_doesNotShortenAnExistingHistory() throws ConfigException {
        store.put("a", "1");
        start(n1, true, "RETENTION=1h RETENTION_FOR=a=1m");
        restart(n2, "RETENTION=1h RETENTION_FOR=a=1m");

        assertThat(KeptSettings.of(store)).isEqualTo(KeptSettings.DEFAULTS);
    }

    @Test
    void crashAfterApplying_doesNotLetTheOptionCountAgain() throws Exception {
        start(n1, true, "RETENTION=1d");
        start(n2, true, "RETENTION=1d");
        ClusterSetup crashing = begin(n2, false, "RETENTION=1h");
        byte[] before = SealedText.read(n2, OptionsFile.NAME, 4096);
        crashing.attempt(store);
        SealedText.write(n2, OptionsFile.NAME, before);
        restart(n1, "RETENTION=30d");

        restart(n2, "RETENTION=1h");

        assertThat(kept(Setting.RETENTION)).isEqualTo("30d");
    }

    @Test
    void damagedFile_isWrittenAgain_andNoOptionShortensTheHistory() throws Exception {
        start(n1, true, "RETENTION=30d");
        SealedText.write(n2, OptionsFile.NAME, "Longboat options\nformat 1\n".getBytes(StandardCharsets.UTF_8));

        restart(n2, "ETCD_PORT=0 RETENTION=30d RETENTION_FOR=cfg/=1m");

        assertThat(kept(Setting.RETENTION_FOR)).isEqualTo("none");
        assertThat(text(n2))
                .isEqualTo(
                        "Longboat options\nformat 1\netcd\nsettled retention 30d\nsettled retention-for cfg%2F%3D1m\n");
    }

    private static String text(Disk node) throws IOException {
        return SealedText.bodyOf(SealedText.read(node, OptionsFile.NAME, 4096)).orElseThrow();
    }

    @Test
    void refusedOption_isTriedAgainAtTheNextStart() throws ConfigException {
        start(n1, true, "RETENTION=1h");
        store.put("a", "1");
        restart(n2, "RETENTION_FOR=a/=1d");
        assertThat(kept(Setting.RETENTION_FOR)).isEqualTo("none");

        restart(n2, "RETENTION=30d RETENTION_FOR=a/=1d");
        assertThat(kept(Setting.RETENTION_FOR)).isEqualTo("a/=1d");
    }

    @Test
    void defaultsForEtcd_doNotComeBackWithARestart() throws ConfigException {
        start(n1, true, "ETCD_PORT=0");
        assertThat(kept(Setting.ETCD_HISTORY)).isEqualTo("1d");
        start(n2, true, "ETCD_HISTORY=all DELETED_KEYS=keep");

        restart(n1, "ETCD_PORT=0");

        assertThat(store.trimSettings()).isEqualTo(TrimSettings.defaults());
    }

    @Test
    void ruleForABinaryPrefix_isShownWithEscapes() {
        RetentionRule rule = new RetentionRule(Key.of(new byte[] {(byte) 0xff}), Duration.ofHours(1));
        KeptSettings kept = new KeptSettings(StoreSettings.defaults(), TrimSettings.defaults(), List.of(rule));

        assertThat(kept.text(Setting.RETENTION_FOR)).isEqualTo("\\xff=1h");
    }
}
