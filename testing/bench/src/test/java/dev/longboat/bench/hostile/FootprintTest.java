package dev.longboat.bench.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests that a server must give back what hostile clients took when they are gone.
final class FootprintTest {
    private static final long MIB = 1 << 20;
    private static final Set<Footprint.Part> ALL = EnumSet.allOf(Footprint.Part.class);
    private static final Footprint BEFORE = new Footprint(50 * MIB, 100, 200 * MIB);

    @Test
    void aLittleMore_isNoFault() {
        Footprint after = new Footprint(120 * MIB, 130, 500 * MIB);
        assertThat(after.faults(BEFORE, ALL, 0)).isEmpty();
    }

    @Test
    void heapAndHandlesThatStay_areFaults() {
        assertThat(new Footprint(250 * MIB, 900, 200 * MIB).faults(BEFORE, ALL, 0))
                .containsExactly(
                        "it holds 250 MiB of heap, and held 50 MiB", "it has 900 file descriptors, and had 100");
    }

    @Test
    void diskThatLivingKeysTake_isNoFault_butASecondCopyOfThemIs() {
        assertThat(new Footprint(50 * MIB, 100, 700 * MIB).faults(BEFORE, ALL, 500 * MIB))
                .isEmpty();
        assertThat(new Footprint(50 * MIB, 100, 1_200 * MIB).faults(BEFORE, ALL, 500 * MIB))
                .containsExactly("its store takes 1200 MiB, and took 200 MiB before it got 500 MiB of keys");
    }

    @Test
    void diskThatStays_isAFault_ofAServerThatHasToGiveItBack() {
        Footprint after = new Footprint(50 * MIB, 100, 900 * MIB);
        assertThat(after.faults(BEFORE, Set.of(Footprint.Part.HEAP, Footprint.Part.HANDLES), 0))
                .isEmpty();
        assertThat(after.faults(BEFORE, ALL, 0))
                .containsExactly("its store takes 900 MiB, and took 200 MiB before it got 0 MiB of keys");
    }
}
