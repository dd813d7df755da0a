package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.engine.internal.base.CommitClock;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.compaction.Ageing;
import dev.longboat.engine.internal.compaction.AgeingClock;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests trimming by age in a store that a caller trims as well.
final class AgeingTest {
    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
    private final Store store =
            Store.open(new StorePorts(new SimDisk(), clock, new SimRandomness(7), false), StoreOptions.tiny());

    @Test
    void revisionThatSomebodyElseHasTrimmedFirst_isAsGood() throws IOException {
        store.configure(store.settings().withRetention(new Retention.Age(Duration.ofSeconds(30))));
        CommitClock commits = new CommitClock(clock);
        Ageing ageing = new Ageing(
                store.parts.state(),
                new Overtaken(),
                commits,
                new AgeingClock(store.parts.state(), commits, Optional.empty()),
                () -> {});
        for (int second = 0; second < 100; second++) {
            clock.advance(Duration.ofSeconds(1));
            store.put(Key.of("key"), new byte[1]);
            TableSet set = store.parts.state().hold();
            ageing.step(set);
            set.release();
        }
        assertThat(store.oldestRevision()).isEqualTo(store.revision() - 30);
        assertThat(store.failure()).isNotDone();
        store.close();
    }

    /// A writer that is always too late: before each trim, the store is trimmed to the same
    /// revision.
    private final class Overtaken implements Writer {
        private final Writer writer = store.parts.writer();

        @Override
        public void propose(Proposal proposal) {
            if (proposal instanceof Proposal.Trim trim) {
                store.trimTo(trim.revision());
            }
            writer.propose(proposal);
        }

        @Override
        public void close() {
            writer.close();
        }
    }
}
