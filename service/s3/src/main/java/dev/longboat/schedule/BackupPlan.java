package dev.longboat.schedule;

import dev.longboat.backup.internal.KeepPolicy;
import dev.longboat.backup.internal.UrlPaths;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.S3Options;
import dev.longboat.s3.schedule.BackupPolicy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Where [ScheduledBackups] go, how often they are taken, and which ones stay. The defaults and the
/// bounds are the server's. Immutable: each setting returns another plan, or throws an
/// [IllegalArgumentException].
public final class BackupPlan {
    private static final BackupPolicy POLICY_DEFAULT =
            new BackupPolicy(Duration.ofHours(1), KeepPolicy.DEFAULT, Duration.ofDays(7));
    private static final Duration CLOSE_TIMEOUT_DEFAULT = Duration.ofSeconds(10);

    private final BackupLocation place;
    final Optional<Path> key;
    final BackupPolicy policy;
    final S3Options s3;
    final Duration onClose;

    private BackupPlan(BackupLocation place, Optional<Path> key, BackupPolicy policy, S3Options s3, Duration onClose) {
        this.place = place;
        this.key = key;
        this.policy = policy;
        this.s3 = s3;
        this.onClose = onClose;
    }

    /// Returns a plan for a backup every hour, of which a day's stay, and at least 24.
    ///
    /// @param destination `s3://bucket/prefix` or a directory; it holds the backups of one store
    public static BackupPlan to(String destination) {
        BackupLocation place = BackupLocation.parse(destination)
                .filter(_ -> !destination.isBlank())
                .orElseThrow(() -> new IllegalArgumentException(
                        "the destination of backups is neither a directory nor of the form s3://bucket/prefix"));
        place.path().flatMap(UrlPaths::fault).ifPresent(fault -> {
            throw new IllegalArgumentException(fault);
        });
        S3Options s3 = new S3Options(System.getenv(), Optional.empty(), false);
        return new BackupPlan(place, Optional.empty(), POLICY_DEFAULT, s3, CLOSE_TIMEOUT_DEFAULT);
    }

    /// Like [#to(String)], for a directory.
    public static BackupPlan to(Path directory) {
        return to(directory.toString());
    }

    /// Takes a backup when the store has changed and the last one is this old: a second to a year.
    public BackupPlan every(Duration interval) {
        check("every", interval, BackupPolicy.EVERY_MIN, BackupPolicy.EVERY_MAX);
        return with(new BackupPolicy(interval, policy.keep(), policy.verifyEvery()));
    }

    /// Keeps backups up to this age, from an hour to ten years. The older ones are thinned out.
    public BackupPlan keep(Duration age) {
        check("keep", age, Duration.ofHours(1), BackupPolicy.KEEP_AGE_MAX);
        return with(new BackupPolicy(policy.every(), new KeepPolicy(1, age), policy.verifyEvery()));
    }

    /// Keeps so many of the newest backups instead, from 1 to 1,000.
    public BackupPlan keep(int count) {
        check("keep", count, 1, BackupPolicy.KEEP_COUNT_MAX);
        return with(new BackupPolicy(policy.every(), new KeepPolicy(count, Duration.ZERO), policy.verifyEvery()));
    }

    /// Reads each stored piece back once in this time, and not in seven days.
    public BackupPlan verifyEvery(Duration interval) {
        check("verifyEvery", interval, BackupPolicy.EVERY_MIN, BackupPolicy.EVERY_MAX);
        return with(new BackupPolicy(policy.every(), policy.keep(), interval));
    }

    /// Gives the last backup this time, up to a day, and not ten seconds. With zero, none is taken.
    public BackupPlan closeTimeout(Duration timeout) {
        if (!timeout.isZero()) {
            check("closeTimeout", timeout, BackupPolicy.EVERY_MIN, BackupPolicy.ON_STOP_MAX);
        }
        return new BackupPlan(place, key, policy, s3, timeout);
    }

    /// Encrypts the backups with a file of [ScheduledBackups#createKeyFile] or of `lbclient
    /// backup-key`. Nothing restores without it.
    public BackupPlan keyFile(Path file) {
        return new BackupPlan(place, Optional.of(file), policy, s3, onClose);
    }

    /// Names a service other than AWS, such as `https://s3.example.org`.
    public BackupPlan s3Endpoint(URI endpoint) {
        URI checked = S3Options.parseEndpoint(endpoint.toString())
                .orElseThrow(
                        () -> new IllegalArgumentException("s3Endpoint is not a URL such as https://s3.example.org"));
        return with(new S3Options(s3.environment(), Optional.of(checked), s3.instanceRole()));
    }

    /// Takes `AWS_ACCESS_KEY_ID`, `AWS_REGION` and all other variables from this map, and none from
    /// the environment of the process. The exception is [#s3InstanceRole()]: AWS's SDK reads the
    /// variables of a container's or a machine's role from the process.
    public BackupPlan s3Environment(Map<String, String> variables) {
        return with(new S3Options(variables, s3.endpoint(), s3.instanceRole()));
    }

    /// Lets the role of the machine or the container give the keys for the bucket. Without this,
    /// no metadata service is asked.
    public BackupPlan s3InstanceRole() {
        return with(new S3Options(s3.environment(), s3.endpoint(), true));
    }

    BackupLocation location() {
        return place.withKeyFile(key);
    }

    private BackupPlan with(BackupPolicy other) {
        return new BackupPlan(place, key, other, s3, onClose);
    }

    private BackupPlan with(S3Options other) {
        return new BackupPlan(place, key, policy, other, onClose);
    }

    private static <T extends Comparable<T>> void check(String setting, T value, T least, T most) {
        if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(
                    setting + " is " + value + ", but must be from " + least + " to " + most);
        }
    }

    @Override
    public String toString() {
        return (key.isPresent() ? "encrypted backups to " : "backups to ") + place + " every " + policy.every();
    }
}
