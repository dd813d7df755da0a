package dev.longboat.bench.micro;

import static java.util.Objects.requireNonNull;

import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.rig.Scratch;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/// Measures the `get` of a map beside that of its store, each from a text key to a text value. The
/// store has the default options, and three versions of each key. Confined to the harness' thread.
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@Fork(3)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 4, time = 1)
public class MapBench {
    private static final String PREFIX = "user/";
    private static final int KEYS = 100_000;
    private static final int VERSIONS = 3;
    private static final int VALUE_BYTES = 100;

    private final Scratch scratch = new Scratch();
    private final Store store = Store.open(scratch.directory(), StoreOptions.defaults());
    private final StoreMap<String, String> map = store.map(PREFIX, Codec.TEXT, Codec.TEXT);
    private final String[] names =
            IntStream.range(0, KEYS).mapToObj(i -> "name-" + i).toArray(String[]::new);
    private final String[] keys = Stream.of(names).map(PREFIX::concat).toArray(String[]::new);
    private final SplittableRandom random = new SplittableRandom(42);

    /// Writes the keys.
    @Setup(Level.Trial)
    public void fill() {
        for (int version = 0; version < VERSIONS; version++) {
            String value = Integer.toString(version).repeat(VALUE_BYTES);
            map.putAll(Stream.of(names).collect(Collectors.toMap(name -> name, _ -> value)));
        }
    }

    /// Reads a random key through the store.
    @Benchmark
    public String plainGet() {
        return store.get(keys[random.nextInt(KEYS)]).orElseThrow().value().text();
    }

    /// Reads a random key through the map.
    @Benchmark
    public String mapGet() {
        return requireNonNull(map.get(names[random.nextInt(KEYS)]));
    }

    /// Removes the store.
    @TearDown(Level.Trial)
    public void close() throws IOException {
        store.close();
        scratch.close();
    }
}
