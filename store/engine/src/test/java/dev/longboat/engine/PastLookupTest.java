package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.View;
import dev.longboat.api.internal.Lookup;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import org.junit.jupiter.api.Test;

/// Tests which gets at a revision need no thread that may wait for the disk.
final class PastLookupTest {
    private static final Key KEY = Key.of("k");

    @Test
    void keyThatIsUnchangedSince_isFoundInMemory() {
        StorePorts ports = new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(1), false);
        try (Store store = Store.open(ports, StoreOptions.tiny())) {
            long before = store.put("k", "a").revision();
            long revision = store.put("k", "b").revision();
            store.put("other", "c");

            assertThat(store.core().tryGet(KEY, View.at(revision)))
                    .isEqualTo(new Lookup.Found(store.get(KEY).orElseThrow(), revision));
            assertThat(store.core().tryGet(KEY, View.at(before))).isInstanceOf(Lookup.OnDisk.class);
        }
    }
}
