package dev.longboat.bench;

import dev.longboat.bench.results.Ratios;
import dev.longboat.bench.systems.Product;
import java.util.List;

/// The lists of experiments that `lbbench all` runs. Immutable; holds no state.
final class Plan {
    private static final String SHORT = " --slices=3 --seconds=0.7 --warm-up=1 --settle=6";
    private static final String THREE_SLICES = " --slices=3 --seconds=1 --warm-up=0.4";
    private static final String FIVE_SLICES = " --slices=5 --seconds=1 --warm-up=0.5";
    private static final String SMALL_CALLS = " --value-bytes=512 --pairs=20000 --settle=45" + FIVE_SLICES;
    private static final String BATCHES = "engine --batches --systems=store,rocksdb";
    private static final String BESIDE_PEERS = " --batch=100 --gets=1000 --systems=longboat,etcd,redis";
    private static final String SCALE =
            "scale --systems=longboat,longboat/unary,longboat/basic,longboat/session,etcd,redis,echo";

    /// One run of an experiment.
    ///
    /// @param command its arguments
    /// @param seconds about how long it takes on two cores
    /// @param gigabytes about how much free disk space it needs
    record Part(String command, int seconds, int gigabytes) {
        Part(String command, int seconds) {
            this(command, seconds, 2);
        }

        /// Returns this part with so little data and time that it only shows whether it runs.
        Part trial() {
            String tiny = command.replaceAll("--pairs=(\\d+)000\\b", "--pairs=$1")
                    .replaceAll("--data-bytes=\\S+", "--data-bytes=64k")
                    .replaceAll("--(slices|rounds|runs)=\\S+", "--$1=1")
                    .replaceAll("--(seconds|traffic)=\\S+", "--$1=0.05")
                    .replaceAll("--(warm-up|settle)=\\S+", "--$1=0")
                    .replaceAll("--nodes=\\S+", "--nodes=10")
                    .replaceAll("--days=\\S+", "--days=0.001")
                    .replaceFirst("^aged", "aged --objects=1000 --scenes=lock,churn")
                    .replaceAll("--(gets|operations)=\\S+", "--$1=20");
            return new Part(tiny, 15);
        }
    }

    /// The basic API sends a prefix as one message, of at most 256 MiB.
    private static final Part GET_PREFIX =
            new Part("prefix --pairs=32000 --rounds=9 --systems=longboat,longboat/basic,etcd", 45);

    private static final Part CORRECTNESS = new Part("correctness --rounds=50 --operations=10000", 480);

    /// A first impression of the three experiments.
    static final List<Part> BRIEF = List.of(
            new Part("latency --pairs=10000 --value-bytes=4k" + SHORT, 70),
            new Part("latency --pairs=64 --value-bytes=1m" + SHORT, 60),
            new Part("scale --pairs=10000 --clients=1,8,64" + SHORT, 130),
            new Part("restart --pairs=50000 --times=2 --gets=1000 --systems=longboat,etcd,redis", 110));

    /// The figures of docs/report.md.
    static final List<Part> REPORT = List.of(
            new Part("latency --reuse --data-bytes=16m --settle=120" + THREE_SLICES, 750),
            new Part(SCALE + " --pairs=10000 --clients=1,2,4,8,16,32,64 --settle=45" + THREE_SLICES, 580),
            new Part("restart --pairs=100000 --times=2" + BESIDE_PEERS, 135),
            // Ten million would exceed etcd's quota of 8 GiB, and Redis keeps all pairs in memory.
            new Part("restart --pairs=1000000 --times=1" + BESIDE_PEERS, 440, 12),
            new Part("restart --pairs=10000000 --times=2 --batch=100 --gets=1000 --systems=longboat", 870, 50),
            new Part("prefix --pairs=64000 --rounds=9", 70),
            GET_PREFIX,
            CORRECTNESS);

    /// The same figures with long slices and larger stores, which are loaded by single puts.
    static final List<Part> FULL = List.of(
            new Part("latency --slices=3 --seconds=4 --warm-up=3", 1300),
            new Part(SCALE + " --pairs=100000 --clients=1,2,4,8,16,32,64 --slices=3 --seconds=3 --warm-up=2", 1600, 12),
            new Part("restart --pairs=100000,1000000 --systems=longboat,etcd,redis", 1300, 12),
            new Part("restart --pairs=10000000 --systems=longboat", 870, 50),
            new Part("prefix --pairs=64000 --rounds=9", 70),
            GET_PREFIX,
            CORRECTNESS);

    /// The figures of docs/performance.md that are not in the report.
    static final List<Part> PERFORMANCE = List.of(
            new Part("three-nodes --pairs=2000 --traffic=30 --settle=75" + FIVE_SLICES, 330),
            new Part(
                    "scale --as=" + Ratios.PUTS + " --systems=longboat,longboat/unary," + Product.ETCD_API + ",etcd"
                            + " --reads=100,0 --clients=1,32" + SMALL_CALLS,
                    230),
            new Part(
                    "engine --as=" + Ratios.BEYOND_CACHE + " --systems=store,rocksdb --value-bytes=512"
                            + " --pairs=1000000 --reads=100 --clients=1,2 --settle=6" + FIVE_SLICES,
                    150,
                    4),
            new Part(
                    "engine --as=" + Ratios.EMBEDDED + " --systems=store,disk --value-bytes=128"
                            + " --pairs=10000 --clients=1 --reads=0 --settle=6" + FIVE_SLICES,
                    60),
            new Part(
                    "calls --apis=redis,java,etcd-gateway,json --callers=32 --value-bytes=100 --pairs=1000000"
                            + " --jobs=get,set,set-ttl,put,put-if-absent,increment,increment-one,increment-apart,transfer"
                            + ",lock,queue-add,queue-work --runs=3 --seconds=2 --warm-up=6",
                    720,
                    4),
            new Part(BATCHES + " --pairs=2000000 --runs=3", 200),
            new Part("quiet --seconds=60 --warm-up=15", 150),
            new Part("kubernetes --nodes=5000 --seconds=30 --warm-up=30 --scenes=filled,list,list,list,kill", 600, 5),
            new Part("aged --days=1 --seconds=4 --warm-up=3 --ignore-aims", 530, 6));

    private Plan() {}
}
