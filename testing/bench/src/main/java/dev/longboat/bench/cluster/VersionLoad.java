package dev.longboat.bench.cluster;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.bench.checking.StampedValue;
import dev.longboat.bench.checking.Tally;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Clients that add versions to a cluster and read old ones, and the list of all versions that were
/// acknowledged. They have the default options, and repeat nothing themselves. Safe for concurrent
/// use.
final class VersionLoad implements AutoCloseable {
    private static final int KEYS = 10_000;
    private static final int VALUE_BYTES = 4_000;
    private static final int BATCH_KEYS = 100;
    private static final int CLIENTS = 4;

    /// The clients leave the first keys alone, so that the lab's own read meets them first.
    private static final int RESERVED_KEYS = 1_000;

    /// One acknowledged put. Immutable.
    record Version(String key, long number, long revision) {
        Value value() {
            return VersionLoad.value(key, number);
        }
    }

    private final LongboatClient client;
    private final Tally tally;
    private final List<Version> versions = Collections.synchronizedList(new ArrayList<>());
    private final AtomicLong numbers = new AtomicLong();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(CLIENTS);

    VersionLoad(String endpoints, Tally tally) {
        this.client = LongboatClient.connect(endpoints);
        this.tally = tally;
    }

    private static String key(int index) {
        return "key/%05d".formatted(index);
    }

    private static Value value(String key, long number) {
        return StampedValue.ofLength(key, number, VALUE_BYTES);
    }

    /// Gives every key its first version.
    void fill() {
        for (int first = 0; first < KEYS; first += BATCH_KEYS) {
            List<String> keys = IntStream.range(first, first + BATCH_KEYS)
                    .mapToObj(VersionLoad::key)
                    .toList();
            List<Operation.Put> puts = keys.stream()
                    .map(key -> Operation.put(Key.of(key), value(key, 0)))
                    .toList();
            long revision = client.putAll(puts).revision();
            keys.forEach(key -> versions.add(new Version(key, 0, revision)));
            tally.acknowledged(keys.size());
        }
    }

    /// Starts the clients, which make up to so many calls in a second.
    void start(int perSecond, Random random) {
        long pauseNanos = Math.max(1, TimeUnit.SECONDS.toNanos(CLIENTS) / perSecond);
        for (int i = 0; i < CLIENTS; i++) {
            var _ = threads.scheduleWithFixedDelay(() -> call(random), 0, pauseNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void call(Random random) {
        int kind = random.nextInt(10);
        try {
            if (kind < 4) {
                put(key(random.nextInt(RESERVED_KEYS, KEYS)));
            } else if (kind < 9) {
                read(client, versions.get(random.nextInt(RESERVED_KEYS, versions.size())));
            } else {
                list(client, random.nextInt(RESERVED_KEYS, KEYS - BATCH_KEYS), BATCH_KEYS);
            }
        } catch (LongboatException.OutcomeUnknown e) {
            tally.doubted();
            failures.add(e.toString());
        } catch (LongboatException e) {
            tally.refused();
            failures.add(e.toString());
        }
    }

    private void put(String key) {
        long number = numbers.incrementAndGet();
        long revision = client.put(Key.of(key), value(key, number)).revision();
        versions.add(new Version(key, number, revision));
        tally.acknowledged(1);
    }

    /// Returns a version that the clients never read.
    Version reserved(Random random) {
        return versions.get(random.nextInt(RESERVED_KEYS));
    }

    /// Reads a version, and compares it.
    void read(LongboatClient at, Version version) {
        Optional<Value> found =
                at.get(Key.of(version.key()), View.at(version.revision())).map(KeyValue::value);
        tally.compared(found.equals(Optional.of(version.value())), () -> version + " is missing or wrong");
    }

    /// Reads the newest version of every key.
    void listAll(LongboatClient at) {
        list(at, 0, KEYS);
    }

    private void list(LongboatClient at, int first, int count) {
        try (RangeCursor pairs = at.range(RangeQuery.between(key(first), key(first + count)))) {
            long whole = pairs.stream().filter(VersionLoad::isWhole).count();
            tally.compared(whole == count, () -> whole + " of " + count + " values from " + key(first) + " are whole");
        }
    }

    private static boolean isWhole(KeyValue pair) {
        String key = pair.key().text();
        long number = StampedValue.number(key, pair.value()).orElse(0);
        return pair.value().equals(value(key, number));
    }

    /// Returns why calls have failed since this was asked last.
    List<String> takeFailures() {
        return Stream.generate(failures::poll).takeWhile(Objects::nonNull).toList();
    }

    /// Ends the clients, and returns all versions that were acknowledged.
    List<Version> finish() {
        threads.close();
        return List.copyOf(versions);
    }

    @Override
    public void close() {
        threads.close();
        client.close();
    }
}
