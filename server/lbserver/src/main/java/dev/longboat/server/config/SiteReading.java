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
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Reads the settings that make a server a site. Confined to one thread.
///
/// @param isInsecure whether a broker of another machine may be used without TLS
/// @param fault is told what is wrong with a setting
public record SiteReading(Map<Setting, Given> given, boolean isInsecure, BiConsumer<Setting, String> fault) {
    private static final int PORT_MAX = 65_535;
    private static final List<Setting> OF_TLS = List.of(Setting.MQTT_CA, Setting.MQTT_CERT, Setting.MQTT_KEY);

    /// Returns the site; empty when a setting is wrong, or when none is given.
    public Optional<SiteConfig> site() {
        if (!has(Setting.SITE)) {
            EnumSet.range(Setting.SITE, Setting.MQTT_KEY).stream()
                    .filter(this::has)
                    .forEach(setting -> fault.accept(setting, "needs --site too"));
            return Optional.empty();
        }
        Optional<String> name = read(Setting.SITE, Rank::checkSite);
        Optional<URI> broker = read(Setting.MQTT, this::broker);
        Optional<String> topic = read(Setting.MQTT_TOPIC, BrokerOptions::checkTopic);
        Optional<String> clientId =
                has(Setting.MQTT_CLIENT_ID) ? read(Setting.MQTT_CLIENT_ID, SiteReading::clientId) : Optional.empty();
        Optional<Share> share = has(Setting.SHARE) ? read(Setting.SHARE, SiteReading::share) : Optional.of(Share.ALL);
        Optional<Duration> heartbeat = read(
                Setting.SITE_HEARTBEAT,
                text -> SiteOptions.checkHeartbeat(Durations.parse(text).orElse(Duration.ZERO)));
        Optional<Path> keys = path(Setting.SITE_KEYS);
        Map<Setting, Path> files = files(broker);
        return Stream.of(name, broker, topic, share, heartbeat).allMatch(Optional::isPresent)
                ? Optional.of(new SiteConfig(
                        name.orElseThrow(),
                        broker.orElseThrow(),
                        topic.orElseThrow(),
                        clientId,
                        share.orElseThrow(),
                        heartbeat.orElseThrow(),
                        keys,
                        files))
                : Optional.empty();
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
        if (has(Setting.MQTT_CERT) != has(Setting.MQTT_KEY)) {
            boolean hasKey = has(Setting.MQTT_KEY);
            fault.accept(
                    hasKey ? Setting.MQTT_KEY : Setting.MQTT_CERT,
                    "needs --mqtt-" + (hasKey ? "cert" : "key") + " too");
        }
        if (broker.filter(it -> !SiteConfig.isEncrypted(it)).isPresent()) {
            OF_TLS.stream().filter(this::has).forEach(setting -> fault.accept(setting, "needs a broker with mqtts://"));
        }
        Map<Setting, Path> files = new EnumMap<>(Setting.class);
        Stream.concat(OF_TLS.stream(), Stream.of(Setting.MQTT_LOGIN))
                .forEach(setting -> path(setting).ifPresent(file -> files.put(setting, file)));
        return files;
    }

    private Optional<Path> path(Setting setting) {
        return has(setting) ? read(setting, Path::of) : Optional.empty();
    }

    private boolean has(Setting setting) {
        return !text(setting).equals(setting.fallback());
    }

    private String text(Setting setting) {
        return Optional.ofNullable(given.get(setting)).map(Given::text).orElse(setting.fallback());
    }

    private <T> Optional<T> read(Setting setting, Function<String, T> parse) {
        try {
            return Optional.of(parse.apply(text(setting)));
        } catch (IllegalArgumentException e) {
            fault.accept(setting, "cannot be used: " + e.getMessage());
            return Optional.empty();
        }
    }
}
