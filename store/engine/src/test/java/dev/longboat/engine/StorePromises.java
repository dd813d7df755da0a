package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.Retention;
import dev.longboat.api.View;
import dev.longboat.rows.Reach;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Knows what a store has promised, whatever happens to its process and its disk: acknowledged
/// changes are there, failed changes are not, and a change that was never answered is there as a
/// whole or not at all. Confined to the test's thread.
final class StorePromises {
    private final StoreModel model = new StoreModel();
    private long acknowledged = model.revision();

    /// Whether the workload gives prefixes rules.
    boolean hasRules;

    /// How far back the store reaches if the last trim or the last change of its settings has
    /// succeeded. Empty when the outcome is known.
    private Optional<Reach> pending = Optional.empty();

    /// The expected results of scans. They are kept until the model changes, because many power
    /// cuts in a row ask for the same ones.
    private final Map<Asked, List<String>> expected = new HashMap<>();

    private final Map<Long, Long> expectedKeys = new HashMap<>();
    private final Map<Long, List<String>> expectedLeases = new HashMap<>();
    private long expectedOf = -1;

    /// A scan of a whole store through a view, at a revision and with a reach.
    private record Asked(long revision, View view, Reach reach) {}

    /// The model of the acknowledged changes, with at most one change of unknown outcome after
    /// them.
    StoreModel model() {
        return model;
    }

    /// Notes that a revision is about to become the oldest readable one.
    void trimming(long revision) {
        pending = Optional.of(new Reach(revision, reach().versionsMax()).withPrefixes(model.rules.prefixes()));
    }

    /// Notes that the rules or their horizons are about to change.
    void ruling(RuleModel after) {
        pending = Optional.of(reach().withPrefixes(after.prefixes()));
    }

    /// Notes that the retention is about to change.
    void retaining(Retention retention) {
        int versionsMax = retention.versionsMax();
        long horizon = versionsMax > reach().versionsMax() ? model.revision() : reach().horizon();
        pending = Optional.of(new Reach(horizon, versionsMax).withPrefixes(model.rules.prefixes()));
    }

    /// Checks that the trim or the change of the settings has succeeded.
    void reached(Store store) {
        assertThat(reach(store)).isEqualTo(pending.orElseThrow());
        settle(store);
    }

    /// Notes that the trim or the change of the settings has certainly failed.
    void notReached() {
        pending = Optional.empty();
    }

    /// Notes that every change so far is acknowledged.
    void acknowledge() {
        acknowledged = model.revision();
    }

    /// Takes back the change of unknown outcome, because it has certainly failed.
    void fail() {
        model.forgetAfter(acknowledged);
    }

    /// Settles which changes exist, after a restart has shown it. They stay, and no others come
    /// back.
    void settle(long revision) {
        model.forgetAfter(revision);
        acknowledged = revision;
    }

    /// Settles what an open store shows, which has been verified.
    void settle(Store store) {
        model.rules = new RuleModel(reach(store).prefixes());
        settle(store.revision());
        model.configure(store.settings());
        model.trimTo(store.oldestRevision());
        pending = Optional.empty();
    }

    /// Checks a store that was just opened, and what can be read in it, against the promises.
    ///
    /// @param drawn chooses an older revision to look at
    /// @return the newest revision of the store
    long verify(Store store, long drawn) {
        long revision = store.revision();
        assertThat(revision)
                .describedAs("the store's revision, of %d to %d", acknowledged, model.revision())
                .isBetween(acknowledged, model.revision());
        Reach reach = reach(store);

        assertThat(revision == 1 || store.trimSettings().dropsDeletedKeys() == model.dropsDeletedKeys())
                .describedAs("whether the store drops deleted keys like the model")
                .isTrue();
        forgetWhatChanged();
        assertThat(store.statistics().keys())
                .describedAs("keys")
                .isEqualTo(expectedKeys.computeIfAbsent(revision, model::count));
        check(store, revision, View.NEWEST, reach);
        assertThat(Told.leases(store))
                .describedAs("leases at revision %d", revision)
                .isEqualTo(expectedLeases.computeIfAbsent(revision, at -> Told.leases(model, at)));
        long past = revision - reach.horizon();
        if (past > 0 && !reach.limitsVersions()) {
            check(store, revision, View.at(reach.horizon() + Math.floorMod(drawn, past + 1)), reach);
        }
        return revision;
    }

    /// Returns the promised reach that a store shows.
    private Reach reach(Store store) {
        return Stream.concat(pending.stream(), Stream.of(reach()))
                .filter(each -> each.horizon() == store.oldestRevision()
                        && each.versionsMax() == store.settings().retention().versionsMax()
                        && each.prefixHorizons().equals(store.prefixHorizons()))
                .findFirst()
                .orElseThrow(() ->
                        new AssertionError(store.parts.state().reach() + " is neither " + reach() + " nor " + pending));
    }

    /// How far back the store reaches, as far as it is known.
    private Reach reach() {
        return new Reach(Math.max(1, model.horizon()), model.reach().versionsMax())
                .withPrefixes(model.rules.prefixes());
    }

    private void forgetWhatChanged() {
        if (expectedOf != model.changes()) {
            expectedOf = model.changes();
            expected.clear();
            expectedKeys.clear();
            expectedLeases.clear();
        }
    }

    private void check(Store store, long revision, View view, Reach reach) {
        List<String> wanted = expected.computeIfAbsent(new Asked(revision, view, reach), this::expectation);
        try (Snapshot snapshot = store.snapshot(view.skippingForgotten())) { // What is left after trims is compared.
            var _ = RuleModel.refuses(KeyRange.all(), view.revision(), reach, () -> snapshot.count(KeyRange.all()));
            List<KeyRange> kept = snapshot.prefixHorizons().keptAt(KeyRange.all(), view.revision());
            List<String> found = kept.stream()
                    .flatMap(keys -> Told.rest(snapshot.range(keys, Order.ASCENDING), Long.MAX_VALUE).stream())
                    .toList();
            if (!found.equals(wanted)) {
                assertThat(found)
                        .describedAs("everything at %s of revision %d", view, revision)
                        .isEqualTo(wanted);
            }
            assertThat(kept.stream().mapToLong(snapshot::count).sum()).isEqualTo(wanted.size());
        }
    }

    private List<String> expectation(Asked asked) {
        return model.range(KeyRange.all(), asked.revision(), asked.view(), asked.reach()).stream()
                .filter(put -> asked.view().isNewest()
                        || RuleModel.along(put.version().key(), asked.reach()).horizon()
                                <= asked.view().revision())
                .map(Told::version)
                .toList();
    }
}
