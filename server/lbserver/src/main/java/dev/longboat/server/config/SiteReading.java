package dev.longboat.server.config;

import dev.longboat.api.internal.Rank;
import dev.longboat.mesh.BrokerOptions;
import dev.longboat.mesh.Share;
import dev.longboat.mesh.SiteOptions;
import dev.longboat.text.Durations;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the settings that make a server a site. Confined to one thread.
///
/// @param isInsecure whether a broker of another machine may be used without TLS
public record SiteReading(SettingValues values, boolean isInsecure) {
    private static final int PORT_MAX = 65_535;
    private static final List<Setting> OF_TLS = List.of(Setting.MQTT_CA, Setting.MQTT_CERT, Setting.MQTT_KEY);

    /// Returns the site; empty when a setting is wrong, or when none is given.
    public Optional<SiteConfig> site() {
        if (!values.has(Setting.SITE)) {
            EnumSet.range(Setting.SITE, Setting.MQTT_KEY).stream()
                    .filter(values::has)
                    .forEach(setting -> values.fault(setting, "needs --site too"));
            return Optional.empty();
        }
        Optional<String> name = values.read(Setting.SITE, Rank::checkSite);
        Optional<URI> broker = values.read(Setting.MQTT, this::broker);
        Optional<String> topic = values.read(Setting.MQTT_TOPIC, BrokerOptions::checkTopic);
        Optional<String> clientId = values.readIfSet(Setting.MQTT_CLIENT_ID, SiteReading::clientId);
        Optional<Share> share =
                values.has(Setting.SHARE) ? values.read(Setting.SHARE, SiteReading::share) : Optional.of(Share.ALL);
        Optional<Duration> heartbeat = values.read(
                Setting.SITE_HEARTBEAT,
                text -> SiteOptions.checkHeartbeat(Durations.parse(text).orElse(Duration.ZERO)));
        Optional<Path> keys = values.readIfSet(Setting.SITE_KEYS, Path::of);
        Map<Setting, Path> files = files(broker);
        if (name.isEmpty() || broker.isEmpty() || topic.isEmpty() || share.isEmpty() || heartbeat.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new SiteConfig(
                name.get(), broker.get(), topic.get(), clientId, share.get(), heartbeat.get(), keys, files));
    }

    private URI broker(String text) {
        if (text.contains("@")) {
            throw new IllegalArgumentException("a user and a password belong into the file of --mqtt-login");
        }
        URI broker = URI.create(text);
        if (!text.matches("mqtts?://[^/?#]+/?") || broker.getHost() == null || broker.getPort() > PORT_MAX) {
            throw new IllegalArgumentException("a broker is mqtts://HOST:PORT, or mqtt://HOST:PORT without TLS");
        }
        if (!SiteConfig.isEncrypted(broker) && !SiteConfig.isLoopback(broker) && !isInsecure) {
            throw new IllegalArgumentException(
                    "others could read along on the way to another machine; use mqtts://, or allow it by --insecure");
        }
        return broker;
    }

    private static String clientId(String text) {
        if (!text.matches("\\p{Graph}{1,128}")) {
            throw new IllegalArgumentException("a client id has 1 to 128 characters of ASCII, and no spaces");
        }
        return text;
    }

    private static Share share(String text) {
        List<String> prefixes =
                Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        if (prefixes.contains("") || text.length() > Share.CHARS_MAX) {
            throw new IllegalArgumentException(
                    "no prefix may be empty, and all together have at most " + Share.CHARS_MAX + " characters");
        }
        if (prefixes.stream().anyMatch(prefix -> prefix.matches(".*[*#]"))) {
            throw new IllegalArgumentException("a prefix is the beginning of keys, so leave out the * or # at its end");
        }
        return new Share(prefixes);
    }

    private Map<Setting, Path> files(Optional<URI> broker) {
        boolean _ = values.hasBoth(Setting.MQTT_CERT, Setting.MQTT_KEY);
        if (broker.filter(it -> !SiteConfig.isEncrypted(it)).isPresent()) {
            OF_TLS.stream()
                    .filter(values::has)
                    .forEach(setting -> values.fault(setting, "needs a broker with mqtts://"));
        }
        Map<Setting, Path> files = new EnumMap<>(Setting.class);
        Stream.concat(OF_TLS.stream(), Stream.of(Setting.MQTT_LOGIN))
                .forEach(setting -> values.readIfSet(setting, Path::of).ifPresent(file -> files.put(setting, file)));
        return files;
    }
}
