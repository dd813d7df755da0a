package dev.longboat.engine.internal.site;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.internal.core.StoreCore;
import dev.longboat.engine.internal.lsm.Provenance;
import dev.longboat.engine.internal.read.RewrittenVersion;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.UpdateTags;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Makes the rows of a salvaged site agree with its [SiteKeys] again. A restore loses both from one
/// revision on, but a salvage may lose either without the other. Immutable.
///
/// - A row takes parts of its rank from those keys. With a wrong rank, it would reach the other
///   sites as a second version. So the rank is learnt from their copy.
/// - A merge takes a note as proof that its work on the rows is done, and the other way round.
record SiteMending(SiteStore site) {
    private static final NewValue NOTHING = NewValue.of(new byte[0]);

    /// Carries out again those trims, purges and erases of which only the notes are left.
    void repeatRemovals() {
        for (KeyRange range : List.of(SiteKeys.BESIDE_ANY, SiteKeys.FLOORS_ANY)) {
            try (Snapshot now = site.store().snapshot();
                    KeyCursor notes = now.keys(range, Order.ASCENDING)) {
                while (notes.next()) {
                    Key note = notes.current().key();
                    read(history -> history.beside(note)).ifPresent(held -> repeat(note, held.update()));
                }
            }
        }
    }

    private void repeat(Key note, Update update) {
        if (update.kind() == Update.Kind.PUT) {
            return;
        }
        learnRank(update, new byte[0]);
        if (read(history -> isUndone(update, history))) {
            commit(new Operation.Purge(KeyRange.only(note)));
            site.store()
                    .commit(Transaction.of(new Operation.Merge(update, NOTHING, 0))
                            .by(SiteStore.authorOf(update, site.name())));
        }
    }

    private static boolean isUndone(Update update, SiteKeyHistory history) throws IOException {
        Key key = update.key();
        Rank rank = update.rank();
        return switch (update.kind()) {
            case PUT, DELETE -> false;
            case ERASE ->
                history.floor(key).filter(floor -> floor.beats(rank)).isEmpty()
                        && (isAboveRows(update, history)
                                || history.rowOf(key, rank).filter(Held::isPut).isPresent());
            case TRIM ->
                isAboveRows(update, history)
                        || history.findRow(key, View.NEWEST.ordinalMax(rank.ordinal()), row -> rank.beats(row.rank()))
                                .isPresent();
        };
    }

    private static boolean isAboveRows(Update update, SiteKeyHistory history) throws IOException {
        Moment last = history.lastMoment(update.key(), Long.MAX_VALUE);
        Rank rank = update.rank();
        return rank.ordinal() > last.ordinal() || (rank.ordinal() == last.ordinal() && rank.stampMs() > last.stamp());
    }

    /// Corrects what an update of another site shows to be wrong here, before it is merged.
    ///
    /// @param value the first bytes of its value
    void learnFrom(Update update, byte[] value) {
        if (!UpdateTags.isSettlement(update)) {
            learnRank(update, value);
        }
        if (!UpdateTags.isNote(update) && isChange(update)) {
            read(history -> noteCorrection(update, history)).ifPresent(this::commit);
        }
    }

    private void learnRank(Update update, byte[] value) {
        read(history -> authorCorrection(update, value, history)).ifPresent(this::commit);
        read(history -> rankCorrection(update, history)).ifPresent(this::commit);
    }

    /// Finds the row that an update from elsewhere names, if it has lost its author and so passes
    /// for a write of this site.
    private Optional<Operation> authorCorrection(Update update, byte[] value, SiteKeyHistory history)
            throws IOException {
        Rank rank = update.rank();
        if (rank.site().equals(site.name())
                && RewrittenVersion.originalOf(update).isEmpty()) {
            return Optional.empty();
        }
        for (Change row : history.writtenAt(update.key(), rank.ordinal())) {
            if (history.origins().hasLostAuthor(row.at())
                    && history.origins().learnt(row.at()).isEmpty()
                    && mayName(update, row)
                    && isAlike(update, value, row, history)) {
                String author = isChange(update) ? UpdateTags.author(update) : "(" + rank.site() + ")";
                String name = new Provenance(rank.site(), rank.epoch(), site.name(), author).name();
                return Optional.of(new Operation.Put(
                        SiteKeys.learntAuthor(row.at().author()), NewValue.of(name.getBytes(StandardCharsets.UTF_8))));
            }
        }
        return Optional.empty();
    }

    /// Whether a row has the stamp and the value of an update. If the row before it had a later
    /// stamp, it has got the next one, and the note of its own may be lost.
    private static boolean isAlike(Update update, byte[] value, Change row, SiteKeyHistory history) throws IOException {
        Key key = update.key();
        Moment at = row.at();
        long wanted = update.rank().stampMs();
        long stamp =
                history.rank(key, at, Optional.of(Provenance.of(update, ""))).stampMs();
        if (update.kind() != Update.Kind.PUT) {
            return stamp == wanted;
        }
        if (stamp != wanted
                && (stamp < wanted
                        || stamp != history.lastMoment(key, at.revision() - 1).stamp() + 1)) {
            return false;
        }
        Optional<Value> stored = history.rowOf(key, history.rank(key, at)).flatMap(Held::value);
        if (stored.isEmpty()) {
            return stamp == wanted;
        }
        try (InputStream in = stored.get().open()) {
            return Arrays.equals(in.readNBytes(value.length), value);
        }
    }

    private static boolean isChange(Update update) {
        return update.kind() == Update.Kind.PUT || update.kind() == Update.Kind.DELETE;
    }

    /// Finds the row that an update names, if it has another rank here. A row of this site may have
    /// lost its epoch, and one from elsewhere its original stamp.
    private static Optional<Operation> rankCorrection(Update update, SiteKeyHistory history) throws IOException {
        Key key = update.key();
        Rank wanted = update.rank();
        Optional<Operation> correction = Optional.empty();
        for (Change row : history.writtenAt(key, wanted.ordinal())) {
            Rank found = history.rank(key, row.at());
            if (found.equals(wanted)) {
                return Optional.empty();
            }
            if (!found.site().equals(wanted.site()) || !mayName(update, row)) {
                continue;
            }
            long revision = row.at().revision();
            boolean isOwn = history.lender(row.at()).isEmpty()
                    && history.origins().learnt(row.at()).isEmpty();
            if (isOwn && found.stampMs() == wanted.stampMs()) {
                correction = Optional.of(put(SiteKeys.learntEpoch(revision), wanted.epoch()));
            } else if (!isOwn
                    && update.kind() != Update.Kind.TRIM
                    && found.epoch() == wanted.epoch()
                    && found.stampMs() == row.at().stamp()
                    && found.stampMs() > wanted.stampMs()) {
                correction = Optional.of(put(new SiteKeys(key).stamp(wanted.ordinal(), revision), wanted.stampMs()));
            }
        }
        return correction;
    }

    private static boolean mayName(Update update, Change row) {
        return switch (update.kind()) {
            case PUT, ERASE -> row instanceof Change.Put;
            case DELETE -> !(row instanceof Change.Put);
            case TRIM -> update.rank().epoch() != RewrittenVersion.PURGE_EPOCH;
        };
    }

    /// A version beside rows that are lost becomes a row itself, and must not be there twice. A
    /// removal whose note is lost can no longer be sent, so it counts as a local one.
    private static Optional<Operation> noteCorrection(Update update, SiteKeyHistory history) throws IOException {
        Key key = update.key();
        Rank rank = update.rank();
        SiteKeys keys = new SiteKeys(key);
        if (isAboveRows(update, history)) {
            return history.newest(keys.beside(update.kind(), rank))
                    .map(copy -> new Operation.Purge(KeyRange.only(copy.key())));
        }
        boolean isRemovedWithoutNote = history.lastMoment(key, Long.MAX_VALUE).removalRevision() != 0
                && history.floor(key).filter(floor -> floor.beats(rank)).isEmpty()
                && history.newest(keys.beside(Update.Kind.ERASE, rank)).isEmpty()
                && history.hasRow(key, rank)
                && history.rowOf(key, rank).isEmpty();
        return isRemovedWithoutNote ? Optional.of(new Operation.Put(keys.dropped(), NOTHING)) : Optional.empty();
    }

    private static Operation put(Key key, long number) {
        return new Operation.Put(key, NewValue.of(SiteKeys.u64(number)));
    }

    private <T> T read(StoreCore.SiteReading<T> reading) {
        return site.store().core().readSite(reading);
    }

    private void commit(Operation operation) {
        site.store().commit(Transaction.of(operation));
    }
}
