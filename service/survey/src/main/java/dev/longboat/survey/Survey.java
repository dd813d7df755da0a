package dev.longboat.survey;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.Tally;
import dev.longboat.api.internal.SearchBudget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The keys of a store at one moment, in folders, and what has become of them since. Everything is
/// seen as one principal may see it: what they may not read is left out of lists and counts.
///
/// A folder is a prefix that ends with a slash. Counts of large folders are estimated, unless exact
/// ones are wanted. If the store has forgotten what a key was at the moment, lists leave it out.
/// They also leave out the prefixes whose history begins later, which [#leftOut] names.
///
/// A survey is meant for one answer, which should be neither slow nor long. So all of its lists
/// together skip a limited number of keys that do not belong to them, and name keys of a limited
/// length. After that, each page ends early.
///
/// Every method may block on disk, and ends with a [java.util.concurrent.CancellationException]
/// when the thread is interrupted. Confined to one thread at a time. It must be closed, because it
/// keeps files open.
public final class Survey implements AutoCloseable {
    /// The most keys that all lists together may skip.
    static final int PASSED_MAX = 10_000;

    /// How long the keys of all lists may be together, before pages have one row each.
    static final int KEY_BYTES_MAX = 1 << 20;

    /// How many rows there may be of what [#tally] counts, and does not estimate.
    private static final int ROWS_MAX = 1000;

    private static final byte SLASH = '/';

    private final Comparison comparison;
    private final boolean isExact;
    private final SearchBudget budget = new SearchBudget(PASSED_MAX);
    private long keyBytesLeft = KEY_BYTES_MAX;

    private Survey(Comparison comparison, boolean isExact) {
        this.comparison = comparison;
        this.isExact = isExact;
    }

    /// Looks at a store.
    ///
    /// @param revision the moment; 0 for now
    /// @throws dev.longboat.api.RevisionException when the revision cannot be read
    public static Survey of(GuardedStore store, long revision) {
        return of(store, revision, false);
    }

    /// Looks at a store.
    ///
    /// @param revision the moment; 0 for now
    /// @param isExact whether to count all keys of large folders too, a million in a few seconds
    /// @throws dev.longboat.api.RevisionException when the revision cannot be read
    public static Survey of(GuardedStore store, long revision, boolean isExact) {
        return new Survey(Comparison.of(store, revision), isExact);
    }

    /// The revision that is looked at.
    public long revision() {
        return comparison.then().revision();
    }

    /// The newest revision when this began.
    public long newest() {
        return comparison.now().revision();
    }

    /// Returns the prefixes in or around a folder whose history does not reach back to the moment.
    public List<Key> leftOut(byte[] folder) {
        GuardedSnapshot then = comparison.then();
        return then.readable(KeyRange.prefix(folder)).stream()
                .flatMap(part -> then.prefixHorizons().forgottenAt(part, revision()).stream())
                .distinct()
                .toList();
    }

    /// Refuses a folder as any read would, if it lacks other prefixes than those that are skipped.
    public void requireKept(byte[] folder, List<Key> skipped) {
        if (!skipped.containsAll(leftOut(folder))) {
            KeyRange.prefix(folder).without(skipped).stream()
                    .flatMap(part -> comparison.then().readable(part).stream())
                    .forEach(part ->
                            comparison.then().keys(part, Order.ASCENDING).close());
        }
    }

    /// Returns what is directly in a folder, in the order of the keys. A page may have few rows or
    /// none although there is a next one. A folder is also listed if so many of its first keys were
    /// deleted that the search for others was given up.
    ///
    /// @param prefix the folder; empty for the whole store
    /// @param from where to begin, as [Page#next] says; empty for the beginning
    /// @param withDeleted whether to list keys, and folders of keys, that were deleted
    public Page<Child> children(byte[] prefix, Optional<Key> from, boolean withDeleted, int limit) {
        Page<LazyChild> page = names(prefix, from, withDeleted, limit);
        return new Page<>(page.rows().stream().map(lazy -> lazy.child().get()).toList(), page.next());
    }

    /// Returns the names of [#children], for a caller who needs to know more of only a few.
    public Page<LazyChild> names(byte[] prefix, Optional<Key> from, boolean withDeleted, int limit) {
        List<LazyChild> found = new ArrayList<>();
        FolderCounts counts = new FolderCounts(comparison, isExact);
        try (KeyWalk keys = walk(prefix, from, withDeleted)) {
            keys.next();
            while (keys.place().isPresent()) {
                Key first = keys.place().get();
                int slash = slash(first.bytes(), prefix.length);
                Key name = slash < 0 ? first : Key.of(Arrays.copyOf(first.bytes(), slash + 1));
                boolean isPassing = slash < 0 && !keys.isOnKey();
                if (isPassing || isFull(found, limit)) {
                    return new Page<>(found, Optional.of(name));
                }
                keyBytesLeft -= name.size();
                if (slash < 0) {
                    KeyEvent event = keys.current();
                    found.add(new LazyChild(name, false, () -> comparison.leaf(event)));
                    keys.next();
                } else {
                    found.add(new LazyChild(name, true, () -> folder(name, first, counts)));
                    keys.leap(KeyRange.prefix(name.bytes()).end().orElseThrow());
                }
            }
            return new Page<>(found, Optional.empty());
        }
    }

    /// @param first no key of the folder before this one is alive
    private Child.Folder folder(Key prefix, Key first, FolderCounts counts) {
        try (KeyWalk keys = walk(prefix.bytes(), Optional.of(first), false)) {
            return counts.folder(prefix, keys);
        }
    }

    /// Returns the place of the first slash from an index on; -1 for none.
    private static int slash(byte[] key, int from) {
        for (int at = from; at < key.length; at++) {
            if (key[at] == SLASH) {
                return at;
            }
        }
        return -1;
    }

    /// Returns the keys that begin with these bytes, however deep they lie. A page may have few
    /// rows or none although there is a next one.
    ///
    /// @param search how the filter's text is looked for
    public Page<Child.Leaf> keys(byte[] prefix, KeyFilter filter, Search search, Optional<Key> from, int limit) {
        List<Child.Leaf> found = new ArrayList<>();
        SearchMatcher matcher = new SearchMatcher(filter.contains(), search);
        try (KeyWalk keys = filter.onlyDiffering()
                ? new KeyWalk(readable(prefix, from), range -> comparison.changes(range, budget))
                : walk(prefix, from, filter.withDeleted())) {
            for (boolean isFirst = true; keys.next(); isFirst = false) {
                KeyEvent event = keys.current();
                if (isFull(found, limit) || (!isFirst && budget.isSpent()) || matcher.isSpent()) {
                    break;
                }
                Optional<Child.Leaf> leaf = leaf(event, filter, search, matcher);
                leaf.ifPresentOrElse(found::add, budget::spend);
                keyBytesLeft -= leaf.isPresent() ? event.key().size() : 0;
            }
            return new Page<>(found, keys.place());
        }
    }

    /// Whether a page must end here. It has one row at least, however long the key is.
    private boolean isFull(List<?> page, int limit) {
        return page.size() >= limit || (!page.isEmpty() && keyBytesLeft <= 0);
    }

    /// Returns a key that the walk for a filter has come to; empty if it does not belong to the
    /// list.
    private Optional<Child.Leaf> leaf(KeyEvent event, KeyFilter filter, Search search, SearchMatcher matcher) {
        if (!filter.onlyDiffering()) {
            return matcher.matches(event) ? Optional.of(comparison.leaf(event)) : Optional.empty();
        }
        if (!search.inValues() && !matcher.matches(event)) {
            return Optional.empty();
        }
        Optional<KeyValue> before = comparison.before(event.key());
        Optional<Since> since = Comparison.since(before, Comparison.value(event), Comparison.VALUE_BYTES_MAX);
        if (since.isEmpty() || (before.isEmpty() && !filter.withDeleted())) {
            return Optional.empty();
        }
        return before.<KeyEvent>map(KeyEvent.Put::new)
                .or(() -> Comparison.ifRemembered(() -> lastEvent(event.key())))
                .filter(then -> !search.inValues() || matcher.matches(then))
                .map(then -> new Child.Leaf(then, since));
    }

    /// Returns the number of keys with a prefix, and the size of their values.
    public Tally tally(byte[] prefix) {
        return new FolderCounts(comparison, isExact).tally(readable(prefix, Optional.empty()), ROWS_MAX);
    }

    /// Returns a key; empty if it never existed before this moment.
    ///
    /// @throws dev.longboat.access.DeniedException when the principal may not read it
    /// @throws dev.longboat.api.RevisionException when the store has forgotten what it was
    public Optional<Child.Leaf> key(Key key) {
        return lastEvent(key).map(comparison::leaf);
    }

    /// Returns the last thing that had happened to a key at the moment.
    private Optional<KeyEvent> lastEvent(Key key) {
        return comparison.then().history(key, Long.MAX_VALUE, 1).stream().findFirst();
    }

    /// Walks the keys that begin with some bytes, as they were at the moment.
    private KeyWalk walk(byte[] prefix, Optional<Key> from, boolean withDeleted) {
        return new KeyWalk(
                readable(prefix, from),
                range -> withDeleted
                        ? comparison.then().events(range, 0, budget)
                        : comparison.then().living(range, budget));
    }

    private List<KeyRange> readable(byte[] prefix, Optional<Key> from) {
        KeyRange all = KeyRange.prefix(prefix);
        return Comparison.visible(
                comparison.then(),
                from.map(first -> all.startingAt(first.bytes())).orElse(all));
    }

    @Override
    public void close() {
        comparison.close();
    }
}
