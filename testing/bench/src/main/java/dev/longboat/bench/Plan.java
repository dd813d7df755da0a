package dev.longboat.bench;

import java.util.List;

/// The lists of experiments that `lbbench all` runs. Immutable; holds no state.
final class Plan {
    private static final String SHORT = " --slices=3 --seconds=0.7 --warm-up=1 --settle=6";
    private static final String FULL = " --slices=3 --seconds=3 --warm-up=2";
    private static final String MANY_SLICES = " --slices=5 --seconds=0.3 --warm-up=0.4";
    private static final String MORE_SLICES = " --slices=9 --seconds=0.3 --warm-up=0.5";

    /// One run of an experiment.
    ///
    /// @param command its arguments
    /// @param seconds about how long it takes on two cores
    record Part(String command, int seconds) {
        /// Returns this part with so little data and time that it only shows whether it runs.
        Part trial() {
            String tiny = command.replaceAll("--pairs=(\\d+)000\\b", "--pairs=$1")
                    .replaceAll("--changes=\\S+", "--changes=1000,10000 --puts=200 --wait=0")
                    .replaceAll("--data-bytes=\\S+", "--data-bytes=64k")
                    .replaceAll("--(slices|rounds)=\\S+", "--$1=1")
                    .replaceAll("--(seconds|traffic)=\\S+", "--$1=0.05")
                    .replaceAll("--(warm-up|settle)=\\S+", "--$1=0")
                    .replaceAll("--gets=\\S+", "--gets=20");
            return new Part(tiny, 15);
        }
    }

    /// A first impression of the three experiments.
    static final List<Part> BRIEF = List.of(
            new Part("latency --pairs=10000 --value-bytes=4k" + SHORT, 70),
            new Part("latency --pairs=64 --value-bytes=1m" + SHORT, 60),
            new Part("scale --pairs=10000 --clients=1,8,64" + SHORT, 130),
            new Part("restart --pairs=50000 --times=2 --gets=1000 --systems=longboat,etcd,redis", 110));

    /// The figures of docs/report.md, with long slices and large stores.
    static final List<Part> LONG = List.of(
            new Part("latency --slices=3 --seconds=4 --warm-up=3", 1300),
            new Part("scale --pairs=100000" + FULL, 1000),
            new Part("engine --pairs=40000 --reads=100" + FULL, 250),
            new Part("engine --pairs=100000" + FULL, 600),
            new Part("overwrite", 360),
            new Part("prefix", 70),
            new Part("restart --pairs=100000,1000000 --systems=longboat,etcd,redis", 1300),
            new Part("restart --pairs=10000000 --systems=longboat", 500));

    /// The same figures with short slices and smaller stores.
    static final List<Part> REPORT = List.of(
            new Part("latency --reuse --data-bytes=16m --settle=45" + MANY_SLICES, 250),
            new Part("scale --pairs=10000 --clients=1,2,8,32,64 --settle=45" + MANY_SLICES, 190),
            new Part(
                    "restart --pairs=100000 --value-bytes=1k --batch=100 --times=2 --gets=1000"
                            + " --systems=longboat,etcd,redis",
                    85),
            new Part(
                    "restart --pairs=1000000 --value-bytes=1k --batch=100 --times=1 --gets=1000"
                            + " --systems=longboat,etcd,redis",
                    170),
            new Part("engine --pairs=10000 --settle=6" + MANY_SLICES, 110),
            new Part("engine --pairs=100000 --reads=100 --systems=store,rocksdb --settle=0" + MANY_SLICES, 25),
            new Part("overwrite --pairs=32000 --rounds=6", 55),
            new Part("prefix --pairs=64000 --rounds=3", 40));

    /// The figures of docs/performance.md that are not in the report.
    static final List<Part> PERFORMANCE = List.of(
            new Part("three-nodes --pairs=2000 --traffic=30 --settle=75" + MORE_SLICES, 220),
            new Part(
                    "scale --as=" + Ratios.PUTS + " --systems=longboat,etcd --value-bytes=512 --pairs=5000 --reads=0"
                            + " --clients=1,32 --settle=45" + MORE_SLICES,
                    70),
            new Part(
                    "engine --as=" + Ratios.EMBEDDED + " --systems=store,rocksdb,lmdb,disk --value-bytes=128"
                            + " --pairs=10000 --clients=1 --settle=6" + MORE_SLICES,
                    60),
            new Part("growth --changes=100000,1000000", 160));

    private Plan() {}
}
