package dev.longboat.engine;

import dev.longboat.testkit.Exhibit;
import dev.longboat.testkit.MutantLoader;
import dev.longboat.testkit.Mutation;
import dev.longboat.testkit.Plaque;
import java.io.IOException;
import java.util.Locale;

/// Published bugs of other stores that need no second node, each with the simulation that must find
/// it in ours. `docs/testing.md` lists them. Immutable.
enum StoreExhibit implements Exhibit {
    /// Planted: an entry is applied and answered without a sync. Seen: an acknowledged revision is
    /// gone after a power cut.
    ETCD_14370(
            Simulation.CRASHES,
            Plaque.cause("etcd #14370", "a single node answers before its log is synced", "the store's revision"),
            Mutant.ENTRY_IS_APPLIED_BEFORE_ITS_SYNC.mutation()),
    /// Planted: a batch names the store's revision, not the one that was reported. Seen: events up
    /// to that revision are missing.
    ETCD_15220(
            Simulation.WATCHES,
            Plaque.cause("etcd #15220", "a watch reports progress before the events", " told of "),
            Mutation.replaced("engine.internal.core.StoreWatch", "batch", "Math.min")),
    /// Planted: a watch does not notice that the horizon has passed it. Seen: it goes on, and is
    /// not refused.
    ETCD_17529(
            Simulation.WATCHES,
            Plaque.cause("etcd #17529", "a slow watch loses events without a word", "passed what was untold"),
            Mutant.HORIZON_PASSES_UNSAID.mutation()),
    /// Planted: a compaction leaves out a delete at the horizon. Seen: a watch reports other events
    /// than the model.
    ETCD_18089(
            Simulation.WATCHES,
            Plaque.cause("etcd #18089", "a watch misses a delete at the oldest revision", " told of "),
            Mutation.replaced("rows.HistoryFilter", "isSeen", "Reach.leavesOut")),
    /// Planted: recovery takes damage for the end of the journal. Seen: the store opens at an older
    /// revision.
    NATS_7549(
            Simulation.DAMAGE,
            Plaque.symptom("NATS #7549", "damage silently takes acknowledged writes", "the store's revision"),
            Mutation.dropped("journal.MarkSearch", "behind", "FrameCodec.resembles")),
    /// Planted: pieces of values are not synced before they are used. Seen: a row points to bytes
    /// that are not there.
    BADGER_2000(
            Simulation.CRASHES,
            Plaque.symptom("Badger #2000", "after a power cut, a key has lost its value", "a read failed"),
            Mutation.dropped("engine.internal.commit.Committer", "commit", "EntryLog.sync")),
    /// Planted: the segment of an unfinished recovery is taken for damage. Seen: the next start is
    /// refused.
    PEBBLE_1212(
            Simulation.CRASHES,
            Plaque.symptom("Pebble #1212", "a crash during recovery leaves the store shut", "chain does not know"),
            Mutation.replaced("journal.Orphans", "checkNeverChained", "Position.segment"));

    /// The seeded parts of [StoreCrashTest], [StoreWatchTest] and [StoreDamageTest].
    private enum Simulation {
        CRASHES,
        WATCHES,
        DAMAGE
    }

    private final Simulation simulation;
    private final Plaque plaque;
    private final Mutation mutation;

    StoreExhibit(Simulation simulation, Plaque plaque, Mutation mutation) {
        this.simulation = simulation;
        this.plaque = plaque;
        this.mutation = mutation;
    }

    @Override
    public Plaque plaque() {
        return plaque;
    }

    @Override
    public String simulation() {
        return simulation.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public MutantLoader loader() {
        return Mutant.loader(mutation);
    }

    /// Compressions are found by the thread's class loader, so that must be the one of this class.
    @Override
    public void holds(long seed) throws IOException {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(StoreExhibit.class.getClassLoader());
        try {
            switch (simulation) {
                case CRASHES -> StoreCrashTest.cutEverywhere(StoreBug.NONE, seed, 1, 100);
                case WATCHES -> StoreWatchTest.run(seed, StoreWatchTest.options(seed));
                case DAMAGE -> StoreDamageTest.harmSector(SmallStore.makeWithoutEndMarker(), seed);
            }
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}
