package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Splits ranges at prefixes, with the bytes at which their ends are special.
final class KeyRangeWithoutTest {
    private final Random random = new Random(1);

    private Key key(int lengthMin) {
        byte[] bytes = new byte[random.nextInt(lengthMin, 4)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) random.nextInt(-1, 2);
        }
        return Key.of(bytes);
    }

    private static boolean has(KeyRange range, Key key) {
        return switch (range) {
            case KeyRange.Prefix(Key prefix) ->
                key.size() >= prefix.size() && Arrays.equals(prefix.bytes(), Arrays.copyOf(key.bytes(), prefix.size()));
            case KeyRange.Between(Key from, Key to) ->
                from.compareTo(key) <= 0 && (to.size() == 0 || key.compareTo(to) < 0);
        };
    }

    @Test
    void parts_haveEveryOtherKeyOnceAndInOrder() {
        List<Key> keys =
                Stream.generate(() -> key(1)).limit(500).distinct().sorted().toList();
        for (int round = 0; round < 500; round++) {
            KeyRange range = random.nextBoolean() ? new KeyRange.Prefix(key(0)) : new KeyRange.Between(key(0), key(0));
            List<Key> prefixes = List.of(key(1), key(1));

            assertThat(range.without(prefixes).stream()
                            .flatMap(part -> keys.stream().filter(key -> has(part, key)))
                            .toList())
                    .as("%s without %s", range, prefixes)
                    .isEqualTo(keys.stream()
                            .filter(key -> has(range, key)
                                    && prefixes.stream().noneMatch(it -> has(new KeyRange.Prefix(it), key)))
                            .toList());
        }
    }
}
