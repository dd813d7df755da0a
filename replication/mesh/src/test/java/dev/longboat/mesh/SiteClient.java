package dev.longboat.mesh;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.engine.internal.site.UpdateScan;
import dev.longboat.testkit.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Uses the store of a site as a program would, and tells the [Ledger]. Confined to the test's
/// thread.
final class SiteClient {
    static final List<Key> KEYS =
            Stream.of("a", "a\0", "ab", "b", "c").map(Key::of).toList();

    private static final int NAME_BYTES = 6;
    private static final String FILLER = "a filler";
    private static final int FILLER_PUTS = 50;

    private final World world;
    private final Samples samples;
    private final Ledger ledger;
    private final List<Deed> deeds = new ArrayList<>(List.of(Deed.PUT, Deed.PUT, Deed.PUT));
    private final List<Key> keys;
    private final boolean renews;
    private int puts;

    /// What a program may do. Each seed has only some of these, so that those come often.
    enum Deed {
        PUT,
        LONG_PUT,
        PUT_ALL,
        DELETE,
        PURGE,
        TRIM,
        ERASE,
        RETRACT,
        REVERT,
        FORGET
    }

    /// @param renews whether each put may be that of [#renew]
    SiteClient(World world, Ledger ledger, boolean renews) {
        this.renews = renews;
        this.world = world;
        this.samples = world.samples();
        this.ledger = ledger;
        this.keys = KEYS.subList(0, samples.oneOf(1, 2, KEYS.size()));
        for (int left = 1 + samples.below(4); left > 0; left--) {
            deeds.add(samples.oneOf(Deed.values()));
        }
    }

    /// Whether sites may move their horizons.
    boolean forgets() {
        return renews || deeds.contains(Deed.FORGET);
    }

    /// Returns the beginning of a value, after it has checked the rest.
    static String nameOf(Value value) {
        String text = value.text();
        String name = text.substring(0, Math.min(text.length(), NAME_BYTES));
        return text.equals(name.repeat(text.length() / NAME_BYTES)) ? name : "damaged " + name;
    }

    void use(SiteStore site) {
        Deed deed = world.anyOf(deeds);
        Key key = world.anyOf(keys);
        Store store = site.store();
        world.note("deeds: " + deed, site.name() + " " + key);
        if (!SiteStore.shares(store, key)
                && Set.of(Deed.DELETE, Deed.PURGE, Deed.TRIM, Deed.ERASE, Deed.RETRACT)
                        .contains(deed)) {
            cleanUp(site, key, deed);
            return;
        }
        switch (deed) {
            case PUT -> {
                if (renews && samples.oneIn(4) && SiteStore.shares(store, key)) {
                    renew(site, key);
                } else {
                    put(site, List.of(key), samples.oneOf(1, 10));
                }
            }
            case LONG_PUT -> put(site, List.of(key), samples.oneOf(100, 1000));
            case PUT_ALL -> put(site, keys, 1);
            case DELETE -> delete(site, key);
            case PURGE -> trim(site, key, new Operation.Purge(KeyRange.only(key)));
            case TRIM -> trim(site, key, new Operation.Trim(KeyRange.only(key), 1 + samples.below(2)));
            case ERASE -> erase(site, key);
            case RETRACT -> retract(site, key);
            case REVERT -> {
                KEYS.forEach(each -> mayReplace(site, each));
                KEYS.stream()
                        .filter(each -> !SiteStore.shares(store, each))
                        .forEach(each -> ledger.mayDrop(site.name(), each));
                revert(store);
            }
            case FORGET -> {
                if (store.revision() > store.oldestRevision()) {
                    store.trimTo(store.revision());
                }
            }
        }
    }

    private void put(SiteStore site, List<Key> targets, int times) {
        String name = "v" + (10_000 + puts++);
        targets.forEach(key -> mayReplace(site, key));
        Operation[] operations = targets.stream()
                .map(key -> Operation.put(key.text(), name.repeat(times)))
                .toArray(Operation[]::new);
        for (OperationResult result :
                site.store().commit(Transaction.of(operations)).results()) {
            KeyVersion made = ((OperationResult.Put) result).written();
            ledger.wrote(
                    new Ledger.Written(site.name(), made.key(), made.ordinal(), made.stampMs(), Optional.of(name)));
        }
    }

    /// Removes versions of a key that is not shared. Only what the site has written itself may be
    /// lost by that.
    private void cleanUp(SiteStore site, Key key, Deed deed) {
        ledger.mayDrop(site.name(), key);
        ledger.mayDropUpTo(site.name(), key, highestOrdinal(site, key));
        if (deed == Deed.DELETE) {
            mayReplace(site, key);
        }
        KeyRange only = KeyRange.only(key);
        var _ = site.store()
                .commit(Transaction.of(
                        switch (deed) {
                            case DELETE -> new Operation.Delete(only);
                            case PURGE -> new Operation.Purge(only);
                            case TRIM -> new Operation.Trim(only, 1);
                            default ->
                                new Operation.Erase(
                                        key,
                                        site.store()
                                                .get(key)
                                                .map(it -> it.version().revision())
                                                .orElse(0L));
                        }));
    }

    private void mayReplace(SiteStore site, Key key) {
        ledger.mayWrite(site.name(), key);
        site.store().get(key).ifPresent(seen -> ledger.maySettle(key, nameOf(seen.value())));
    }

    private void delete(SiteStore site, Key key) {
        mayReplace(site, key);
        if (site.store().delete(key)) {
            history(site.store(), key).stream()
                    .limit(1)
                    .filter(KeyEvent.Deleted.class::isInstance)
                    .map(KeyEvent.Deleted.class::cast)
                    .forEach(it -> ledger.wrote(
                            new Ledger.Written(site.name(), key, it.ordinal(), it.stampMs(), Optional.empty())));
        }
    }

    /// Deletes a key and puts it again, with the horizon in between. Then it writes so much that
    /// tables are merged, and may erase the put.
    private void renew(SiteStore site, Key key) {
        Store store = site.store();
        delete(site, key);
        store.trimTo(store.put(FILLER, "").revision());
        put(site, List.of(key), 1);
        for (int i = 0; i < FILLER_PUTS; i++) {
            var _ = store.put(FILLER, "");
        }
        store.get(key).filter(_ -> samples.oneIn(2)).ifPresent(version -> erase(site, version));
    }

    /// Leaves a key with an ordinal far above that of its newest version.
    private void retract(SiteStore site, Key key) {
        for (int left = 1 + samples.below(3); left > 0; left--) {
            put(site, List.of(key), 1);
            erase(site, site.store().get(key).orElseThrow());
        }
    }

    private void revert(Store store) {
        long oldest = store.oldestRevision();
        tryRevert(store, KeyRange.all(), oldest + samples.below(Math.toIntExact(store.revision() - oldest + 1)));
    }

    /// Reverts keys, unless a trim has taken a version that this needs.
    static void tryRevert(Store store, KeyRange keys, long revision) {
        try {
            var _ = store.revert(keys, revision);
        } catch (RevisionException e) {
            if (e.reason() != RevisionException.Reason.FORGOTTEN) {
                throw e;
            }
        }
    }

    private void trim(SiteStore site, Key key, Operation operation) {
        Set<String> seen = SiteViews.shown(site.store(), key);
        if (operation instanceof Operation.Trim) {
            site.store().get(key).ifPresent(newest -> seen.remove(nameOf(newest.value())));
        }
        seen.forEach(value -> ledger.maySettle(key, value));
        ledger.mayTrim(site.name(), key, highestOrdinal(site, key));
        remove(site, key, operation).forEach(gone -> ledger.removed(site.name(), gone));
        world.require(
                !(operation instanceof Operation.Purge)
                        || SiteViews.kept(site, key).stream()
                                .allMatch(it -> it.value().isEmpty()),
                () -> "a purge has left " + SiteViews.kept(site, key));
    }

    private static long highestOrdinal(SiteStore site, Key key) {
        try (UpdateScan scan = site.scan(KeyRange.only(key))) {
            return Stream.generate(scan::next)
                    .takeWhile(Optional::isPresent)
                    .mapToLong(held -> held.orElseThrow().update().rank().ordinal())
                    .max()
                    .orElse(0);
        }
    }

    /// Commits a removal, and returns the puts that the site no longer has.
    private static List<Ledger.Written> remove(SiteStore site, Key key, Operation removal) {
        List<Ledger.Written> gone = new ArrayList<>(SiteViews.kept(site, key));
        var _ = site.store().commit(Transaction.of(removal));
        gone.removeAll(SiteViews.kept(site, key));
        return gone.stream().filter(it -> it.value().isPresent()).toList();
    }

    /// Erases a version as the counter interface does, which finds it by its ordinal.
    private void erase(SiteStore site, Key key) {
        List<KeyValue> versions = versions(site.store(), key);
        if (versions.isEmpty()) {
            return;
        }
        KeyValue row = samples.oneIn(2) ? versions.getFirst() : world.anyOf(versions);
        KeyValue version = SiteViews.upTo(site.store(), row.version().ordinal(), KeyRange.only(key)).stream()
                .findFirst()
                .orElse(row);
        erase(site, version);
    }

    /// Erases one version. Others that go with it are only forgotten here, even if they have its
    /// value, as the original of a reprise does.
    void erase(SiteStore site, KeyValue version) {
        Key key = version.key();
        String name = nameOf(version.value());
        ledger.mayErase(key, name);
        long revision = version.version().revision();
        Optional<Ledger.Written> meant = SiteViews.putBy(site, key, revision);
        List<Ledger.Written> gone = remove(site, key, new Operation.Erase(key, revision));
        world.require(meant.filter(gone::contains).isPresent(), () -> name + " cannot be erased");
        ledger.removed(site.name(), meant.orElseThrow());
    }

    private static List<KeyValue> versions(Store store, Key key) {
        return history(store, key).stream()
                .filter(KeyEvent.Put.class::isInstance)
                .map(put -> ((KeyEvent.Put) put).pair())
                .toList();
    }

    private static List<KeyEvent> history(Store store, Key key) {
        try (Snapshot now = store.snapshot()) {
            return now.history(key, Long.MAX_VALUE, 1000);
        }
    }
}
