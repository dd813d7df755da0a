package dev.longboat.engine.internal.txn;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.View;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.read.RewrittenVersion;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.read.TrimReach;
import dev.longboat.engine.internal.read.UnsharedKeys;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.Moment;
import dev.longboat.rows.UpdateTags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What one transaction does because its store is a site: it merges updates, and writes down each
/// removal in ranks, which other sites understand (E24). Its [LastWriteEvaluation] sees to it
/// that no unseen write is lost by that. Confined to the store-journal thread.
final class SiteEvaluation {
    static final NewValue NOTHING = NewValue.of(new byte[0]);

    private final Evaluation evaluation;
    private final ProposalView view;
    private final SiteKeyHistory history;
    private final LastWriteEvaluation lastWrites;
    private final SitePurges purges;

    /// Whether the purges and erases that follow ask other sites for a vacuum.
    private boolean marksPurges;

    /// Null until it is needed. A transaction that merges updates treats all keys as shared.
    private @Nullable UnsharedKeys unshared;

    SiteEvaluation(Evaluation evaluation, ProposalView view, boolean marksPurges) {
        this.marksPurges = marksPurges;
        this.evaluation = evaluation;
        this.view = view;
        this.history = view.history();
        this.lastWrites = new LastWriteEvaluation(evaluation, view, history);
        this.purges = new SitePurges(view, history);
    }

    /// Does some work on the last writes, if this epoch keeps them.
    private void track(UnreadableException.Action work) throws IOException {
        try {
            UnreadableException.runUnlessDamaged(() -> {
                if (history.tracksAt(Long.MAX_VALUE)) {
                    work.run();
                }
            });
        } catch (UnreadableException e) { // A damaged version must not keep its key from being written.
            if (!e.isRot()) {
                throw e;
            }
        }
    }

    /// To be called after the last operation.
    void finish() throws IOException {
        lastWrites.finish();
    }

    private UnsharedKeys unshared() throws IOException {
        if (unshared == null) {
            unshared = UnsharedKeys.of(history.newest(SiteKeys.UNSHARED));
        }
        return unshared;
    }

    /// Notes that a put or a delete of this site replaces a row from elsewhere.
    void replaced(Key key, KeyState before, Update.Kind by) throws IOException {
        track(() -> {
            if (by == Update.Kind.PUT || !unshared().isWithdrawn(key)) {
                lastWrites.settleTop(key, before, _ -> true);
            }
        });
    }

    /// Merges an update, and returns whether that has changed anything. It changes nothing if the
    /// site has it or has removed it, or if the transaction must wait for writes in flight.
    boolean merge(Operation.Merge merge) throws IOException {
        Update update = merge.update();
        Key key = update.key();
        unshared = UnsharedKeys.NONE;
        if (UpdateTags.isSettlement(update)) {
            track(() -> lastWrites.settle(key, update.rank(), true));
        } else if (UpdateTags.isKept(update)) {
            track(() -> lastWrites.keep(merge));
        } else {
            KeyState before = evaluation.claim(key);
            Optional<Update> trim = update.kind() == Update.Kind.TRIM ? history.trim(key) : Optional.empty();
            marksPurges = UpdateTags.purgedUpTo(update) > 0;
            boolean hasMerged = mergeVersion(merge, before);
            if (!evaluation.isDeferred()) {
                track(() -> trackMerged(merge, before, trim.map(Update::rank)));
            }
            boolean isNews = hasMerged || lastWrites.changes(update);
            if (SitePurges.asksForVacuum(update, isNews, trim)) {
                evaluation.notePurge();
            }
            return isNews;
        }
        return lastWrites.changes(update);
    }

    /// @param floor that of the key before a trim
    private void trackMerged(Operation.Merge merge, KeyState before, Optional<Rank> floor) throws IOException {
        Update update = merge.update();
        Key key = update.key();
        KeyState after = evaluation.changed().get(key);
        switch (update.kind()) {
            case PUT, DELETE -> {
                if (after == null || after.last().isOfRemoval()) {
                    lastWrites.offer(merge, before);
                } else if (!continuesItsSite(update.rank(), before.last())) {
                    lastWrites.displace(before, update);
                }
            }
            case ERASE -> lastWrites.settle(key, update.rank(), true);
            case TRIM -> {
                lastWrites.displace(before, update);
                // An earlier release sends back the trims of others without their tags.
                int order = floor.map(update.rank()::compareTo).orElse(1);
                if (order > 0 || (order < 0 && update.rank().epoch() == RewrittenVersion.PURGE_EPOCH)) {
                    lastWrites.settleKept(key, write -> UpdateTags.removesUnseen(update, write));
                }
            }
        }
    }

    /// Whether a change plainly follows one of the same site, as most do.
    private boolean continuesItsSite(Rank rank, Moment last) {
        return !last.isOfRemoval()
                && rank.stampMs() >= last.stamp()
                && view.provenance(last)
                        .filter(from -> from.site().equals(rank.site()))
                        .isPresent();
    }

    private boolean mergeVersion(Operation.Merge merge, KeyState before) throws IOException {
        Update update = merge.update();
        Key key = update.key();
        Moment last = before.last();
        if (last.ordinal() < merge.afterOrdinal() || !history.isSite()) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "an update of " + key + " needs a site that has its version " + merge.afterOrdinal());
        }
        boolean isChange = update.kind() == Update.Kind.PUT || update.kind() == Update.Kind.DELETE;
        if (isChange && history.forgets() && RewrittenVersion.originalOf(update).isPresent()) {
            if (evaluation.mustWait(KeyRange.only(key))) {
                return false;
            }
            if (wouldPushOutBetter(update)) {
                return !isObsolete(update) && keepAside(merge, last);
            }
        }
        if (isChange && isAbove(update.rank(), last)) {
            append(merge, before);
            return true;
        }
        boolean canGoAhead = isChange && isOutOfFlight(update, last);
        if ((!canGoAhead && evaluation.mustWait(KeyRange.only(key))) || isObsolete(update)) {
            return false;
        }
        return switch (update.kind()) {
            case PUT, DELETE -> mergeLate(merge, before);
            case ERASE -> mergeErase(key, update.rank(), last);
            case TRIM -> mergeTrim(update, last);
        };
    }

    /// Whether a reprise would lie on top of a row that beats its original. A site that forgets
    /// could lose that row before it has been sent or written once more.
    private boolean wouldPushOutBetter(Update reprise) throws IOException {
        Rank original = RewrittenVersion.originalOf(reprise).orElseThrow();
        Optional<Held> top = history.topRow(reprise.key(), View.NEWEST);
        return top.isPresent()
                && reprise.rank().beats(top.get().rank())
                && RewrittenVersion.standsFor(top.get(), history)
                        .filter(rank -> rank.beats(original))
                        .isPresent();
    }

    /// Keeps a reprise beside its key, until `RemovalCleanup` writes a better one.
    private boolean keepAside(Operation.Merge merge, Moment last) throws IOException {
        noteRival(merge.update());
        catchUpWith(merge.key(), merge.update().rank(), last);
        keepBeside(merge);
        keep(new SiteKeys(merge.key()).untidy(), NOTHING);
        return true;
    }

    /// Whether a rank is plainly above all that the site knows of a key. The last row is enough to
    /// tell, because no update that the site holds is above its ordinal and stamp.
    private static boolean isAbove(Rank rank, Moment last) {
        return rank.ordinal() > last.ordinal() || (rank.ordinal() == last.ordinal() && rank.stampMs() > last.stamp());
    }

    /// Whether nothing in flight can change the rows that have the ordinal of an update.
    private boolean isOutOfFlight(Update update, Moment last) throws IOException {
        return last.removalRevision() <= view.inFlight().baseRevision()
                && view.applied()
                        .newestChange(update.key().stored())
                        .filter(applied ->
                                applied.at().ordinal() > update.rank().ordinal())
                        .isPresent();
    }

    /// Whether an update has been removed, or is beside the key already.
    private boolean isObsolete(Update update) throws IOException {
        SiteKeys keys = new SiteKeys(update.key());
        Rank rank = update.rank();
        int order = history.floor(update.key()).map(rank::compareTo).orElse(1);
        return switch (update.kind()) {
            case PUT -> order < 0 || exists(keys.beside(Update.Kind.ERASE, rank)) || isBeside(update);
            case DELETE, ERASE -> order < 0 || isBeside(update);
            case TRIM -> order <= 0;
        };
    }

    private boolean isBeside(Update update) throws IOException {
        return exists(new SiteKeys(update.key()).beside(update.kind(), update.rank()));
    }

    private boolean exists(Key own) throws IOException {
        return view.state(own).live().isPresent();
    }

    /// Makes an update the newest row of its key. Stamps must grow along the rows, so the row may
    /// get a later one than its rank has.
    private void append(Operation.Merge merge, KeyState before) throws IOException {
        Rank rank = merge.update().rank();
        SiteKeys keys = new SiteKeys(merge.key());
        Moment last = before.last();
        Moment at = evaluation.moment(last, rank.ordinal(), rank.stampMs(), last.removalRevision());
        if (merge.update().kind() == Update.Kind.PUT) {
            long lease = new MergedLeases(evaluation, view, history).take(merge.update(), at);
            evaluation.leases().attach(lease, merge.key());
            var _ = evaluation.put(merge.key(), before, at, merge.value(), lease);
            if (rank.ordinal() == last.ordinal()) {
                note(keys.contested(rank.ordinal()));
            }
        } else {
            evaluation.delete(merge.key(), before, at);
        }
        if (RewrittenVersion.originalOf(merge.update()).isPresent()) {
            before.live().ifPresent(covered -> evaluation.leases().spare(covered.version()));
            keep(keys.untidy(), NOTHING);
        }
        if (at.stamp() != rank.stampMs()) {
            keep(keys.stamp(at.ordinal(), at.revision()), NewValue.of(SiteKeys.u64(rank.stampMs())));
        }
    }

    /// Merges a put or a delete that is not plainly the newest.
    private boolean mergeLate(Operation.Merge merge, KeyState before) throws IOException {
        Key key = merge.key();
        Rank rank = merge.update().rank();
        if (history.hasRow(key, rank)) {
            return false;
        }
        List<Held> better = Stream.of(
                        history.topRow(key, View.NEWEST), history.findBeside(key, Long.MAX_VALUE, _ -> true))
                .flatMap(Optional::stream)
                .filter(held -> held.rank().beats(rank))
                .toList();
        boolean isBeaten = !better.isEmpty();
        boolean mayWin = better.stream().allMatch(RewrittenVersion::is);
        if (!isBeaten && rank.ordinal() == before.last().ordinal()) {
            append(merge, before);
            return true;
        }
        if (!mayWin && history.hasForgottenUpTo(key, rank.ordinal())) {
            return false; // It is older than all that this site keeps of the key.
        }
        noteRival(merge.update());
        keepBeside(merge);
        if (mayWin) {
            keep(new SiteKeys(key).untidy(), NOTHING);
        }
        return true;
    }

    /// A delete gets no value, whatever has come with it, because that would be read as its author.
    private void keepBeside(Operation.Merge merge) throws IOException {
        Update update = merge.update();
        keep(
                new SiteKeys(merge.key()).beside(update.kind(), update.rank()),
                update.kind() == Update.Kind.PUT ? merge.value() : NOTHING);
    }

    /// Notes that a put may have a rival. `Conflicts` finds out whether that is still there.
    private void noteRival(Update update) throws IOException {
        SiteKeys keys = new SiteKeys(update.key());
        long ordinal = update.rank().ordinal();
        KeyRange rivals = keys.shelf(SiteKeys.Shelf.VERSIONS, ordinal, ordinal);
        if (update.kind() == Update.Kind.PUT && (history.hasWrittenPut(update.key(), ordinal) || hasRows(rivals))) {
            note(keys.contested(ordinal));
        }
    }

    private boolean mergeErase(Key key, Rank rank, Moment last) throws IOException {
        Optional<Held> row = history.rowOf(key, rank).filter(Held::isPut);
        if (row.isPresent()) {
            var _ = evaluation.erase(new Operation.Erase(key, row.get().revision()));
        } else {
            catchUpWith(key, rank, last);
            eraseBeside(key, rank);
        }
        return true;
    }

    private boolean mergeTrim(Update trim, Moment last) throws IOException {
        Key key = trim.key();
        Rank floor = trim.rank();
        Optional<Held> below = rowBelow(key, floor);
        if (below.isPresent()) {
            boolean isTrim = floor.epoch() != RewrittenVersion.PURGE_EPOCH;
            evaluation.removeUpTo(key, below.get().revision(), evaluation.momentOfRemoval(floor, last), isTrim);
        } else {
            catchUpWith(key, floor, last);
        }
        raiseFloor(key, floor, UpdateTags.sparedFrom(trim), UpdateTags.purgedUpTo(trim));
        return true;
    }

    /// Lets a key reach the ordinal and stamp of a version that was removed before it came here, so
    /// that they are never used again.
    private void catchUpWith(Key key, Rank rank, Moment last) throws IOException {
        if (isAbove(rank, last)) {
            evaluation.removeUpTo(key, 1, evaluation.momentOfRemoval(rank, last), false);
            keepDelete(key, history.topRow(key, View.NEWEST));
        }
    }

    private boolean concerns(Key key) throws IOException {
        return key.isIn(Keyspace.DATA) && history.isSite();
    }

    /// Returns the oldest revision that a purge keeps of a key that does not exist; empty when it
    /// has no version, neither among its rows nor beside them.
    ///
    /// @param revision that of the purge
    OptionalLong keptOfEnded(Key key, long revision) throws IOException {
        if (concerns(key)
                && unshared().contains(key)
                && history.topRow(key, View.NEWEST)
                        .filter(unshared()::isLocalDelete)
                        .isPresent()) {
            return OptionalLong.of(revision);
        }
        TrimReach reach = new TrimReach(history);
        if (reach.putBeside(key).isEmpty()) {
            OptionalLong kept = view.applied().trimmable(key.stored(), revision - 1);
            return kept.isPresent() ? kept : reach.onlyKeptWrites(key);
        }
        boolean isBetterBeside = history.winnerBeside(key, Long.MAX_VALUE).isPresent();
        return OptionalLong.of(isBetterBeside ? revision : newestRow(key).revision());
    }

    /// Removes what a key had before a revision. A site also raises the floor of the key.
    ///
    /// @param at the moment of the removal
    void trim(Key key, long keptRevision, Moment at, boolean isTrim) throws IOException {
        long purged = marksPurges && !isTrim ? Rank.NUMBER_MAX : 0;
        if (!concerns(key)) {
            evaluation.removeUpTo(key, keptRevision - 1, at, isTrim);
        } else if (unshared().contains(key)) {
            trimLocally(key, keptRevision, at, isTrim);
        } else if (keptRevision == at.revision() && new RefusedWrites(evaluation, view).existOf(key)) {
            new RefusedWrites(evaluation, view).undo(key);
        } else if (keptRevision == TrimReach.ONLY_KEPT_WRITES) {
            track(() -> lastWrites.settleKept(key, _ -> true));
        } else if (keptRevision == at.revision() || keepsOnlyARepriseOfADelete(key, keptRevision)) {
            evaluation.removeUpTo(key, at.revision() - 1, at, isTrim);
            raiseFloor(key, floorOfPurge(at), 1, purged);
            settle(key, _ -> true);
        } else {
            // If the newest row is a reprise, its original stays. It could not compete otherwise.
            Rank kept = rankAt(key, keptRevision);
            Optional<Rank> original =
                    RewrittenVersion.standsFor(newestRow(key), history).filter(kept::beats);
            long last = original.isEmpty()
                    ? keptRevision - 1
                    : rowBelow(key, original.get()).map(Held::revision).orElse(1L);
            evaluation.removeUpTo(key, last, at, isTrim);
            raiseFloor(key, original.orElse(kept), 1, purged);
            settle(key, original.orElse(kept)::beats);
        }
    }

    /// Settles what a removal of this site takes. Its other versions are settled already, or their
    /// sites have written later ones.
    private void settle(Key key, Predicate<Rank> isTaken) throws IOException {
        track(() -> {
            lastWrites.settleTop(key, view.state(key), isTaken);
            lastWrites.settleKept(key, isTaken);
        });
    }

    /// Removes versions of a key that is not shared. It gets no floor, so other sites keep them,
    /// and can send them again.
    private void trimLocally(Key key, long keptRevision, Moment at, boolean isTrim) throws IOException {
        boolean takesAll = keptRevision == at.revision() || keptRevision == TrimReach.ONLY_KEPT_WRITES;
        Predicate<Rank> isTaken = takesAll ? _ -> true : rankAt(key, keptRevision)::beats;
        SiteKeys keys = new SiteKeys(key);
        evaluation.removeUpTo(key, Math.max(1, keptRevision - 1), at, isTrim);
        var _ = history.findBeside(key, Long.MAX_VALUE, held -> {
            if (held.isPut() && isTaken.test(held.rank())) {
                evaluation.purge(keys.beside(Update.Kind.PUT, held.rank()));
            }
            return false;
        });
        keepDelete(key, history.topRow(key, View.NEWEST));
        track(() -> lastWrites.dropKept(key, isTaken));
        note(keys.dropped());
    }

    /// Such a row cannot be the floor, and values may lie between it and its original.
    private boolean keepsOnlyARepriseOfADelete(Key key, long keptRevision) throws IOException {
        Held newest = newestRow(key);
        return newest.revision() <= keptRevision && !newest.isPut() && RewrittenVersion.is(newest);
    }

    private Held newestRow(Key key) throws IOException {
        return history.topRow(key, View.NEWEST).orElseThrow();
    }

    private Rank rankAt(Key key, long revision) throws IOException {
        return history.topRow(key, View.at(revision)).orElseThrow().rank();
    }

    private Optional<Held> rowBelow(Key key, Rank floor) throws IOException {
        return history.findRow(key, View.NEWEST.ordinalMax(floor.ordinal()), row -> floor.beats(row.rank()));
    }

    private Rank floorOfPurge(Moment at) throws IOException {
        return new Rank(at.ordinal(), at.stamp(), history.ownRank(at).site(), RewrittenVersion.PURGE_EPOCH);
    }

    private void raiseFloor(Key key, Rank floor, long sparedFrom, long purgedUpTo) throws IOException {
        SiteKeys keys = new SiteKeys(key);
        keep(keys.floor(), purges.floorValue(key, floor, sparedFrom, purgedUpTo));
        Optional<Held> top = history.topRow(key, View.NEWEST);
        keepDelete(key, top.filter(row -> row.rank().beats(floor)));
        if (top.filter(row -> !row.isPut() && row.rank().equals(floor)).isPresent()) {
            // The next put sees only the removal, and so cannot settle the delete beneath it.
            track(() -> lastWrites.settle(key, floor, false));
        }
        tidyIfAny(keys, keys.beside());
        tidyIfAny(keys, keys.contested(0, floor.ordinal()));
    }

    /// Notes that the transaction has erased a row of a key.
    ///
    /// @param hides whether this site has forgotten what came before. Other sites must then not let
    ///     that become the newest again, so a delete takes the place of the version
    void erased(Key key, long revision, boolean hides) throws IOException {
        if (!concerns(key)) {
            return;
        }
        Rank rank = rankAt(key, revision);
        eraseBeside(key, rank);
        keepDelete(key, history.findRow(key, View.NEWEST, row -> row.revision() != revision));
        if (hides && !unshared().contains(key)) {
            note(new SiteKeys(key).beside(Update.Kind.DELETE, SiteKeyHistory.inPlaceOf(rank)));
        }
    }

    /// Erases the version that a revision has put beside a key.
    ///
    /// @return whether there was one
    boolean eraseBeside(Key key, long revision) throws IOException {
        if (!concerns(key)) {
            return false;
        }
        Optional<Held> found = history.findBeside(key, Long.MAX_VALUE, it -> it.isPut() && it.revision() == revision);
        if (found.isEmpty() || !isBeside(found.get().update())) {
            return false;
        }
        eraseBeside(key, found.get().rank());
        return true;
    }

    private void eraseBeside(Key key, Rank rank) throws IOException {
        SiteKeys keys = new SiteKeys(key);
        Key version = keys.beside(Update.Kind.PUT, rank);
        if (exists(version)) {
            evaluation.purge(version);
        }
        if (unshared().contains(key)) {
            note(keys.dropped());
            track(() -> lastWrites.dropKept(key, rank::equals));
        } else {
            if (!exists(keys.beside(Update.Kind.ERASE, rank))) {
                keep(keys.beside(Update.Kind.ERASE, rank), purges.eraseValue(marksPurges));
            }
            track(() -> lastWrites.settle(key, rank, true));
        }
        tidyIfAny(keys, keys.shelf(SiteKeys.Shelf.VERSIONS));
        tidyIfAny(keys, keys.shelf(SiteKeys.Shelf.STAMPS)); // Every reprise among the rows is there.
    }

    /// Copies a delete beside its key when a removal comes to lie on top of it. The horizon may
    /// take the row, and a site that has been away must still learn that the key has ended.
    /// The copy has the author as its value, because the author says what is a reprise.
    private void keepDelete(Key key, Optional<Held> top) throws IOException {
        if (top.isEmpty() || top.get().isPut() || unshared().isLocalDelete(top.get())) {
            return;
        }
        track(() -> lastWrites.settle(key, top.get().rank(), false));
        if (!isBeside(top.get().update())) {
            keep(
                    new SiteKeys(key).beside(Update.Kind.DELETE, top.get().rank()),
                    NewValue.of(top.get().update().author().getBytes(StandardCharsets.UTF_8)));
        }
    }

    private void tidyIfAny(SiteKeys keys, KeyRange range) throws IOException {
        if (hasRows(range)) {
            keep(keys.untidy(), NOTHING);
        }
    }

    private boolean hasRows(KeyRange range) throws IOException {
        return history.hasRows(range) || view.inFlight().changesAny(range);
    }

    /// Puts one of the [SiteKeys] with an empty value, unless it exists.
    private void note(Key own) throws IOException {
        if (!exists(own)) {
            keep(own, NOTHING);
        }
    }

    /// Puts one of the [SiteKeys], unless this transaction has changed it already.
    private void keep(Key own, NewValue value) throws IOException {
        if (!evaluation.changed().containsKey(own)) {
            var _ = evaluation.put(new Operation.Put(own, value));
        }
    }
}
