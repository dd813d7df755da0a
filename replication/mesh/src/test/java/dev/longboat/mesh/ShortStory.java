package dev.longboat.mesh;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.site.SiteStore;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A few steps that sites take on one key, and what they must show afterwards. Confined to the
/// test's thread.
final class ShortStory {
    private final Key key;
    private final List<Step> steps;

    /// The last put of each site, until a site that can see it replaces or removes it.
    private final Map<String, String> lastPuts = new HashMap<>();

    private int puts;

    enum Action {
        PUT,
        DELETE,
        PURGE,
        TRIM,
        ERASE,
        REVERT
    }

    record Step(String site, Action action) {
        /// Reads a step such as `a:put`.
        static Step parse(String word) {
            String[] parts = word.split(":", 2);
            return new Step(parts[0], Action.valueOf(parts[1].toUpperCase(Locale.ROOT)));
        }

        @Override
        public String toString() {
            return site + ":" + action.name().toLowerCase(Locale.ROOT);
        }
    }

    ShortStory(Key key, List<Step> steps) {
        this.key = key;
        this.steps = steps;
    }

    Step step(int index) {
        return steps.get(index);
    }

    /// @param revertRevision what a revert goes back to
    void take(Step step, Store store, long revertRevision) {
        KeyRange only = KeyRange.only(key);
        release(step, store);
        switch (step.action()) {
            case PUT -> {
                String value = "v" + (10_000 + puts++);
                store.put(key.text(), value);
                lastPuts.put(step.site(), value);
            }
            case DELETE -> store.delete(key);
            case PURGE -> store.commit(Transaction.of(new Operation.Purge(only)));
            case TRIM -> store.commit(Transaction.of(new Operation.Trim(only, 1)));
            case ERASE ->
                store.get(key)
                        .map(newest -> new Operation.Erase(key, newest.version().revision()))
                        .ifPresent(erase -> store.commit(Transaction.of(erase)));
            case REVERT -> SiteClient.tryRevert(store, only, revertRevision);
        }
    }

    /// Gives up the last puts that a step may end.
    private void release(Step step, Store store) {
        Optional<String> newest = newest(store);
        switch (step.action()) {
            case PURGE -> lastPuts.values().removeAll(SiteViews.shown(store, key));
            case TRIM -> {
                Set<String> losers = SiteViews.shown(store, key);
                newest.ifPresent(losers::remove);
                lastPuts.values().removeAll(losers);
            }
            case ERASE -> newest.ifPresent(lastPuts.values()::remove);
            case PUT, DELETE, REVERT -> {
                newest.ifPresent(lastPuts.values()::remove);
                lastPuts.remove(step.site());
            }
        }
    }

    /// Says which promise is broken by sites that have exchanged all updates.
    Optional<String> violation(List<SiteStore> sites) {
        List<List<String>> views = sites.stream().map(this::view).toList();
        if (views.stream().distinct().count() > 1) {
            return Optional.of(steps + ": the sites differ in " + SiteViews.differences(views));
        }
        Set<String> shown = SiteViews.shown(sites.getFirst().store(), key);
        return shown.containsAll(lastPuts.values())
                ? Optional.empty()
                : Optional.of(steps + ": the last puts are " + lastPuts + ", but the sites show " + shown);
    }

    private List<String> view(SiteStore site) {
        return Stream.concat(newest(site.store()).stream(), SiteViews.past(site, KeyRange.only(key)).stream())
                .toList();
    }

    private Optional<String> newest(Store store) {
        return store.get(key).map(pair -> pair.value().text());
    }
}
