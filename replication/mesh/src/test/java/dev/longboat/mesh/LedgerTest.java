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
}
