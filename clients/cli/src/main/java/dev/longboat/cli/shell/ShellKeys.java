package dev.longboat.cli.shell;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.cli.contexts.Target;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Spreading;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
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
        RangeQuery query = RangeQuery.of(KeyRange.prefix(prefix.getBytes(StandardCharsets.UTF_8)))
                .withoutValues()
                .limit(KEYS_MAX);
        try (RangeCursor pairs = client.range(query)) {
            return pairs.stream()
                    .map(KeyValue::key)
                    .filter(Key::isText)
                    .map(Key::text)
                    .filter(key -> key.chars().noneMatch(Character::isISOControl))
                    .toList();
        } catch (LongboatException _) {
            return List.of();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
