package dev.longboat.bench.hostile.actor;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Progress;
import dev.longboat.client.Session;
import dev.longboat.client.SessionOptions;
import dev.longboat.rig.RandomStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// What a store holds before its actors come, because an attack needs it. Immutable.
public enum InitialData {
    NOTHING,
    /// Eight values of 1 MiB, and one of 60,000 bytes.
    LARGE_VALUES,
    /// One value that is as large as a small heap.
    FILM,
    /// Many keys with tiny values.
    KEYS,
    /// Many keys that were deleted.
    GRAVES,
    /// One key with many versions.
    VERSIONS;

    /// The start of all these keys.
    public static final String PREFIX = "stock/";

    private static final int THOUSANDS = 200;
    private static final int OPERATIONS_MAX = 128;

    /// Writes these keys to a server that no other client uses yet.
    public void lay(LongboatClient client) throws IOException {
        switch (this) {
            case NOTHING -> {}
            case LARGE_VALUES -> {
                for (int i = 0; i < 8; i++) {
                    client.put(Key.of(PREFIX + "large/" + i), Value.of(new byte[1 << 20]));
                }
                client.put(Key.of(PREFIX + "60kB"), Value.of(new byte[60_000]));
            }
            case FILM -> {
                long bytes = 320L << 20;
                var _ = client.putStream(Key.of(PREFIX + "film"), new RandomStream(bytes), bytes, Progress.SILENT);
            }
            case KEYS -> transact(client, THOUSANDS * 1_000, i -> Operation.put(key(i), "v"));
            case GRAVES -> {
                transact(client, 100_000, i -> Operation.put(key(i), "v"));
                transact(client, 100_000, i -> Operation.delete(key(i)));
            }
            case VERSIONS -> {
                try (Session session = client.session()) {
                    IntStream.range(0, 6_000)
                            .mapToObj(i -> session.put(Key.of(PREFIX + "versions"), Value.of("v" + i)))
                            .toList()
                            .forEach(CompletableFuture::join);
                }
            }
        }
    }

    /// Returns a prefix that exactly one thousand of the [#KEYS] have.
    static String thousand(int number) {
        return PREFIX + String.format("%06d", number % THOUSANDS);
    }

    private static String key(int number) {
        return PREFIX + String.format("%09d", number);
    }

    private static void transact(LongboatClient client, int count, IntFunction<Operation> operations) {
        try (Session session = client.session(new SessionOptions(32, 1 << 20))) {
            List<CompletableFuture<Commit>> answers = new ArrayList<>();
            for (int i = 0; i < count; i += OPERATIONS_MAX) {
                Operation[] some = IntStream.range(i, Math.min(count, i + OPERATIONS_MAX))
                        .mapToObj(operations)
                        .toArray(Operation[]::new);
                answers.add(session.commit(Transaction.of(some)));
            }
            answers.forEach(CompletableFuture::join);
        }
    }
}
