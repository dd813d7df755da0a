package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests the [Ledger], which judges the simulation.
final class LedgerTest {
    @Test
    void valueThatARevertWritesAgain_isNotTakenForTheErasedVersion() {
        Key key = Key.of("a");
        Ledger.Written erased = new Ledger.Written("bergen", key, 2, 1000, Optional.of("same"));
        Ledger.Written reverted = new Ledger.Written("oslo", key, 2, 2000, Optional.of("same"));
        Ledger ledger = new Ledger(new World(1));
        ledger.removed("bergen", erased);

        ledger.check(key, List.of(reverted), true);

        assertThatThrownBy(() -> ledger.check(key, List.of(erased), true)).hasMessageContaining("has come back");
    }

    @Test
    void purge_reachesTheOrdinalsThatItsOwnSiteHasDropped_andNoFurther() {
        Key key = Key.of("a");
        Ledger ledger = new Ledger(new World(1));
        ledger.wrote(new Ledger.Written("bergen", key, 7, 1000, Optional.of("concurrent")));
        ledger.mayDropUpTo("oslo", key, 8);

        ledger.mayTrim("tromso", key, 6);
        assertThatThrownBy(() -> ledger.check(key, List.of(), true)).hasMessageContaining("is missing");

        ledger.mayTrim("oslo", key, 6);
        ledger.check(key, List.of(), true);

        ledger.wrote(new Ledger.Written("bergen", key, 9, 2000, Optional.of("later")));
        assertThatThrownBy(() -> ledger.check(key, List.of(), true)).hasMessageContaining("ordinal=9");
    }
}
