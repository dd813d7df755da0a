package dev.longboat.mesh;

/// How long a site waits for its broker before it gives up the connection. A short time notices a
/// dead network soon. But the MQTT library sees only whole packets, and on a slow network one
/// packet takes longer than that. So a timeout makes the next connection more patient, until one
/// has lasted. Guarded by its [BrokerConnection].
final class AdaptiveKeepAlive {
    private static final int SECONDS_MIN = 4;

    /// Enough for the shortest page on far less than 2,000 bytes a second. A push that takes longer
    /// is lost with its connection, and pulled.
    private static final int SECONDS_MAX = 64;

    private static final int FACTOR = 4;

    /// A connection that has lasted so long shows that the network is fast enough as a rule.
    private static final long LASTING_MILLIS = 10 * 60_000;

    /// What [#deafMillis] adds, so that a timeout of MQTT comes first.
    private static final long MARGIN_MILLIS = 7000;

    private int seconds = SECONDS_MIN;

    /// The heartbeat of a quiet site, whose pings would otherwise be most of its traffic.
    private int quietSeconds;

    void keepQuietFor(long millis) {
        quietSeconds = Math.toIntExact(millis / 1000);
    }

    /// The keep-alive of MQTT for the next connection.
    int seconds() {
        return Math.max(seconds, quietSeconds);
    }

    /// After so long without a message, a connection is given up although it answers pings.
    long deafMillis() {
        return 2000L * seconds() + MARGIN_MILLIS;
    }

    void ended(long lastedMillis, boolean isTimeout) {
        if (lastedMillis >= LASTING_MILLIS) {
            seconds = SECONDS_MIN;
        } else if (isTimeout) {
            seconds = Math.min(FACTOR * seconds, SECONDS_MAX);
        }
    }
}
