package dev.longboat.bench.hostile.actor;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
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

/// What a store holds before its actors come, because an attack needs it. Immutable.
public enum InitialData {
    NOTHING {
        @Override
        public void lay(LongboatClient client) {}
    },
    /// Eight values of 1 MiB, and one of 60,000 bytes.
    LARGE_VALUES {
        @Override
        public void lay(LongboatClient client) {
            for (int i = 0; i < 8; i++) {
                client.put(Key.of(PREFIX + "large/" + i), Value.of(new byte[1 << 20]));
            }
            client.put(Key.of(PREFIX + "60kB"), Value.of(new byte[60_000]));
        }
    },
    /// One value that is as large as a small heap.
    FILM {
        @Override
        public void lay(LongboatClient client) throws IOException {
            long bytes = 320L << 20;
            var _ = client.putStream(Key.of(PREFIX + "film"), new RandomStream(bytes), bytes, Progress.SILENT);
        }
    },
    /// Many keys with tiny values.
    KEYS {
        @Override
        public void lay(LongboatClient client) {
            transact(client, THOUSANDS * 1_000, i -> Operation.put(key(i), "v"));
        }
    },
    /// Many keys that were deleted.
    GRAVES {
        @Override
        public void lay(LongboatClient client) {
            transact(client, 100_000, i -> Operation.put(key(i), "v"));
            transact(client, 100_000, i -> Operation.delete(key(i)));
        }
    },
    /// One key with many versions.
    VERSIONS {
        @Override
        public void lay(LongboatClient client) {
            try (Session session = client.session()) {
                List<CompletableFuture<OperationResult.Put>> answers = new ArrayList<>();
                for (int i = 0; i < 6_000; i++) {
                    answers.add(session.put(Key.of(PREFIX + "versions"), Value.of("v" + i)));
                }
                answers.forEach(CompletableFuture::join);
            }
        }
    };

    /// The start of all these keys.
    public static final String PREFIX = "stock/";

    private static final int THOUSANDS = 200;
    private static final int OPERATIONS_MAX = 128;

    /// Writes these keys to a server that no other client uses yet.
    public abstract void lay(LongboatClient client) throws IOException;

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
                Operation[] some = new Operation[Math.min(OPERATIONS_MAX, count - i)];
                for (int j = 0; j < some.length; j++) {
                    some[j] = operations.apply(i + j);
                }
                answers.add(session.commit(Transaction.of(some)));
            }
            answers.forEach(CompletableFuture::join);
        }
    }
}
