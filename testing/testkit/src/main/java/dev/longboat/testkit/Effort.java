package dev.longboat.testkit;

/// Says how much work a test may do: a share in the first two tiers, and all of it in
/// `make test-long`, which sets the system property `longboat.long`. A test that cannot do less has
/// the JUnit tag `long` instead, and only `make test-long` runs it. Holds no state.
public final class Effort {
    private Effort() {}

    /// Whether this is a run of `make test-long`.
    public static boolean isLong() {
        return System.getProperty("longboat.long") != null;
    }

    /// Returns `full` in `make test-long`, and otherwise `share`.
    public static int of(int share, int full) {
        return isLong() ? full : share;
    }
}
