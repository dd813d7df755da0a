package dev.longboat.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RangeSetTest {
    private static final int LETTERS = 8;

    @Test
    void operations_agreeWithThoseOnBits() {
        for (int one = 0; one < 1 << LETTERS; one += 3) {
            for (int other = 0; other < 1 << LETTERS; other += 7) {
                assertThat(set(one).union(set(other))).isEqualTo(set(one | other));
                assertThat(set(one).intersection(set(other))).isEqualTo(set(one & other));
                assertThat(set(one).minus(set(other))).isEqualTo(set(one & ~other));
            }
            assertThat(set(one).contains(Key.of("c/1"))).isEqualTo((one & 4) != 0);
        }
    }

    private static RangeSet set(int bits) {
        return new RangeSet(IntStream.range(0, LETTERS)
                .filter(bit -> (bits >> bit & 1) == 1)
                .mapToObj(bit -> KeyRange.prefix(Character.toString('a' + bit)))
                .toList());
    }
}
