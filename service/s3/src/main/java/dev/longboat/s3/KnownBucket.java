package dev.longboat.s3;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;

/// What this process has learnt of a bucket. It outlives an [S3Bucket], because a server opens its
/// bucket anew every minute to see changed files. Safe for concurrent use.
final class KnownBucket {
    private static final Map<String, KnownBucket> BY_PLACE = new ConcurrentHashMap<>();

    /// Temporary keys with less time left are left to their provider, which renews them.
    private static final Duration KEYS_TIME_LEFT_MIN = Duration.ofMinutes(5);

    /// Whether the service honours `If-None-Match`.
    enum Conditions {
        UNTESTED,
        HONOURED,
        MISSING
    }

    private record Issued(AwsSettings settings, AwsCredentials keys, Instant expiration) {}

    private final AtomicReference<Conditions> conditions = new AtomicReference<>(Conditions.UNTESTED);
    private volatile boolean hasResponded;
    private volatile Optional<Issued> issued = Optional.empty();

    /// @param place names the service, the bucket and the prefix
    static KnownBucket at(String place) {
        return BY_PLACE.computeIfAbsent(place, _ -> new KnownBucket());
    }

    boolean hasResponded() {
        return hasResponded;
    }

    void noteResponse() {
        hasResponded = true;
    }

    boolean has(Conditions state) {
        return conditions.get() == state;
    }

    /// Keeps the result of the first test, and returns whether this is it.
    boolean noteConditions(boolean areHonoured) {
        return conditions.compareAndSet(Conditions.UNTESTED, areHonoured ? Conditions.HONOURED : Conditions.MISSING);
    }

    /// Returns the temporary keys that the same settings gave before, or else the provider's.
    AwsCredentials keys(AwsSettings settings, AwsCredentialsProvider provider) {
        Instant needed = Instant.now().plus(KEYS_TIME_LEFT_MIN);
        Optional<Issued> valid = issued.filter(last -> last.expiration().isAfter(needed));
        if (valid.isPresent() && settings.isSameAs(valid.get().settings())) {
            return valid.get().keys();
        }
        AwsCredentials keys = provider.resolveCredentials();
        issued = keys.expirationTime().map(expiration -> new Issued(settings, keys, expiration));
        return keys;
    }

    /// Drops the temporary keys after a refusal, because they may have been revoked.
    void forgetKeys() {
        issued = Optional.empty();
    }
}
