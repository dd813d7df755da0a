package dev.longboat.bench.results;

/// The names by which tables and charts find the rows of experiments that share a [Sheet].
/// Immutable.
public final class ExperimentNames {
    public static final String LATENCY = "latency";
    public static final String RESTART = "restart";
    public static final String SCALE = "scale";
    public static final String ENGINE = "engine";
    public static final String BATCHES = "engine-batches";
    public static final String PREFIX = "prefix";
    public static final String CLUSTER = "three-nodes";
    public static final String FRESH_CLUSTER = "three-nodes-fresh";

    private ExperimentNames() {}
}
