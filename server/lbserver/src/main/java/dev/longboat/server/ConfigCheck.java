package dev.longboat.server;

import dev.longboat.disk.DataDirectory;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.SiteConfig;
import dev.longboat.server.follow.EtcdFiles;
import dev.longboat.server.listen.Listening;
import dev.longboat.server.node.Protection;
import dev.longboat.server.node.SecretFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Implements `lbserver config check`: it tries the files, directories and ports that a
/// configuration names, and changes nothing. Immutable; holds no state.
final class ConfigCheck {
    private ConfigCheck() {}

    /// @throws ConfigException with every file or directory that cannot be used
    /// @throws IOException when the server could not listen
    static void run(ServerConfig config) throws ConfigException, IOException {
        List<String> faults = new ArrayList<>();
        try {
            Protection.check(config);
        } catch (ConfigException e) {
            faults.addAll(e.faults());
        }
        try {
            var _ = SecretFiles.read(config);
        } catch (ConfigException e) {
            faults.addAll(e.faults());
        }
        try {
            if (config.site().isPresent()) {
                var _ = config.site().get().brokerOptions();
            }
        } catch (ConfigException e) {
            faults.addAll(e.faults());
        }
        dataOfEtcd(config).ifPresent(faults::add);
        notADirectory(Setting.DATA, config.data()).ifPresent(faults::add);
        config.site()
                .flatMap(SiteConfig::keys)
                .flatMap(keys -> notADirectory(Setting.SITE_KEYS, keys))
                .ifPresent(faults::add);
        if (!faults.isEmpty()) {
            throw new ConfigException(faults);
        }
        Listening.of(config).free().close();
    }

    /// Returns the fault of a data directory of etcd, with the steps that bring its keys over.
    static Optional<String> dataOfEtcd(ServerConfig config) {
        return Optional.of(config.data())
                .filter(data -> Files.exists(data.resolve("member/snap/db"))
                        && !Files.exists(data.resolve(DataDirectory.IDENTITY)))
                .map(data -> data
                        + " is a data directory of etcd, which Longboat cannot open. Nothing was changed. Leave etcd running on it,"
                        + " give --data a new directory, and run: lbclient import etcd://HOST:2379");
    }

    /// Returns a warning if this user could not write to the data directory, or read the files for
    /// etcd. It is no fault, because the server often runs with other rights than who checks.
    static Optional<String> warning(ServerConfig config) {
        return unwritable(config).or(() -> config.follow().map(EtcdFiles::new).flatMap(EtcdFiles::fault));
    }

    private static Optional<String> unwritable(ServerConfig config) {
        Stream<Path> directory = nearestExisting(config.data()).filter(Files::isDirectory).stream();
        Stream<Path> lock = Stream.of(config.data().resolve(DataDirectory.LOCK)).filter(Files::exists);
        return Stream.concat(directory, lock)
                .filter(path -> !Files.isWritable(path))
                .findFirst()
                .map(path -> "%s: the user %s cannot write to %s, so a server that runs as this user will not start"
                        .formatted(Setting.DATA.key(), System.getProperty("user.name"), path));
    }

    /// Returns the fault of a directory that a file is in the way of.
    private static Optional<String> notADirectory(Setting setting, Path directory) {
        return nearestExisting(directory)
                .filter(path -> !Files.isDirectory(path))
                .map(file -> setting.key() + ": " + file + " is a file, not a directory");
    }

    private static Optional<Path> nearestExisting(Path path) {
        Path existing = path.toAbsolutePath();
        while (existing != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        return Optional.ofNullable(existing);
    }
}
