package dev.longboat.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that distributions choose existing pairs, with the probabilities that they promise. All
/// draws come from one seed.
final class DistributionTest {
    private static final int DRAWS = 100_000;

    @ParameterizedTest
    @EnumSource
    void everyChoice_isAPairThatExists_orANewOne(Distribution distribution) {
        for (long pairs : new long[] {1, 2, 3, 1000}) {
            Distribution.Chooser chooser = distribution.chooser(pairs);
            SplittableRandom random = new SplittableRandom(1);
            long end = pairs;
            for (int i = 0; i < 1_000; i++) {
                long written = chooser.write(random);
                end += distribution == Distribution.GROWING ? 1 : 0;
                assertThat(written).isBetween(0L, end - 1);
                assertThat(chooser.read(random)).isBetween(0L, pairs - 1);
            }
        }
    }

    @Test
    void growing_writesPairsBehindTheLoadedOnes() {
        Distribution.Chooser chooser = Distribution.GROWING.chooser(10);
        SplittableRandom random = new SplittableRandom(1);
        assertThat(IntStream.range(0, 3).mapToLong(_ -> chooser.write(random))).containsExactly(10L, 11L, 12L);
    }

    @Test
    void once_choosesEachPairOnceInOrder() {
        Distribution.Chooser chooser = Distribution.ONCE.chooser(5);
        SplittableRandom random = new SplittableRandom(1);
        assertThat(IntStream.range(0, 6).mapToLong(_ -> chooser.write(random))).containsExactly(0L, 1L, 2L, 3L, 4L, 0L);
    }

    @Test
    void uniform_choosesEachPairAboutAsOften() {
        int[] counts = counts(Distribution.UNIFORM, 100);
        assertThat(IntStream.of(counts)).allMatch(count -> count > 700 && count < 1300);
    }

    @Test
    void zipfian_choosesTheFirstRankTwiceAsOftenAsTheSecond() {
        int[] counts = IntStream.of(counts(Distribution.ZIPFIAN, 1000)).sorted().toArray();
        assertThat(counts[999]).isBetween(12_000, 14_000);
        assertThat(counts[998]).isBetween(6_000, 7_500);
    }

    @Test
    void latest_readsMostlyWhatWasWrittenLast() {
        Distribution.Chooser chooser = Distribution.LATEST.chooser(1000);
        SplittableRandom random = new SplittableRandom(1);
        long hits = IntStream.range(0, DRAWS)
                .filter(_ -> chooser.write(random) == chooser.read(random))
                .count();
        assertThat(hits).isBetween(12_000L, 14_000L);
    }

    private static int[] counts(Distribution distribution, int pairs) {
        Distribution.Chooser chooser = distribution.chooser(pairs);
        SplittableRandom random = new SplittableRandom(1);
        int[] counts = new int[pairs];
        for (int i = 0; i < DRAWS; i++) {
            counts[(int) chooser.read(random)]++;
        }
        return counts;
    }
}
