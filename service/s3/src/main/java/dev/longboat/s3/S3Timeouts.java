package dev.longboat.s3;

import java.time.Duration;

/// How long a bucket is waited for. Immutable.
///
/// @param stall        an attempt ends when no byte has moved for this long
/// @param attempt      an attempt ends after this time even if bytes still trickle
/// @param outage       a request is repeated for this long after its first failure
/// @param firstContact the same while the service has never responded, as at a mistyped address
record S3Timeouts(Duration stall, Duration attempt, Duration outage, Duration firstContact) {
    static final S3Timeouts DEFAULTS = new S3Timeouts(
            Duration.ofSeconds(30), Duration.ofMinutes(5), Duration.ofSeconds(90), Duration.ofSeconds(5));
}
