package dev.longboat.engine.internal.core;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.rows.UpdateTags;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Begins the epochs of a site, at each start and after a salvage. Immutable; holds no state.
public final class SiteEpochs {
    private SiteEpochs() {}

    /// Returns the name of the site that a store is; empty if it has never been one.
    public static Optional<String> nameOf(TypedStore store) {
        return store.get(SiteKeys.SELF)
                .map(pair -> SiteKeyHistory.Epoch.of(pair).site());
    }

    /// Does what `SiteStore.begin` says, and returns the new epoch.
    public static SiteKeyHistory.Epoch begin(TypedStore store, StoreCore core, String name) {
        checkMayBeSite(core);
        String former = nameOf(store).orElse(Rank.checkSite(name));
        if (!former.equals(name)) {
            throw new IllegalArgumentException(
                    "the store is that of the site " + former + ", and a site keeps its name");
        }
        long drawn = core.ports().randomness().nextLong();
        long number =
                UpdateTags.TRACKING_EPOCH_MIN + Math.floorMod(drawn, Rank.NUMBER_MAX - UpdateTags.TRACKING_EPOCH_MIN);
        NewValue text = NewValue.of((name + " " + number).getBytes(StandardCharsets.UTF_8));
        long before = core.isReplica() ? store.revision() : core.openedRevision;
        while (true) { // The key of an epoch must be in order, so no other may begin in between.
            Commit commit = store.commit(Transaction.when(
                            Condition.on(SiteKeys.SELF).revision(Condition.Is.LESS, before + 1))
                    .then(new Operation.Put(SiteKeys.SELF, text), new Operation.Put(SiteKeys.epoch(before), text)));
            if (commit.succeeded()) {
                return new SiteKeyHistory.Epoch(name, number, commit.revision());
            }
            var _ = nameOf(store); // A replica catches up before it reads.
            before = store.revision();
        }
    }

    /// Makes sure that a store has never dropped a deleted key. Sites rank the changes of a key by
    /// their ordinals, which must therefore never begin anew.
    ///
    /// @throws IllegalArgumentException when it drops deleted keys, or has done so, or when a
    ///     prefix has a shorter history
    public static void checkMayBeSite(StoreCore core) {
        if (core.parts().state().trimState().settings().dropsDeletedKeys()
                || core.parts().state().reach().droppedBelow() > 0
                || core.parts().state().reach().prefixes().stream().anyMatch(each -> each.droppedBelow() > 0)) {
            throw new IllegalArgumentException("a store that drops deleted keys, or has done so, cannot be a site");
        }
        if (!core.parts().state().reach().prefixHorizons().all().isEmpty()) {
            throw new IllegalArgumentException("a store in which a prefix has a shorter history cannot be a site:"
                    + " while it is no site, remove its rules, and move the store's horizon past theirs");
        }
    }
}
