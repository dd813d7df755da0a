package dev.longboat.engine.internal.lsm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.table.KeyPrefix;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// [KeySort] gives the order of a stable sort, and seldom reads keys that came in order.
final class KeySortTest {
    @Test
    void anyKeys_comeInTheOrderOfAStableSort() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            byte[][] keys = new byte[random.nextInt(1 << random.nextInt(11))][];
            int common = random.nextInt(random.nextBoolean() ? 10 : 150);
            byte shared = (byte) random.nextInt(2);
            int letters = 1 << random.nextInt(9);
            for (int i = 0; i < keys.length; i++) {
                keys[i] = new byte[Math.max(0, common - 9) + random.nextInt(24)];
                Arrays.fill(keys[i], shared);
                for (int at = common; at < keys[i].length; at++) {
                    keys[i][at] = (byte) -random.nextInt(letters);
                }
            }

            assertThat(order(keys, new AtomicInteger()))
                    .isEqualTo(IntStream.range(0, keys.length)
                            .boxed()
                            .sorted(Comparator.comparing(i -> keys[i], Arrays::compareUnsigned))
                            .mapToInt(i -> i)
                            .toArray());
        }
    }

    @Test
    void twoAscendingSeriesThatTakeTurns_costOneComparisonForEachKey() {
        byte[][] keys = new byte[2000][];
        Arrays.setAll(keys, i ->
                new byte[] {(byte) (i % 10 == 0 ? 0 : 1), 0, 0, 0, 0, 0, 0, 0, (byte) (i >> 8), (byte) i});
        AtomicInteger comparisons = new AtomicInteger();

        assertThat(order(keys, comparisons)).startsWith(0, 10, 20).endsWith(1998, 1999);
        assertThat(comparisons).hasValueLessThan(keys.length);
    }

    @Test
    void keysOfOneFolder_areHardlyCompared() {
        Random random = new Random(1);
        byte[][] keys = new byte[2000][];
        Arrays.setAll(keys, _ -> ("customers/europe/orders/" + random.nextLong()).getBytes(StandardCharsets.UTF_8));
        AtomicInteger comparisons = new AtomicInteger();

        assertThat(Arrays.stream(order(keys, comparisons))
                        .mapToObj(i -> keys[i])
                        .toList())
                .isSortedAccordingTo(Arrays::compareUnsigned);
        assertThat(comparisons).hasValueLessThan(keys.length / 10);
    }

    private static int[] order(byte[][] keys, AtomicInteger comparisons) {
        return KeySort.order(
                keys.length, (i, offset) -> KeyPrefix.of(keys[i], offset, keys[i].length - offset), (a, b) -> {
                    comparisons.incrementAndGet();
                    return Arrays.compareUnsigned(keys[a], keys[b]);
                });
    }
}
