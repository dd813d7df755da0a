package dev.longboat.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Compares the joined ranges with a plain set of revisions.
final class RemovalsTest {
    @Test
    void randomRanges_coverWhatASetCovers_andAreJoined() {
        for (int seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Removals removals = new Removals();
            BitSet model = new BitSet();
            for (int i = 0; i < 10; i++) {
                int from = random.nextInt(1, 50);
                int to = from + random.nextInt(8);
                removals.add(from, to);
                model.set(from, to + 1);
            }
            for (int revision = 0; revision < 60; revision++) {
                assertThat(removals.cover(revision)).as("seed %d", seed).isEqualTo(model.get(revision));
                if (model.get(revision)) {
                    assertThat(removals.firstWith(revision))
                            .as("seed %d", seed)
                            .isEqualTo(model.previousClearBit(revision) + 1L);
                }
            }
        }
    }

    @Test
    void rangeUpToTheLargestRevision_swallowsThoseInIt() {
        Removals removals = new Removals();
        removals.add(7, 8);
        removals.add(5, Long.MAX_VALUE);

        assertThat(removals.cover(9)).isTrue();
        assertThat(removals.firstWith(Long.MAX_VALUE)).isEqualTo(5);
    }
}
