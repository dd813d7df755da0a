package dev.longboat.bench.demo;

import dev.longboat.api.Value;
import dev.longboat.bench.checking.ExpectedPairs;
import dev.longboat.bench.checking.Tally;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Door;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/// One client of a [Check]. It makes random operations on pairs that no other client writes, so it
/// knows the right answer to each. Confined to one thread at a time.
final class CheckedClient {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789ãñ漢✓~!,;:\"\\";
    private static final int LETTERS_MIN = 3;
    private static final int LETTERS_MAX = 40;

    private final Door door;
    private final int keys;
    private final SplittableRandom random;
    private final Tally tally;
    private final ExpectedPairs pairs;

    /// @param prefix what all keys of this client start with
    /// @param keys   how many keys it uses
    CheckedClient(Door door, String prefix, int keys, long seed, Tally tally) {
        this.door = door;
        this.keys = keys;
        this.random = new SplittableRandom(seed);
        this.tally = tally;
        this.pairs = new ExpectedPairs(prefix, CheckedClient::value, tally);
    }

    private static Value value(String key, long number) {
        SplittableRandom own = new SplittableRandom(key.hashCode() * 31L + number);
        int[] letters = LETTERS.codePoints().toArray();
        StringBuilder value = new StringBuilder();
        for (int left = own.nextInt(LETTERS_MIN, LETTERS_MAX + 1); left > 0; left--) {
            value.appendCodePoint(letters[own.nextInt(letters.length)]);
        }
        return Value.of(value.toString());
    }

    /// Begins to make operations on one of these threads.
    Future<CheckedClient> start(ExecutorService threads, String endpoint, int operations) {
        return threads.submit(() -> {
            run(endpoint, operations);
            return this;
        });
    }

    /// Waits for some clients, and checks all their pairs.
    static void verifyAll(List<Future<CheckedClient>> runs, Door door, String endpoint)
            throws IOException, InterruptedException, ExecutionException {
        try (Connection connection = door.open(endpoint, 1)) {
            for (Future<CheckedClient> run : runs) {
                run.get().verify(connection);
            }
        }
    }

    /// Makes this many operations, or stops at the first wrong answer.
    ///
    /// @return how many it has made
    int run(String endpoint, int operations) throws IOException {
        try (Connection connection = door.open(endpoint, 1)) {
            int done = 0;
            for (; done < operations && tally.violations().isEmpty(); done++) {
                step(connection);
            }
            return done;
        }
    }

    private void step(Connection connection) {
        String key = pairs.prefix() + random.nextInt(keys);
        int verb = random.nextInt(door.changes().size() + 1);
        if (verb == door.changes().size()) {
            pairs.read(connection, key);
            return;
        }
        Change.Kind kind = door.changes().get(verb);
        boolean isThere = pairs.isThere(key);
        boolean mustChange = switch (kind) {
            case SET -> true;
            case CREATE -> !isThere;
            case UPDATE, DELETE -> isThere;
        };
        Answer answer = pairs.settle(pairs.send(connection, number -> {
            Optional<Value> value = kind == Change.Kind.DELETE ? Optional.empty() : Optional.of(value(key, number));
            return List.of(new Change(kind, key, value));
        }));
        pairs.expect(
                answer instanceof Answer.Done done && done.changed() == mustChange,
                () -> kind + " of " + key + " is answered with " + answer);
    }

    /// Lists all pairs of this client through the door and checks them.
    void verify(Connection connection) {
        pairs.foundKeys(pairs.scan(connection, pairs.prefix()).stream().sorted().toList());
    }
}
