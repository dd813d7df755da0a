package dev.longboat.bench.checking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/// Tests that a stamped value is recognized, and that nothing else is taken for it (F2).
final class StampedValueTest {
    @Test
    void wholeValue_isThatOfItsKeyAlone() {
        for (long number = 1; number < 200; number++) {
            Value value = StampedValue.of("a/key", number, 4096);
            assertThat(value.bytes()).startsWith(("a/key\n" + number + "\n").getBytes(StandardCharsets.UTF_8));
            assertThat(StampedValue.isWhole("a/key", value, 4096)).isTrue();
            assertThat(StampedValue.isWhole("a/kez", value, 4096)).isFalse();
        }
        assertThat(StampedValue.isWhole("a", Value.EMPTY, 4096)).isFalse();
    }

    @Test
    void everyCutOrFlippedByte_isSeen() {
        byte[] whole = StampedValue.of("a", 7, 4096).bytes();
        for (int i = 0; i < whole.length; i++) {
            byte[] flipped = whole.clone();
            flipped[i] ^= 1;
            assertThat(StampedValue.isWhole("a", Value.of(flipped), 4096)).isFalse();
            assertThat(StampedValue.isWhole("a", Value.of(Arrays.copyOf(whole, i)), 4096))
                    .isFalse();
        }
    }

    @Test
    void valueOfALength_hasIt_andIsAFunctionOfKeyAndNumber() {
        for (int length : new int[] {1, 3, 4, 100, 4096}) {
            Value value = StampedValue.ofLength("a", 7, length);
            assertThat(value.size()).isEqualTo(length);
            assertThat(value).isEqualTo(StampedValue.ofLength("a", 7, length));
        }
        assertThat(StampedValue.ofLength("a", 7, 16)).isNotEqualTo(StampedValue.ofLength("a", 8, 16));
    }
}
