package dev.longboat.server.config;

import dev.longboat.etcd.EtcdOptions;
import dev.longboat.etcd.EtcdVersion;
import dev.longboat.text.Sizes;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Optional;

/// Reads the settings of the etcd API, but for its port. Confined to one thread.
record EtcdReading(SettingValues values) {
    private static final long REQUEST_BYTES_MIN = 1 << 10;
    private static final long REQUEST_BYTES_MAX = 10 << 20;
    private static final Duration PROGRESS_MIN = Duration.ofMillis(100);
    private static final Duration PROGRESS_MAX = Duration.ofDays(1);

    /// Returns the announced URL; empty for `auto`.
    Optional<String> url() {
        String text = values.text(Setting.ETCD_URL);
        if (!values.has(Setting.ETCD_URL)) {
            return Optional.empty();
        }
        if (!isUrl(text)) {
            values.wrong(Setting.ETCD_URL, "not a URL such as https://etcd.example.org:2379");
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

    /// Returns the usual options with the settings that are sizes, times and versions.
    EtcdOptions options() {
        return EtcdOptions.DEFAULTS
                .withRequestBytesMax(requestBytesMax())
                .withProgressInterval(
                        values.time(Setting.ETCD_PROGRESS, PROGRESS_MIN, PROGRESS_MAX, "not a time from 100ms to 1d"))
                .withVersion(version());
    }

    private EtcdVersion version() {
        if (!values.text(Setting.ETCD_VERSION).matches("3\\.[4-9]\\.(0|[1-9][0-9]{0,2})")) {
            values.wrong(Setting.ETCD_VERSION, "not a version from 3.4.0 on, such as 3.6.5");
        }
        return new EtcdVersion(values.text(Setting.ETCD_VERSION));
    }

    private int requestBytesMax() {
        long bytes = Sizes.parse(values.text(Setting.ETCD_REQUEST_MAX)).orElse(0);
        if (bytes < REQUEST_BYTES_MIN || bytes > REQUEST_BYTES_MAX) {
            values.wrong(Setting.ETCD_REQUEST_MAX, "not a size from 1KiB to 10MiB");
        }
        return (int) Math.min(bytes, REQUEST_BYTES_MAX);
    }
}
