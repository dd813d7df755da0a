package dev.longboat.server.config;

import dev.longboat.backup.internal.KeepPolicy;
import dev.longboat.disk.DataDirectory;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.S3Options;
import dev.longboat.s3.schedule.BackupPolicy;
import dev.longboat.text.Durations;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The settings of the backups that a server takes by itself, and of S3. Immutable.
///
/// @param to where they go; empty if it takes none
/// @param foundFrom what an empty server or cluster takes its data from
/// @param onStop how long a normal stop may take for a last backup; zero if it takes none
public record BackupConfig(
        Optional<BackupLocation> to,
        BackupPolicy policy,
        S3Options s3,
        Optional<Path> keyFile,
        Optional<BackupLocation> foundFrom,
        Duration onStop) {
    /// What is wrong with a location that cannot be parsed.
    private static final String NO_LOCATION = "is neither a directory nor of the form s3://bucket/prefix";

    static BackupConfig read(SettingValues values) {
        Optional<Path> keyFile = values.file(Setting.BACKUP_KEY_FILE);
        boolean instanceRole = values.flag(Setting.S3_INSTANCE_ROLE);
        if (!values.isGiven(Setting.BACKUP_TO)) {
            Set<String> needless = Set.of(SettingValues.OFF, String.valueOf(KeepPolicy.DEFAULT.count()));
            Stream.of(Setting.BACKUP_EVERY, Setting.BACKUP_KEEP, Setting.BACKUP_VERIFY_EVERY, Setting.BACKUP_ON_STOP)
                    .filter(setting -> values.has(setting) && !needless.contains(values.text(setting)))
                    .forEach(setting -> values.fault(setting, "needs --backup-to too"));
        }
        Optional<BackupLocation> location =
                values.has(Setting.BACKUP_TO) ? location(values).map(it -> it.withKeyFile(keyFile)) : Optional.empty();
        S3Options s3 = new S3Options(System.getenv(), endpoint(values), instanceRole);
        Optional<BackupLocation> source = values.has(Setting.FOUND_FROM)
                ? foundFrom(values).map(it -> it.withKeyFile(keyFile))
                : Optional.empty();
        boolean isStore = source.flatMap(BackupLocation::path)
                .filter(path -> Files.exists(path.resolve(DataDirectory.IDENTITY)))
                .isPresent();
        if (isStore && !values.isGiven(Setting.CLUSTER) && !values.isGiven(Setting.JOIN)) {
            values.fault(
                    Setting.FOUND_FROM,
                    "names a store, and so needs --node and --cluster; a single server serves it with --data");
        }
        if (keyFile.isPresent() && !values.isGiven(Setting.BACKUP_TO) && !values.isGiven(Setting.FOUND_FROM)) {
            values.fault(Setting.BACKUP_KEY_FILE, "needs --backup-to or --found-from too");
        }
        BackupPolicy policy = new BackupPolicy(
                period(values, Setting.BACKUP_EVERY), keep(values), period(values, Setting.BACKUP_VERIFY_EVERY));
        return new BackupConfig(location, policy, s3, keyFile, source, onStop(values));
    }

    /// Returns a warning if a count of backups covers less than an hour.
    public Optional<String> warning() {
        return policy.warning("--backup-keep");
    }

    private static Duration onStop(SettingValues values) {
        String wanted = "neither off nor a time from 1s to 1d, such as 30s";
        return values.text(Setting.BACKUP_ON_STOP).equals(SettingValues.OFF)
                ? Duration.ZERO
                : values.time(Setting.BACKUP_ON_STOP, BackupPolicy.EVERY_MIN, BackupPolicy.ON_STOP_MAX, wanted);
    }

    private static KeepPolicy keep(SettingValues values) {
        String text = values.text(Setting.BACKUP_KEEP);
        if (!values.has(Setting.BACKUP_KEEP)) {
            return KeepPolicy.DEFAULT;
        }
        Optional<KeepPolicy> policy = text.matches("\\+?\\d{1,9}")
                ? Optional.of(Integer.parseInt(text))
                        .filter(count -> count >= 1 && count <= BackupPolicy.KEEP_COUNT_MAX)
                        .map(count -> new KeepPolicy(count, Duration.ZERO))
                : Durations.parse(text)
                        .filter(age -> age.toHours() >= 1 && age.compareTo(BackupPolicy.KEEP_AGE_MAX) <= 0)
                        .map(age -> new KeepPolicy(1, age));
        if (policy.isEmpty()) {
            values.wrong(
                    Setting.BACKUP_KEEP, "neither a count from 1 to 1000 nor an age from 1h to 3650d, such as 30d");
        }
        return policy.orElse(KeepPolicy.DEFAULT);
    }

    private static Optional<BackupLocation> foundFrom(SettingValues values) {
        String data = values.text(Setting.DATA);
        Optional<BackupLocation> location = BackupLocation.parse(values.text(Setting.FOUND_FROM));
        if (location.isEmpty()) {
            values.fault(Setting.FOUND_FROM, "cannot be used: it " + NO_LOCATION);
        } else if (BackupLocation.isPath(data)
                && location.get().path().stream().anyMatch(path -> isWithin(Path.of(data), path))) {
            values.fault(
                    Setting.FOUND_FROM,
                    "must stay as it is, but this node would keep its data there, in " + data
                            + ": give --data another directory");
        }
        return location;
    }

    private static Optional<BackupLocation> location(SettingValues values) {
        String text = values.text(Setting.BACKUP_TO);
        String data = values.text(Setting.DATA);
        Optional<BackupLocation> location = BackupLocation.parse(text).filter(_ -> !text.isBlank());
        if (location.isEmpty()) {
            values.fault(Setting.BACKUP_TO, NO_LOCATION);
        } else if (BackupLocation.isPath(data) && location.get().isWithin(Path.of(data))) {
            values.fault(Setting.BACKUP_TO, "lies within --data, and would be lost with it");
        }
        return location;
    }

    private static boolean isWithin(Path inner, Path outer) {
        return inner.toAbsolutePath()
                .normalize()
                .startsWith(outer.toAbsolutePath().normalize());
    }

    private static Duration period(SettingValues values, Setting setting) {
        return values.time(
                setting, BackupPolicy.EVERY_MIN, BackupPolicy.EVERY_MAX, "not a time from 1s to 365d, such as 15m");
    }

    private static Optional<URI> endpoint(SettingValues values) {
        Optional<URI> endpoint = S3Options.parseEndpoint(values.text(Setting.S3_ENDPOINT));
        if (endpoint.isEmpty() && values.has(Setting.S3_ENDPOINT)) {
            values.fault(Setting.S3_ENDPOINT, "is not a URL such as https://s3.example.org");
        }
        return endpoint;
    }
}
