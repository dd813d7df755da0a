package dev.longboat.mesh;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.api.internal.Conflict;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.engine.internal.site.Conflicts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.engine.internal.site.UpdateScan;
import dev.longboat.rows.UpdateTags;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// What a site shows, in forms that can be compared with those of another. Immutable; holds no
/// state.
final class SiteViews {
    private SiteViews() {}

    /// Returns the newest version of each key, with its ordinal.
    static List<String> newest(Store store) {
        return SiteClient.KEYS.stream()
                .flatMap(key -> store.get(key).stream())
                .map(SiteViews::line)
                .toList();
    }

    /// Returns the values of a key that a user finds: the newest one, and those in conflicts.
    static Set<String> shown(Store store, Key key) {
        Set<String> values = new TreeSet<>();
        store.get(key).ifPresent(pair -> values.add(SiteClient.nameOf(pair.value())));
        Conflicts.visit(store, KeyRange.only(key), conflict -> {
            conflict.rivals().forEach(rival -> values.add(SiteClient.nameOf(rival.value())));
            return true;
        });
        return values;
    }

    /// Returns all updates, the conflicts, and what reads up to each ordinal see.
    static List<String> past(SiteStore site) {
        return past(site, KeyRange.all());
    }

    /// Returns what [#past(SiteStore)] has of some keys.
    static List<String> past(SiteStore site, KeyRange range) {
        List<Held> updates = updates(site, range);
        List<String> lines = new ArrayList<>();
        updates.stream()
                .map(held -> held.update().key() + " " + held.update().kind() + " "
                        + held.update().rank() + " " + held.value().map(SiteClient::nameOf))
                .sorted()
                .forEach(lines::add);
        Conflicts.visit(
                site.store(),
                range,
                conflict -> lines.add("conflict " + conflict.key()
                        + conflict.rivals().stream().map(Conflict.Rival::rank).toList()));
        updates.stream()
                .map(held -> held.update().rank().ordinal())
                .distinct()
                .sorted()
                .forEach(ordinal -> upTo(site.store(), ordinal, range)
                        .forEach(pair -> lines.add("up to " + ordinal + ": " + line(pair))));
        return lines;
    }

    /// Returns the lines of each view that another one lacks.
    static List<List<String>> differences(List<List<String>> views) {
        return views.stream()
                .map(one -> one.stream()
                        .filter(line -> !views.stream().allMatch(other -> other.contains(line)))
                        .toList())
                .toList();
    }

    /// Returns the puts and deletes of a key.
    static List<Ledger.Written> kept(SiteStore site, Key key) {
        return changes(updates(site, KeyRange.only(key)).stream(), key);
    }

    /// Returns the put of a key that a revision of the site has brought.
    static Optional<Ledger.Written> putBy(SiteStore site, Key key, long revision) {
        Stream<Held> puts = updates(site, KeyRange.only(key)).stream()
                .filter(held -> held.revision() == revision && held.value().isPresent());
        return changes(puts, key).stream().findFirst();
    }

    /// Returns the puts and deletes of a key that programs have made.
    static List<Ledger.Written> originals(SiteStore site, Key key) {
        return changes(
                updates(site, KeyRange.only(key)).stream()
                        .filter(held -> !held.update().author().contains(" again ")),
                key);
    }

    /// Returns the best put of a key that exists. A reprise has the ordinal of its original.
    static Ledger.Written winner(SiteStore site, Key key) {
        Held best = updates(site, KeyRange.only(key)).stream()
                .filter(held -> held.value().isPresent())
                .max(Comparator.comparing(held -> held.update().rank()))
                .orElseThrow();
        Rank rank = best.update().rank();
        String author = best.update().author();
        long ordinal = author.contains(" again ") ? Long.parseLong(author.split(" ", -1)[1]) : rank.ordinal();
        return new Ledger.Written(
                rank.site(), key, ordinal, rank.stampMs(), best.value().map(SiteClient::nameOf));
    }

    private static List<Ledger.Written> changes(Stream<Held> updates, Key key) {
        return updates.filter(held -> Set.of(Update.Kind.PUT, Update.Kind.DELETE)
                        .contains(held.update().kind()))
                .map(held -> {
                    Rank rank = held.update().rank();
                    return new Ledger.Written(
                            rank.site(),
                            key,
                            rank.ordinal(),
                            rank.stampMs(),
                            held.value().map(SiteClient::nameOf));
                })
                .toList();
    }

    static List<Held> updates(SiteStore site, KeyRange range) {
        try (UpdateScan scan = site.scan(range)) {
            return Stream.generate(scan::next)
                    .takeWhile(Optional::isPresent)
                    .map(Optional::orElseThrow)
                    .filter(held -> !UpdateTags.isNote(held.update()))
                    .toList();
        }
    }

    static List<KeyValue> upTo(Store store, long ordinal, KeyRange range) {
        List<KeyValue> pairs = new ArrayList<>();
        try (Snapshot bounded = store.snapshot(View.NEWEST.ordinalMax(ordinal).skippingForgotten());
                KeyCursor keys = bounded.keys(range, Order.ASCENDING)) {
            while (keys.next()) {
                pairs.add(keys.current());
            }
        }
        return pairs;
    }

    private static String line(KeyValue pair) {
        return pair.key() + " " + pair.version().ordinal() + " " + SiteClient.nameOf(pair.value());
    }
}
