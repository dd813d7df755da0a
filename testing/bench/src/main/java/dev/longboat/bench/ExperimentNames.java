package dev.longboat.bench;

/// The names by which tables and charts find the rows of experiments that share a [Sheet].
/// Immutable.
final class ExperimentNames {
    static final String LATENCY = "latency";
    static final String RESTART = "restart";
    static final String SCALE = "scale";
    static final String ENGINE = "engine";
    static final String OVERWRITE = "overwrite";
    static final String PREFIX = "prefix";
    static final String CLUSTER = "three-nodes";
    static final String FRESH_CLUSTER = "three-nodes-fresh";

    private ExperimentNames() {}
}
