package dev.longboat.engine.internal.site;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.internal.Conflict;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.StoredValue;
import dev.longboat.engine.internal.read.LastWrites;
import dev.longboat.engine.internal.read.RewrittenVersion;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the versions that sites have written without knowing of each other. Immutable; holds no
/// state.
public final class Conflicts {
    private static final Comparator<Key> SHORT_FIRST =
            Comparator.comparingInt(Key::size).thenComparing(Comparator.naturalOrder());

    private Conflicts() {}

    /// Shows a visitor the conflicts in a range until it returns false. Short keys come first, and
    /// the conflicts of a key from the oldest on. But if the range is one key, the newest comes
    /// first. A store that is no site has none. May block on disk.
    public static void visit(Store store, KeyRange range, Predicate<Conflict> visitor) {
        Value nothing = new StoredValue(
                new Stored.Inline(new byte[0]), store.core().parts().values());
        var _ = store.core().readSite(history -> {
            Optional<Key> single = range.single();
            return single.isPresent()
                    ? visitKey(single.get(), Order.DESCENDING, history, nothing, visitor)
                    : visitAll(range, history, nothing, visitor);
        });
    }

    private static boolean visitAll(KeyRange range, SiteKeyHistory history, Value nothing, Predicate<Conflict> visitor)
            throws IOException {
        try (ScanCursor contested = history.keys(SiteKeys.CONTESTED_ANY, Order.ASCENDING);
                ScanCursor kept = history.keys(SiteKeys.KEPT_ANY, Order.ASCENDING)) {
            Optional<Key> one = nextOwner(contested, Optional.empty());
            Optional<Key> other = nextOwner(kept, Optional.empty());
            while (one.isPresent() || other.isPresent()) {
                Optional<Key> key = Stream.concat(one.stream(), other.stream()).min(SHORT_FIRST);
                if (range.contains(key.orElseThrow())
                        && !visitKey(key.get(), Order.ASCENDING, history, nothing, visitor)) {
                    return false;
                }
                one = one.equals(key) ? nextOwner(contested, key) : one;
                other = other.equals(key) ? nextOwner(kept, key) : other;
            }
            return true;
        }
    }

    /// Moves a cursor over [SiteKeys] to those of another key, and returns that key.
    private static Optional<Key> nextOwner(ScanCursor notes, Optional<Key> last) {
        while (notes.next()) {
            Optional<Key> owner = Optional.of(SiteKeys.owning(notes.key()).key());
            if (!owner.equals(last)) {
                return owner;
            }
        }
        return Optional.empty();
    }

    /// @return whether the visitor wants more
    private static boolean visitKey(
            Key key, Order order, SiteKeyHistory history, Value nothing, Predicate<Conflict> visitor)
            throws IOException {
        Optional<Conflict> newest = unlessRotten(() -> ofKeptWrites(key, history, nothing));
        if (order == Order.DESCENDING && !newest.stream().allMatch(visitor)) {
            return false;
        }
        try (ScanCursor contested = history.keys(new SiteKeys(key).contested(0, Long.MAX_VALUE), order)) {
            while (contested.next()) {
                long ordinal = SiteKeys.ordinalOf(contested.key());
                List<Held> puts = newest.filter(it -> it.ordinal() == ordinal).isPresent()
                        ? List.of()
                        : history.putsAt(key, ordinal);
                if (puts.size() > 1 && !visitor.test(conflict(key, puts, history))) {
                    return false;
                }
            }
        }
        return order == Order.DESCENDING || newest.stream().allMatch(visitor);
    }

    /// Returns the conflict between the newest change of a key and the unsettled writes that are in
    /// no other conflict. It has all puts with the ordinal of that change too.
    private static Optional<Conflict> ofKeptWrites(Key key, SiteKeyHistory history, Value nothing) throws IOException {
        SortedMap<Rank, Held> losers = new TreeMap<>(Comparator.reverseOrder());
        for (Held register : new LastWrites(history).unsettled(key)) {
            Held kept = asOriginal(register, history);
            List<Held> rivals = history.putsAt(key, kept.rank().ordinal());
            if (rivals.size() < 2 || rivals.stream().noneMatch(it -> it.rank().equals(kept.rank()))) {
                losers.put(kept.rank(), kept);
            }
        }
        if (losers.isEmpty()) {
            return Optional.empty();
        }
        Optional<Held> top = history.topRow(key, View.NEWEST);
        Rank end = Stream.of(
                        top.map(Held::rank),
                        history.findBeside(key, Long.MAX_VALUE, it -> !it.isPut())
                                .map(Held::rank),
                        history.floor(key))
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .orElse(losers.firstKey());
        Conflict.Rival winner = top.filter(Held::isPut)
                .map(Conflicts::rival)
                .orElse(new Conflict.Rival(end, Conflict.Rival.DELETED, nothing));
        List<Held> sameOrdinal = history.putsAt(key, winner.rank().ordinal());
        if (sameOrdinal.size() > 1) {
            sameOrdinal.stream()
                    .filter(it -> !it.rank().equals(winner.rank()))
                    .forEach(it -> losers.put(it.rank(), it));
        }
        return Optional.of(new Conflict(
                key,
                Stream.concat(Stream.of(winner), losers.values().stream().map(Conflicts::rival))
                        .toList(),
                winner.isDelete()));
    }

    /// Whether a site has kept a write or a reprise of it depends on the order of arrival. So that
    /// all sites list the same conflict, a reprise counts as its original.
    private static Held asOriginal(Held kept, SiteKeyHistory history) throws IOException {
        Optional<Rank> original = RewrittenVersion.originalOf(kept.update());
        if (original.isEmpty()) {
            return kept;
        }
        Key key = kept.update().key();
        Update put = history.putsAt(key, original.get().ordinal()).stream()
                .map(Held::update)
                .filter(it -> it.rank().equals(original.get()))
                .findFirst()
                .orElseGet(() -> new Update(
                        key, Update.Kind.PUT, original.get(), kept.update().author()));
        return new Held(put, kept.value(), kept.revision(), kept.lender());
    }

    private static Conflict.Rival rival(Held put) {
        return new Conflict.Rival(put.rank(), put.update().author(), put.value().orElseThrow());
    }

    /// Returns the best loser that fits, or else the winner, of the newest conflict of a key in
    /// which any version fits, with its own ordinal or that of the conflict. May block on disk.
    public static Optional<Conflict.Rival> choose(Store store, Key key, Predicate<Rank> fits) {
        List<Conflict.Rival> fitting = new ArrayList<>();
        visit(store, KeyRange.only(key), conflict -> {
            List<Conflict.Rival> rivals = conflict.rivals();
            Stream.concat(rivals.stream().skip(1), Stream.of(rivals.getFirst()))
                    .filter(rival -> !rival.isDelete())
                    .filter(rival -> fits.test(rival.rank())
                            || fits.test(RewrittenVersion.withOrdinal(rival.rank(), conflict.ordinal())))
                    .forEach(fitting::add);
            return fitting.isEmpty();
        });
        return fitting.stream().findFirst();
    }

    /// Counts the conflicts of a store, up to a limit. May block on disk.
    public static int count(Store store, int limit) {
        AtomicInteger count = new AtomicInteger();
        visit(store, KeyRange.all(), _ -> count.incrementAndGet() < limit);
        return count.get();
    }

    private static Conflict conflict(Key key, List<Held> puts, SiteKeyHistory history) throws IOException {
        List<Conflict.Rival> rivals = puts.stream()
                .sorted(Comparator.comparing(Held::rank).reversed())
                .map(Conflicts::rival)
                .toList();
        return new Conflict(key, rivals, !holds(key, rivals.getFirst().rank(), history));
    }

    /// The winner has just been read, so a newest row that is damaged is a later one.
    private static boolean holds(Key key, Rank winner, SiteKeyHistory history) throws IOException {
        return unlessRotten(() -> history.topRow(key, View.NEWEST))
                .filter(Held::isPut)
                .filter(newest -> newest.rank().equals(winner)
                        || RewrittenVersion.originalOf(newest.update()).equals(Optional.of(winner)))
                .isPresent();
    }

    private static <T> Optional<T> unlessRotten(UnreadableException.Reading<Optional<T>> reading) throws IOException {
        try {
            return UnreadableException.unlessDamaged(reading);
        } catch (UnreadableException e) {
            if (!e.isRot()) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
