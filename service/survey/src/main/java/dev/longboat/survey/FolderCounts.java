package dev.longboat.survey;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Tally;
import dev.longboat.api.internal.SearchBudget;
import java.util.List;
import java.util.Optional;

/// Counts what is in folders, and how much of it is different now. Its work for one page is
/// limited: the more it has looked at already, the less it looks at in the next folder. Confined to
/// one thread at a time. Lifetime: borrows the comparison.
final class FolderCounts {
    /// Up to this many keys of a folder are counted one by one. For more, the store is asked for a
    /// tally, which costs more than a few steps.
    private static final int WALKED_MAX = 10;

    /// A folder with more rows than this is estimated. The limit falls as a page grows, but not
    /// below [#ROWS_MIN].
    private static final int ROWS_MAX = 500;

    private static final int ROWS_MIN = 120;

    /// How fast that limit falls: what is left for a page is divided by this for the next folder.
    private static final int FOLDERS_AHEAD = 20;

    /// How many changed keys of a folder are compared with what they were, to find some that are
    /// different.
    private static final int COMPARED_MAX = 100;

    /// The comparisons that are left for a page are divided by this for the next folder.
    private static final int COMPARED_AHEAD = 4;

    /// How many keys may be passed in search of changed ones, for all folders together.
    private static final int PASSED_MAX = 10_000;

    /// The longest values that are compared to count them. They usually lie beside their keys, so
    /// this does not need to read the journal.
    private static final int VALUE_BYTES_MAX = 512;

    private final Comparison comparison;
    private final boolean isExact;
    private final SearchBudget budget = new SearchBudget(PASSED_MAX);
    private long rowsLeft = (long) FOLDERS_AHEAD * ROWS_MAX;
    private long comparedLeft = (long) COMPARED_AHEAD * COMPARED_MAX;

    /// @param isExact whether to count everything, however long that takes
    FolderCounts(Comparison comparison, boolean isExact) {
        this.comparison = comparison;
        this.isExact = isExact;
    }

    /// Returns a folder with what the principal may read of it.
    ///
    /// @param keys a walk over the living keys of the folder, which has not begun
    Child.Folder folder(Key prefix, KeyWalk keys) {
        List<KeyRange> parts = Comparison.visible(comparison.then(), KeyRange.prefix(prefix.bytes()));
        Tally first = walked(keys);
        Tally holds = keys.place().isPresent() ? atLeast(first, tally(parts)) : first;
        return new Child.Folder(prefix, holds, comparison.isPast() ? differing(parts) : 0);
    }

    /// Counts the first keys of a folder, and moves the walk behind them.
    private static Tally walked(KeyWalk keys) {
        Tally holds = Tally.NONE;
        while (keys.next() && holds.keys() < WALKED_MAX) {
            KeyValue pair = Comparison.value(keys.current()).orElseThrow();
            holds = holds.plus(new Tally(1, pair.version().valueBytes(), true));
        }
        return holds;
    }

    /// Returns the estimate for a folder, but no less than the part that was counted.
    private static Tally atLeast(Tally part, Tally whole) {
        return whole.keys() >= part.keys() ? whole : new Tally(part.keys(), part.valueBytes(), false);
    }

    private Tally tally(List<KeyRange> parts) {
        int rowsMax = Math.clamp(rowsLeft / FOLDERS_AHEAD, ROWS_MIN, ROWS_MAX);
        rowsLeft -= rowsMax;
        return tally(parts, rowsMax);
    }

    /// Returns how much there is in some ranges that the principal may read.
    ///
    /// @param rowsMax ranges with more rows are estimated, unless everything is to be counted
    Tally tally(List<KeyRange> parts, long rowsMax) {
        return parts.stream()
                .map(part -> comparison.then().tally(part, isExact ? Long.MAX_VALUE : rowsMax))
                .reduce(Tally.NONE, Tally::plus);
    }

    /// Counts the keys that are different now, but only the first few.
    private int differing(List<KeyRange> parts) {
        int max = Math.clamp(comparedLeft / COMPARED_AHEAD, Child.Folder.DIFFERS_MAX, COMPARED_MAX);
        int compared = 0;
        int differing = 0;
        try (KeyWalk changed = new KeyWalk(parts, part -> comparison.changes(part, budget))) {
            while (compared < max && differing < Child.Folder.DIFFERS_MAX && changed.next()) {
                compared++;
                differing += isDifferent(changed.current()) ? 1 : 0;
            }
        }
        comparedLeft -= compared;
        return differing;
    }

    private boolean isDifferent(KeyEvent last) {
        Optional<KeyValue> before = comparison.before(last.key());
        return Comparison.since(before, Comparison.value(last), VALUE_BYTES_MAX).isPresent();
    }
}
