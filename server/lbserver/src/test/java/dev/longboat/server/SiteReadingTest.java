package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.mesh.Share;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.SettingValues;
import dev.longboat.server.config.SiteConfig;
import dev.longboat.server.config.SiteReading;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Every fault in the settings of a site is reported, at the setting that has it (V1).
final class SiteReadingTest {
    private final List<String> faults = new ArrayList<>();

    /// @param settings such as `SITE=bergen SHARE=a/`
    private Optional<SiteConfig> read(String settings, boolean isInsecure) {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        Arrays.stream(settings.split(" ", -1))
                .map(setting -> setting.split("=", 2))
                .forEach(pair -> given.put(Setting.valueOf(pair[0]), new Given(pair[1], "test")));
        return new SiteReading(new SettingValues(given, (setting, why) -> faults.add(setting + " " + why)), isInsecure)
                .site();
    }

    @Test
    void site_withoutFurtherSettings_sharesAllKeysOverTheBrokerOfThisMachine() {
        assertThat(read("PORT=1", false)).isEmpty();
        assertThat(read("SITE=bergen", false))
                .contains(new SiteConfig(
                        "bergen",
                        URI.create("mqtt://localhost:1883"),
                        "longboat",
                        Optional.empty(),
                        Share.ALL,
                        Duration.ofSeconds(1),
                        Optional.empty(),
                        Map.of()));
        assertThat(faults).isEmpty();
    }

    @Test
    void everySetting_isRead() {
        SiteConfig site = read(
                        "SITE=b MQTT=mqtts://far MQTT_TOPIC=a/b SHARE=x/,y/ SITE_KEYS=keys MQTT_LOGIN=login"
                                + " MQTT_CLIENT_ID=b1 MQTT_CA=ca MQTT_CERT=cert MQTT_KEY=key",
                        false)
                .orElseThrow();

        assertThat(faults).isEmpty();
        assertThat(site.topic()).isEqualTo("a/b");
        assertThat(site.clientId()).contains("b1");
        assertThat(site.share().prefixes()).containsExactly("x/", "y/");
        assertThat(site.keys()).contains(Path.of("keys"));
        assertThat(site.files()).hasSize(4).containsEntry(Setting.MQTT_CA, Path.of("ca"));
    }

    @Test
    void brokerWithoutTls_isOnTheLoopback_orAllowedAsInsecure() {
        assertThat(read("SITE=b MQTT=mqtt://127.0.0.2", false)).isPresent();
        assertThat(read("SITE=b MQTT=mqtt://[::1]:1883", false)).isPresent();
        assertThat(read("SITE=b MQTT=mqtt://far", true)).isPresent();
        assertThat(faults).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MQTT=mqtts://far                       | MQTT needs --site too
            SHARE=a/                               | SHARE needs --site too
            MQTT_KEY=key                           | MQTT_KEY needs --site too
            SITE=Bergen                            | SITE cannot be used: the name of a site
            SITE=b MQTT=mqtts://ada:secret@far     | MQTT cannot be used: a user and a password belong
            SITE=b MQTT=far:1883                   | MQTT cannot be used: a broker is
            SITE=b MQTT=https://far                | MQTT cannot be used: a broker is
            SITE=b MQTT=mqtts://far/topic          | MQTT cannot be used: a broker is
            SITE=b MQTT=mqtts://far:port           | MQTT cannot be used: a broker is
            SITE=b MQTT=mqtts://far:65536          | MQTT cannot be used: a broker is
            SITE=b MQTT=mqtts://[                  | MQTT cannot be used
            SITE=b MQTT=mqtt://far                 | MQTT cannot be used: others could read along
            SITE=b MQTT=mqtt://127.0.0.1.far       | MQTT cannot be used: others could read along
            SITE=b MQTT_TOPIC=a/+                  | MQTT_TOPIC cannot be used: a topic has
            SITE=b MQTT_CLIENT_ID=                 | MQTT_CLIENT_ID cannot be used: a client id has
            SITE=b SHARE=a/,                       | SHARE cannot be used: no prefix may be empty
            SITE=b MQTT=mqtts://far MQTT_CERT=cert | MQTT_CERT needs --mqtt-key too
            SITE=b MQTT=mqtts://far MQTT_KEY=key   | MQTT_KEY needs --mqtt-cert too
            SITE=b MQTT_CA=ca                      | MQTT_CA needs a broker with mqtts://
            """)
    void fault_isReported(String settings, String fault) {
        var _ = read(settings, false);

        assertThat(faults).singleElement().asString().startsWith(fault).doesNotContain("secret");
    }

    @Test
    void severalFaults_areAllReported() {
        assertThat(read("SITE=B SHARE=" + "x".repeat(4097) + " SITE_KEYS=a\0 MQTT_LOGIN=a\0", false))
                .isEmpty();

        assertThat(faults)
                .map(fault -> fault.substring(0, fault.indexOf(' ')))
                .containsExactly("SITE", "SHARE", "SITE_KEYS", "MQTT_LOGIN");
    }
}
