package dev.longboat.engine;

import dev.longboat.api.Commit;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.commit.Intake;
import dev.longboat.engine.internal.read.LastWrites;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.UpdateTags;
import java.util.Optional;

/// Copies a long value that an update is about to replace, and that must be kept (E26). The
/// store-journal thread refuses such a merge, because the copy would hold up all writers.
/// Immutable; holds no state.
final class LongLosers {
    private LongLosers() {}

    /// Commits a transaction, after it has copied the long values that its merges replace.
    static Commit commit(Store store, Intake intake, Transaction transaction) {
        while (true) {
            try {
                return intake.commit(transaction);
            } catch (InvalidRequestException e) {
                boolean isOfMerge = e.reason() == InvalidRequestException.Reason.VALUE_TOO_LARGE
                        && transaction.then().stream().anyMatch(Operation.Merge.class::isInstance);
                if (!isOfMerge
                        || e.key().isEmpty()
                        || !keepNewest(store, e.key().get())) {
                    throw e;
                }
            }
        }
    }

    /// @return whether another try may succeed
    private static boolean keepNewest(Store store, Key key) {
        Optional<Held> newest = store.core()
                .readSite(history -> history.topRow(key, View.NEWEST))
                .filter(Held::isPut);
        if (newest.isEmpty()) {
            return true;
        }
        Held put = newest.get();
        try (Upload upload = store.upload()) {
            if (merge(
                    store,
                    UpdateTags.kept(put.update()),
                    upload.copy(put.value().orElseThrow()))) {
                return true;
            }
        } catch (RevisionException _) {
            return true; // It has been removed meanwhile.
        } catch (CorruptionException _) {
            // There is nothing left to keep.
        }
        Update settlement =
                UpdateTags.settlement(key, put.rank().site(), put.rank().stampMs());
        return store.core()
                        .readSite(history ->
                                new LastWrites(history).stored(key, put.rank().site()))
                        .filter(kept -> LastWrites.succeeds(kept.rank(), put.rank()))
                        .isEmpty()
                && merge(store, settlement, NewValue.of(new byte[0]));
    }

    private static boolean merge(Store store, Update note, NewValue value) {
        return store.commit(Transaction.of(new Operation.Merge(note, value, 0))).changed();
    }
}
