package dev.longboat.engine.internal.txn;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.read.LastWrites;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.Moment;
import dev.longboat.rows.UpdateTags;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// What one transaction does to the registers of [LastWrites] (E26). A write leaves the top of its
/// key in one of two ways. A change that is made here has seen it, and settles it. An update from
/// elsewhere may not have, so the write is kept unless a settlement has come first.
///
/// Registers are written at the end, because a transaction may change a key only once. Confined to
/// the store-journal thread.
final class LastWriteEvaluation {
    /// A longer value would hold up other writers, and is copied by an upload before the merge.
    private static final int COPIED_BYTES_MAX = 128 << 10;

    private final Evaluation evaluation;
    private final ProposalView view;
    private final SiteKeyHistory history;
    private final LastWrites stored;
    private final Map<Key, Register> registers = new LinkedHashMap<>();

    /// The last write of one site to one key.
    private final class Register {
        private final SiteKeys keys;
        private final String site;
        private final long settledBefore;
        private final Optional<Update> keptBefore;
        private long settled;
        private Optional<Update> kept;
        private NewValue value = SiteEvaluation.NOTHING;

        /// Whether the sender of the updates knows all that has changed.
        private boolean isRelayed = true;

        Register(Key key, String site) throws IOException {
            this.keys = new SiteKeys(key);
            this.site = site;
            this.settledBefore = stored.settled(key, site);
            this.keptBefore = stored.stored(key, site);
            this.settled = settledBefore;
            this.kept = keptBefore;
        }

        void settle(long stamp, boolean isTold) {
            isRelayed &= isTold || stamp <= settled;
            settled = Math.max(settled, stamp);
            kept = kept.filter(put -> put.rank().stampMs() > settled);
        }

        /// Two writes of a site have the same stamp only after a restore, or as reprises.
        boolean lacks(Rank write) {
            Comparator<Rank> order = Comparator.comparingLong(Rank::stampMs).thenComparing(Comparator.reverseOrder());
            return write.stampMs() > settled && kept.stream().allMatch(put -> order.compare(write, put.rank()) > 0);
        }

        void keep(Update put, NewValue itsValue, boolean isTold) {
            kept = Optional.of(put);
            value = itsValue;
            isRelayed &= isTold;
        }

        void write() throws IOException {
            if (settled != settledBefore) {
                put(SiteKeys.Register.SETTLED, NewValue.of(LastWrites.settledValue(settled, isRelayed)));
            }
            if (kept.isEmpty() && keptBefore.isPresent()) {
                evaluation.purge(keys.register(SiteKeys.Register.KEPT, site));
                evaluation.purge(keys.register(SiteKeys.Register.KEPT_VALUE, site));
            } else if (!kept.equals(keptBefore)) {
                put(SiteKeys.Register.KEPT, NewValue.of(LastWrites.keptValue(kept.orElseThrow(), isRelayed)));
                put(SiteKeys.Register.KEPT_VALUE, value);
                if (keptBefore.isPresent() && !evaluation.changed().containsKey(keys.untidy())) {
                    var _ = evaluation.put(new Operation.Put(keys.untidy(), SiteEvaluation.NOTHING));
                }
            }
        }

        private void put(SiteKeys.Register register, NewValue content) throws IOException {
            var _ = evaluation.put(new Operation.Put(keys.register(register, site), content));
        }
    }

    LastWriteEvaluation(Evaluation evaluation, ProposalView view, SiteKeyHistory history) {
        this.evaluation = evaluation;
        this.view = view;
        this.history = history;
        this.stored = new LastWrites(history);
    }

    private Register register(Key key, String site) throws IOException {
        Key name = new SiteKeys(key).register(SiteKeys.Register.SETTLED, site);
        Register register = registers.get(name);
        if (register == null) {
            register = new Register(key, site);
            registers.put(name, register);
        }
        return register;
    }

    private Optional<Rank> top(Key key, KeyState state) throws IOException {
        Optional<Moment> at = view.shownAt(key, state);
        if (at.isEmpty()) {
            return Optional.empty();
        }
        if (at.get().revision() <= view.inFlight().baseRevision()) {
            view.values().checkAuthor(at.get());
        }
        return Optional.of(history.rank(key, at.get(), view.provenance(at.get())));
    }

    /// Settles a write, and all earlier ones of its site.
    ///
    /// @param isTold whether an update says so
    void settle(Key key, Rank write, boolean isTold) throws IOException {
        register(key, write.site()).settle(write.stampMs(), isTold);
    }

    /// Settles the newest put or delete of a key, if it passes a test.
    void settleTop(Key key, KeyState state, Predicate<Rank> test) throws IOException {
        Optional<Rank> top = top(key, state).filter(test);
        if (top.isPresent()) {
            settle(key, top.get(), false);
        }
    }

    /// Settles the kept writes that pass a test.
    void settleKept(Key key, Predicate<Rank> test) throws IOException {
        for (Held put : stored.stored(key)) {
            if (test.test(put.rank())) {
                settle(key, put.rank(), false);
            }
        }
    }

    /// Drops the copies of the kept writes that pass a test. Other sites are told nothing.
    void dropKept(Key key, Predicate<Rank> test) throws IOException {
        for (Held put : stored.stored(key)) {
            if (test.test(put.rank())) {
                register(key, put.rank().site()).kept = Optional.empty();
            }
        }
    }

    /// Keeps the newest row of a key if an update takes its place, unless that row is settled.
    void displace(KeyState before, Update by) throws IOException {
        Optional<Rank> top = top(by.key(), before);
        boolean isTrim = by.kind() == Update.Kind.TRIM;
        if (top.isEmpty() || (isTrim ? !by.rank().beats(top.get()) : LastWrites.succeeds(by.rank(), top.get()))) {
            return;
        }
        Rank rank = top.get();
        Register register = register(by.key(), rank.site());
        if (before.live().isEmpty() || !UpdateTags.isTracked(rank) || countsAsSeen(rank, by)) {
            register.settle(rank.stampMs(), false);
        } else if (register.lacks(rank)) {
            KeyValue live = before.live().get();
            boolean isOwn =
                    view.shownAt(by.key(), before).flatMap(view::provenance).isEmpty();
            String author = isOwn
                    ? history.ownAuthor(live.version().author())
                    : live.version().author();
            register.keep(new Update(by.key(), Update.Kind.PUT, rank, author), copy(live), false);
        }
    }

    /// An earlier release does not say what it has seen. If all that it replaces were kept, every
    /// ordinary put would be a conflict, and purged values would stay.
    private static boolean countsAsSeen(Rank write, Update by) {
        if (by.kind() == Update.Kind.TRIM) {
            return UpdateTags.removesUnseen(by, write);
        }
        return !UpdateTags.isTracked(by.rank())
                && (by.kind() == Update.Kind.DELETE || by.rank().ordinal() > write.ordinal());
    }

    private NewValue copy(KeyValue version) {
        long size = version.value().size();
        if (size > Math.min(COPIED_BYTES_MAX, evaluation.effects().bytesMax() / 4)) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.VALUE_TOO_LARGE,
                    "the update replaces a long value of " + version.key()
                            + " that must be kept; merge it by Store.commit",
                    Optional.of(version.key()));
        }
        view.budget().read(size);
        return NewValue.of(version.value().bytes());
    }

    /// Takes a put or a delete that has not become the newest row.
    void offer(Operation.Merge merge, KeyState state) throws IOException {
        Rank rank = merge.update().rank();
        if (!UpdateTags.isTracked(rank)
                || top(merge.key(), state)
                        .filter(top -> LastWrites.succeeds(top, rank))
                        .isPresent()) {
            return;
        }
        if (merge.update().kind() == Update.Kind.DELETE) {
            settle(merge.key(), rank, true);
        } else if (!wasReplacedUntracked(merge.key(), rank)) {
            keep(merge);
        }
    }

    /// Whether a put has been a row here since before this site made settlements.
    private boolean wasReplacedUntracked(Key key, Rank rank) throws IOException {
        if (!register(key, rank.site()).lacks(rank) || !history.hasWrittenFrom(key, rank, 0)) {
            return false;
        }
        Optional<Held> row = history.rowOf(key, rank);
        return row.isPresent() && !history.tracksAt(row.get().revision());
    }

    /// Keeps a put from another site, unless it is settled, removed or not the last of its site.
    void keep(Operation.Merge merge) throws IOException {
        Key key = merge.key();
        Rank rank = merge.update().rank();
        Register register = register(key, rank.site());
        if (register.lacks(rank)
                && history.trim(key)
                        .filter(trim -> UpdateTags.removesUnseen(trim, rank))
                        .isEmpty()
                && history.newest(new SiteKeys(key).beside(Update.Kind.ERASE, rank))
                        .isEmpty()) {
            register.keep(merge.update(), merge.value(), true);
        }
    }

    /// Whether the transaction changes the register of an update's site.
    boolean changes(Update update) {
        Register register = registers.isEmpty()
                ? null
                : registers.get(new SiteKeys(update.key())
                        .register(SiteKeys.Register.SETTLED, update.rank().site()));
        return register != null
                && (register.settled != register.settledBefore || !register.kept.equals(register.keptBefore));
    }

    /// Writes the registers that have changed.
    void finish() throws IOException {
        for (Register register : registers.values()) {
            register.write();
        }
    }
}
