package dev.longboat.engine.internal.txn;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Order;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.rows.UpdateTags;
import java.io.IOException;
import java.util.Optional;

/// Tells which removals of a site ask for a vacuum at all sites: purges and erases do, but trims
/// and the deletes of the classic APIs do not. Confined to the store-journal thread.
///
/// Other sites may hear only of the last floor of a key, which replaces earlier floors and the
/// erases below it. So each floor says up to which ordinal any of those has purged.
record SitePurges(ProposalView view, SiteKeyHistory history) {
    /// The value in the note of an erase that asks for no vacuum.
    private static final NewValue EVERYDAY = NewValue.of(new byte[1]);

    /// So many erases below a new floor are looked at. More count as a purge.
    private static final int ERASES_MAX = 64;

    NewValue eraseValue(boolean isPurge) {
        return isPurge || !mayTag() ? SiteEvaluation.NOTHING : EVERYDAY;
    }

    /// Nodes of an earlier release must get no bytes that they do not know.
    private boolean mayTag() {
        return view.inFlight().hasRealDeadlines();
    }

    /// Returns the value of a new floor.
    ///
    /// @param sparedFrom see [UpdateTags#sparedFrom]
    /// @param purgedUpTo see [UpdateTags#purgedUpTo]
    NewValue floorValue(Key key, Rank floor, long sparedFrom, long purgedUpTo) throws IOException {
        if (!history.tracksAt(Long.MAX_VALUE)) {
            return NewValue.of(SiteKeys.bytes(floor));
        }
        Optional<Update> old = history.trim(key);
        long spared = Math.max(sparedFrom, old.map(UpdateTags::sparedFrom).orElse(1L));
        if (!mayTag()) {
            return NewValue.of(SiteKeys.floorValue(floor, spared));
        }
        long purged = Math.max(purgedUpTo, old.map(UpdateTags::purgedUpTo).orElse(0L));
        long from = Math.max(purged + 1, old.map(it -> it.rank().ordinal()).orElse(0L));
        if (from <= floor.ordinal()) {
            purged = Math.max(purged, highestErased(key, from, floor.ordinal()));
        }
        return NewValue.of(SiteKeys.floorValue(floor, spared, Math.min(purged, floor.ordinal())));
    }

    /// Returns the highest of some ordinals at which an erase has asked for a vacuum; 0 for none.
    private long highestErased(Key key, long first, long last) throws IOException {
        KeyRange notes = new SiteKeys(key).shelf(SiteKeys.Shelf.ERASED, first, last);
        if (view.inFlight().changesAny(notes)) {
            return last;
        }
        try (ScanCursor erases = history.keys(notes, Order.DESCENDING)) {
            for (int count = 0; erases.next(); count++) {
                if (count == ERASES_MAX || erases.current().value().size() == 0) {
                    return SiteKeys.rankOf(erases.key()).ordinal();
                }
            }
        }
        return 0;
    }

    /// Whether an update that has been merged asks for a vacuum. A purge does so even if a later
    /// trim has overtaken it, because that has left the values in the files.
    ///
    /// @param before the trim of the key before the merge
    static boolean asksForVacuum(Update update, boolean isNews, Optional<Update> before) {
        long purged = UpdateTags.purgedUpTo(update);
        return switch (update.kind()) {
            case PUT, DELETE -> false;
            case ERASE -> isNews && purged > 0 && !UpdateTags.isSettlement(update);
            case TRIM -> {
                // An earlier release sends back the trims of others without their tags.
                boolean isTold = isNews || UpdateTags.purgedTag(update).isPresent();
                yield (isNews && purged >= update.rank().ordinal())
                        || (isTold
                                && purged > before.map(UpdateTags::purgedUpTo).orElse(0L));
            }
        };
    }

    /// Whether one of the [SiteKeys] holds a value whose removal belongs to a purge.
    boolean isPurgedValue(Key own) throws IOException {
        Optional<Update> put = SiteKeys.update(own, "").filter(it -> it.kind() == Update.Kind.PUT);
        return put.isPresent()
                && history.trim(put.get().key())
                        .filter(trim ->
                                UpdateTags.purgedUpTo(trim) < put.get().rank().ordinal())
                        .isEmpty();
    }
}
