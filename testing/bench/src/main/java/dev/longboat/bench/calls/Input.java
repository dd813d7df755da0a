package dev.longboat.bench.calls;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The keys and the value of one caller in one slice, and what it has opened. Confined to one
/// thread at a time.
final class Input implements AutoCloseable {
    /// How many keys a folder has, and how many folders there are.
    static final int FOLDER = 100;

    static final int KEYS = FOLDER * FOLDER;
    static final Duration TTL = Duration.ofMinutes(30);
    static final Duration WAIT_MAX = Duration.ofMinutes(1);

    private static final AtomicLong FRESH = new AtomicLong(1_000_000_000_000L);
    private static final List<String> NAMES = IntStream.range(0, KEYS)
            .mapToObj(number -> String.format(Locale.ROOT, "%02d/%02d", number / FOLDER, number % FOLDER))
            .toList();

    /// What all keys of the job begin with.
    final String prefix;

    final int caller;
    final int callers;
    final String value;
    private final SplittableRandom random;
    private final IntSupplier numbers;
    private final List<AutoCloseable> opened = new ArrayList<>();

    /// @param order gives the numbers of the keys; null for random ones
    Input(String prefix, int caller, int callers, int valueBytes, @Nullable IntSupplier order) {
        this.prefix = prefix;
        this.caller = caller;
        this.callers = callers;
        this.random = new SplittableRandom(FRESH.incrementAndGet());
        this.numbers = order != null ? order : () -> random.nextInt(KEYS);
        this.value = new String(random.ints(valueBytes, 'a', 'z' + 1).toArray(), 0, valueBytes);
    }

    /// Returns one of [#KEYS] names, without the prefix.
    String name() {
        return NAMES.get(numbers.getAsInt() % KEYS);
    }

    String key() {
        return prefix + name();
    }

    /// Returns a name that has not been used, and that sorts behind all earlier ones.
    String freshName() {
        return Long.toString(FRESH.incrementAndGet());
    }

    String ownKey() {
        return prefix + "own-" + caller;
    }

    /// Returns the prefix of one of the folders.
    String folder() {
        return prefix + name().substring(0, 3);
    }

    /// Returns the keys of one of the folders.
    List<String> folderKeys() {
        int first = random.nextInt(FOLDER) * FOLDER;
        return NAMES.subList(first, first + FOLDER).stream()
                .map(name -> prefix + name)
                .toList();
    }

    /// Returns the names of two different accounts.
    List<String> accounts() {
        int from = random.nextInt(FOLDER);
        return List.of(NAMES.get(from), NAMES.get((from + 1 + random.nextInt(FOLDER - 1)) % FOLDER));
    }

    /// Closes something at the end of the slice.
    <T extends AutoCloseable> T closing(T resource) {
        opened.add(resource);
        return resource;
    }

    @Override
    public void close() throws IOException {
        try {
            for (AutoCloseable resource : opened.reversed()) {
                resource.close();
            }
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
