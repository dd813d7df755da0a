package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Splits ranges at prefixes, with the bytes at which their ends are special.
final class KeyRangeWithoutTest {
    private final Random random = new Random(1);

    private byte[] bytes(int lengthMin) {
        byte[] bytes = new byte[random.nextInt(lengthMin, 4)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) random.nextInt(-1, 2);
        }
        return bytes;
    }

    @Test
    void parts_haveEveryOtherKeyOnceAndInOrder() {
        List<Key> keys = Stream.generate(() -> Key.of(bytes(1)))
                .limit(500)
                .distinct()
                .sorted()
                .toList();
        for (int round = 0; round < 500; round++) {
            KeyRange range = switch (round % 3) {
                case 0 -> KeyRange.prefix(bytes(0));
                case 1 -> KeyRange.from(bytes(0));
                default -> KeyRange.between(bytes(0), bytes(1));
            };
            List<Key> prefixes = List.of(Key.of(bytes(1)), Key.of(bytes(1)));

            assertThat(range.without(prefixes).stream()
                            .flatMap(part -> keys.stream().filter(part::contains))
                            .toList())
                    .as("%s without %s", range, prefixes)
                    .isEqualTo(keys.stream()
                            .filter(key ->
                                    range.contains(key) && prefixes.stream().noneMatch(key::startsWith))
                            .toList());
        }
    }
}
