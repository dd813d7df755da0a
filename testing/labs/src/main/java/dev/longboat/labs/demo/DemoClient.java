package dev.longboat.labs.demo;

import dev.longboat.api.Value;
import dev.longboat.client.ClientOptions;
import dev.longboat.labs.checking.ExpectedPairs;
import dev.longboat.labs.checking.StampedValue;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Held;
import dev.longboat.rig.LongboatConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/// One client of a [Demo]. It writes only its own keys, so it knows what they must hold. It also
/// reads the keys of other clients, whose values can be checked by themselves. Confined to its
/// thread.
final class DemoClient {
    private static final int KEYS = 2_000;
    private static final int IN_100_SETS = 50;
    private static final int IN_100_OWN_GETS = 35;
    private static final int IN_100_OTHER_GETS = 10;

    private final Demo demo;
    private final Random random;
    private final ExpectedPairs pairs;

    DemoClient(Demo demo, int number) {
        this.demo = demo;
        this.random = new Random(demo.seed * 1_000_003 + number);
        this.pairs = new ExpectedPairs(
                prefix(number), (key, write) -> StampedValue.of(key, write, demo.valueBytesMax), demo.tally);
    }

    private static String prefix(int client) {
        return "demo/client-%03d/".formatted(client);
    }

    void run(String endpoint) {
        try (Connection connection = LongboatConnection.calls(endpoint, ClientOptions.DEFAULTS)) {
            for (int i = 0; i < demo.operations; i++) {
                step(connection);
            }
        }
    }

    private void step(Connection connection) {
        int die = random.nextInt(100);
        String place = "key-%05d".formatted(random.nextInt(KEYS));
        String own = pairs.prefix() + place;
        if (die < IN_100_SETS) {
            Answer answer = demo.sets.time(() -> pairs.settle(pairs.set(connection, own)));
            pairs.expect(answer instanceof Answer.Done, () -> "a set of " + own + " is answered with " + answer);
        } else if (die < IN_100_SETS + IN_100_OWN_GETS) {
            pairs.found(own, get(connection, own));
        } else if (die < IN_100_SETS + IN_100_OWN_GETS + IN_100_OTHER_GETS) {
            String other = prefix(random.nextInt(demo.clients)) + place;
            get(connection, other).ifPresent(value -> checkWhole(other, value));
        } else {
            checkPrefix(connection, own.substring(0, own.length() - 1));
        }
    }

    private Optional<Value> get(Connection connection, String key) {
        return demo.gets.time(() -> connection.read(key).join()).map(Held::value);
    }

    private void checkWhole(String key, Value value) {
        pairs.expect(
                StampedValue.isWhole(key, value, demo.valueBytesMax),
                () -> key + " holds " + value.size() + " bytes that nobody wrote under it");
    }

    /// Checks that the pairs with this prefix are exactly those that this client wrote, each with
    /// its newest value.
    private void checkPrefix(Connection connection, String prefix) {
        List<String> keys = demo.prefixes.time(() -> {
            List<String> found = new ArrayList<>();
            connection.scan(prefix, (key, value) -> {
                found.add(key);
                pairs.found(key, Optional.of(value));
            });
            return found;
        });
        pairs.foundKeys(prefix, keys);
    }
}
