package dev.longboat.server.listen;

import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.ServerConfig.EtcdConfig;
import dev.longboat.server.config.Setting;
import java.util.List;

/// The kinds of ports, in the order in which they drain. HTTP comes last, because it tells until
/// then that the server is not ready. Immutable.
public enum Port {
    GRPC(Setting.PORT, "port"),
    ETCD(Setting.ETCD_PORT, "etcd port"),
    TEXT(Setting.TEXT_PORT, "text port"),
    HTTP(Setting.HTTP_PORT, "HTTP port");

    private final Setting setting;
    private final String label;

    Port(Setting setting, String label) {
        this.setting = setting;
        this.label = label;
    }

    public Setting setting() {
        return setting;
    }

    /// What messages call it.
    public String label() {
        return label;
    }

    /// Returns the numbers that a configuration names, with 0 for a free one.
    public List<Integer> numbers(ServerConfig config) {
        return switch (this) {
            case GRPC -> config.ports();
            case ETCD -> config.etcd().map(EtcdConfig::port).stream().toList();
            case TEXT -> config.textPort().stream().boxed().toList();
            case HTTP ->
                config.httpPort().stream()
                        .filter(port -> port != ServerConfig.USUAL_HTTP_PORT)
                        .boxed()
                        .toList();
        };
    }
}
