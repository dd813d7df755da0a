package dev.longboat.server.config;

import dev.longboat.etcd.EtcdOptions;
import dev.longboat.etcd.EtcdVersion;
import dev.longboat.text.Durations;
import dev.longboat.text.Sizes;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Reads the settings of the etcd API, but for its port. Confined to one thread.
///
/// @param fault is told what is wrong with a setting
record EtcdReading(Map<Setting, Given> given, BiConsumer<Setting, String> fault) {
    private static final long REQUEST_BYTES_MIN = 1 << 10;
    private static final long REQUEST_BYTES_MAX = 10 << 20;
    private static final Duration PROGRESS_MIN = Duration.ofMillis(100);
    private static final Duration PROGRESS_MAX = Duration.ofDays(1);

    /// Returns the announced URL; empty for `auto`.
    Optional<String> url() {
        String text = text(Setting.ETCD_URL);
        if (text.equals(Setting.ETCD_URL.fallback())) {
            return Optional.empty();
        }
        if (!isUrl(text)) {
            wrong(Setting.ETCD_URL, "a URL such as https://etcd.example.org:2379");
        }
        return Optional.of(text.replaceFirst("/$", ""));
    }

    private static boolean isUrl(String text) {
        try {
            return text.matches("https?://[^/?#@]+:[0-9]{1,5}/?") && new URI(text).getAuthority() != null;
        } catch (URISyntaxException _) {
            return false;
        }
    }

    /// Returns these options with the settings that are sizes, times and versions.
    EtcdOptions limited(EtcdOptions options) {
        return options.withRequestBytesMax(requestBytesMax())
                .withProgressInterval(progressInterval())
                .withVersion(version());
    }

    private EtcdVersion version() {
        if (!text(Setting.ETCD_VERSION).matches("3\\.[4-9]\\.(0|[1-9][0-9]{0,2})")) {
            wrong(Setting.ETCD_VERSION, "a version from 3.4.0 on, such as 3.6.5");
        }
        return new EtcdVersion(text(Setting.ETCD_VERSION));
    }

    private int requestBytesMax() {
        long bytes = Sizes.parse(text(Setting.ETCD_REQUEST_MAX)).orElse(0);
        if (bytes < REQUEST_BYTES_MIN || bytes > REQUEST_BYTES_MAX) {
            wrong(Setting.ETCD_REQUEST_MAX, "a size from 1KiB to 10MiB");
        }
        return (int) Math.min(bytes, REQUEST_BYTES_MAX);
    }

    private Duration progressInterval() {
        Duration interval = Durations.parse(text(Setting.ETCD_PROGRESS)).orElse(Duration.ZERO);
        if (interval.compareTo(PROGRESS_MIN) < 0 || interval.compareTo(PROGRESS_MAX) > 0) {
            wrong(Setting.ETCD_PROGRESS, "a time from 100ms to 1d");
        }
        return interval;
    }

    private void wrong(Setting setting, String wanted) {
        fault.accept(setting, "is \"" + text(setting) + "\", not " + wanted);
    }

    private String text(Setting setting) {
        Given value = given.get(setting);
        return value == null ? setting.fallback() : value.text();
    }
}
