package dev.longboat.mesh;

import dev.longboat.testkit.MutantLoader;
import dev.longboat.testkit.Mutation;
import dev.longboat.testkit.Seeds;
import java.util.Set;

/// Mistakes that are planted in the compiled code. No test is written for any of them: the
/// [Simulation], or that of [ConfinedShopTest], must find each one as it is. Immutable.
enum SiteBug implements Runnable {
    // Who wins
    LAST_TO_COME_WINS(Mutation.dropped("engine.internal.txn.SiteEvaluation", "isAbove", "Moment.stamp")),
    STAMP_OF_THE_ROW_COUNTS(Mutation.dropped("engine.internal.txn.SiteEvaluation", "append", "SiteEvaluation.keep")),
    LOSER_IS_THROWN_AWAY(
            Mutation.dropped("engine.internal.txn.SiteEvaluation", "mergeLate", "SiteEvaluation.keepBeside")),
    CONFLICT_IS_NOT_NOTED(Mutation.dropped("engine.internal.txn.SiteEvaluation", "append", "SiteEvaluation.note")),
    READ_BY_VERSION_SEES_ONLY_ROWS(
            Mutation.dropped("engine.internal.read.SiteKeyHistory", "hasAnyBeside", "SiteKeyHistory.isSite")),
    LOSER_STAYS_THE_NEWEST(Mutation.dropped("mesh.Mesh", "keepHouse", "SiteStore.tidy")),

    // Removals
    PURGE_LEAVES_NO_TOMBSTONE(
            Mutation.dropped("engine.internal.txn.SiteEvaluation", "trim", "SiteEvaluation.raiseFloor")),
    TOMBSTONE_IS_DROPPED_EARLY(Mutation.replaced("engine.internal.site.RemovalCleanup", "purge", "Store.sweep")),
    ERASED_VERSION_COMES_BACK(
            Mutation.dropped("engine.internal.txn.SiteEvaluation", "isObsolete", "SiteEvaluation.exists")),
    PURGED_ORDINAL_IS_USED_AGAIN(
            Mutation.dropped("engine.internal.txn.SiteEvaluation", "mergeTrim", "SiteEvaluation.catchUpWith")),

    // Last writes
    DISPLACED_WRITE_IS_NOT_KEPT(Mutation.dropped(
            "engine.internal.txn.LastWriteEvaluation", "displace", "LastWriteEvaluation$Register.keep")),
    LATE_WRITE_IS_NOT_KEPT(
            Mutation.dropped("engine.internal.txn.LastWriteEvaluation", "offer", "LastWriteEvaluation.keep")),

    // Confined shops
    GRANTS_ARE_NOT_CHECKED(Mutation.notLookedAt("mesh.Admission", "admits", "SiteGrants.allow")),
    GRANTED_WRITE_IS_REFUSED(Mutation.dropped("mesh.Admission", "admits", "SiteGrants.allow")),
    SHOP_IS_SENT_ALL_KEYS(Mutation.replaced("mesh.Outflow", "under", "RangeSet.intersection")),

    // Gaps
    GAP_IN_THE_NEWS_IS_OVERLOOKED(Mutation.dropped("mesh.PeerState", "follows", "Message$Push.after")),
    OMISSIONS_ARE_NOT_TOLD(Mutation.dropped("mesh.UpdatePublisher", "tell", "Map.putAll")),
    LOST_WANT_IS_NOT_REPEATED(Mutation.dropped("mesh.AntiEntropyPull", "repeatIfLost", "AntiEntropyPull.ask")),
    DIGEST_ONLY_COUNTS(Mutation.dropped("mesh.RangeDigest", "with", "RangeDigest.mix")),
    MARK_IS_SAVED_BEFORE_ITS_UPDATES(Mutation.replaced("mesh.PeerStates", "commit", "Store.commit")),

    // Restores
    COUNTER_IS_REUSED_AFTER_A_RESTORE(
            Mutation.dropped("engine.internal.core.SiteEpochs", "begin", "Randomness.nextLong")),
    LOST_UPDATES_ARE_NOT_PASSED_ON(Mutation.replaced("mesh.PeerState", "restart", "PeerCheckpoint.first")),
    RESUMED_SITE_GOES_UNNOTICED(Mutation.dropped("mesh.Mesh", "take", "RollbackDetector.check"));

    private static final int SEEDS_MAX = 2000;

    private final Mutation mutation;

    SiteBug(Mutation mutation) {
        this.mutation = mutation;
    }

    /// Returns the simulation on code that has this mistake.
    ///
    /// @throws IllegalStateException when the code no longer has the place for it
    Runnable plant() throws ReflectiveOperationException {
        Set<String> rooms = mutation.type().startsWith("mesh.") ? Set.of("mesh") : Set.of("engine", "mesh");
        MutantLoader loader = new MutantLoader(rooms, WrongParts.class, mutation);
        Class.forName("dev.longboat." + mutation.type(), true, loader);
        return loader.task(this);
    }

    private void simulate(long seed) {
        switch (this) {
            case RESUMED_SITE_GOES_UNNOTICED -> Simulation.runWithSnapshot(seed);
            case GRANTS_ARE_NOT_CHECKED, GRANTED_WRITE_IS_REFUSED, SHOP_IS_SENT_ALL_KEYS -> ConfinedShopTest.live(seed);
            default -> Simulation.run(seed);
        }
    }

    /// Runs the seeds of [SitesTest] until one of them fails.
    @Override
    public void run() {
        int count = 0;
        for (long seed : Seeds.of(SitesTest.class).seeds(SEEDS_MAX)) {
            try {
                count++;
                simulate(seed);
            } catch (AssertionError violation) {
                throw new AssertionError(
                        String.format("after %4d seeds, by %d: %s", count, seed, violation.getMessage()), violation);
            }
        }
    }
}
