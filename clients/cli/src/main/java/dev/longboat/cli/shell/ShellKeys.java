package dev.longboat.cli.shell;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.cli.contexts.Target;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Spreading;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Finds the keys to which a word of a [Shell] can be completed. It has its own connection with
/// short timeouts, so that Tab never blocks for long. Confined to the main thread.
final class ShellKeys implements AutoCloseable {
    private static final int KEYS_MAX = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final LongboatClient client;

    ShellKeys(Target target) {
        client = LongboatClient.connect(
                target.servers().toString(),
                target.known(ClientOptions.DEFAULTS
                        .deadline(PATIENCE)
                        .idleDeadline(PATIENCE)
                        .spreading(Spreading.NEVER)
                        .retryAttemptsMax(1)));
    }

    /// Returns keys that start with a prefix and can be typed on a keyboard. Returns none if the
    /// server does not answer in time.
    List<String> startingWith(String prefix) {
        List<String> keys = new ArrayList<>();
        RangeQuery query = RangeQuery.of(KeyRange.prefix(prefix.getBytes(StandardCharsets.UTF_8)))
                .withoutValues()
                .limit(KEYS_MAX);
        try (RangeCursor pairs = client.range(query)) {
            while (pairs.hasNext()) {
                Key key = pairs.next().key();
                if (key.isText() && key.text().chars().noneMatch(Character::isISOControl)) {
                    keys.add(key.text());
                }
            }
        } catch (LongboatException _) {
            return List.of();
        }
        return keys;
    }

    @Override
    public void close() {
        client.close();
    }
}
