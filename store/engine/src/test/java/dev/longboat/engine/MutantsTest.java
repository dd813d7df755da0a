package dev.longboat.engine;

import static dev.longboat.testkit.Mutants.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.Effort;
import dev.longboat.testkit.MutantLoader;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the tests. The proofs that find nothing in the real store must fail when its disk
/// ([StoreBug]) or its code ([Mutant]) has a mistake. To show that the mistake is the reason, the
/// proofs must also succeed on classes that are loaded in the same way without one.
final class MutantsTest {
    /// Returns all bugs of the disk in a long run, and otherwise the first two.
    static Stream<StoreBug> huntedBugs() {
        return Stream.of(StoreBug.values()).filter(bug -> bug != StoreBug.NONE).limit(Effort.of(2, Integer.MAX_VALUE));
    }

    /// Returns all mutants in a long run, and otherwise some that show soon.
    static List<Mutant> huntedMutants() {
        return Effort.isLong()
                ? List.of(Mutant.values())
                : List.of(
                        Mutant.ENTRY_IS_APPLIED_BEFORE_ITS_SYNC,
                        Mutant.VALUE_CHECKSUM_IS_NOT_COMPARED,
                        Mutant.LINKED_SEGMENT_IS_CUT,
                        Mutant.REMOVALS_ARE_NOT_SEEN,
                        Mutant.LEASE_ENDS_AND_ITS_KEYS_STAY);
    }

    @ParameterizedTest
    @MethodSource("huntedBugs")
    @Tag("ci")
    void plantedBug_isFound(StoreBug bug) {
        System.out.println(verdict(bug, StoreProof.CRASHES, () -> StoreCrashTest.cutSeeds(bug, 6)));
    }

    @ParameterizedTest
    @EnumSource
    void everyMutant_canStillBePlanted(Mutant mutant) throws ReflectiveOperationException {
        MutantLoader loader = Mutant.loader(mutant.mutation());
        Class<?> planted = loader.loadClass("dev.longboat." + mutant.mutation().type());
        assertThat(planted.getClassLoader()).isSameAs(loader);
    }

    @ParameterizedTest
    @MethodSource("huntedMutants")
    @Tag("ci")
    void mutant_isFound(Mutant mutant) {
        System.out.println(verdict(mutant, mutant.proof(), mutant::prove));
    }

    @Test
    @Tag("ci")
    void houseWithoutMistake_isProved() throws ReflectiveOperationException {
        MutantLoader loader = Mutant.loader();
        loader.task(StoreProof.LINKS).run();
        loader.task(StoreProof.LEASES).run();
        if (Effort.isLong()) {
            loader.task(StoreProof.DAMAGE).run();
            loader.task(StoreProof.MODEL).run();
            loader.task(StoreProof.MERGES).run();
            loader.task(StoreProof.PINS).run();
            loader.task(StoreProof.WATCHES).run();
            loader.task(StoreProof.COMPRESSION).run();
        }
    }
}
