package dev.longboat.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Value;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests that every pair of a dataset depends on its number, and that no other pair is like it
/// (B1).
final class DatasetTest {
    private static final Dataset DATASET = new Dataset("d/", 10_000, 40, 100);

    @Test
    void listedValue_mustBeThatOfItsKey() {
        Dataset pairs = new Dataset("p/", 10, 32, 100);
        pairs.check(pairs.key(3), pairs.value(3));
        assertThatThrownBy(() -> pairs.check(pairs.key(3), pairs.value(4))).hasMessageContaining("wrong value");
        assertThatThrownBy(() -> pairs.check(pairs.key(0), Value.EMPTY)).hasMessageContaining("wrong value");
    }

    @Test
    void pairs_haveTheLengthsAskedFor_andKeysOfTheirOwn() {
        Set<String> keys = new HashSet<>();
        for (long i = 0; i < DATASET.pairs(); i++) {
            keys.add(DATASET.key(i));
        }
        assertThat(keys).hasSize(10_000).allMatch(key -> key.startsWith("d/") && key.length() == 40);
        assertThat(DATASET.value(7).size()).isEqualTo(100);
        assertThat(DATASET.bytes()).isEqualTo(10_000 * 140);
    }

    @Test
    void value_isThatOfItsNumberAlone_orACeilings() {
        assertThat(DATASET.looksLikeValue(7, DATASET.value(7))).isTrue();
        assertThat(DATASET.looksLikeValue(8, DATASET.value(7))).isFalse();
        byte[] torn = DATASET.value(7).bytes();
        torn[99] ^= 1;
        assertThat(DATASET.looksLikeValue(7, Value.wrap(torn))).isFalse();
        assertThat(DATASET.looksLikeValue(7, Value.wrap(Dataset.anyValue(100)))).isTrue();
        assertThat(DATASET.looksLikeValue(7, Value.wrap(Dataset.anyValue(99)))).isFalse();
    }

    @Test
    void picks_areTheSameAgain_andWithinThePairs() {
        for (long turn = 0; turn < 100; turn++) {
            assertThat(DATASET.pick(3, turn).number()).isBetween(0L, 9_999L);
            assertThat(DATASET.pick(3, turn)).isEqualTo(DATASET.pick(3, turn));
        }
    }

    @Test
    void lengthsThatHoldNoNumber_areRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Dataset("d/", 1, 17, 100));
        assertThatIllegalArgumentException().isThrownBy(() -> new Dataset("d/", 1, 18, 7));
    }
}
