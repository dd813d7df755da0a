package dev.longboat.engine.internal.revert;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.View;
import dev.longboat.api.internal.Batch;
import dev.longboat.api.internal.Deleted;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.MemoryBudget;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.engine.internal.txn.Reversal;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Brings keys back to what they were: those of a range, or those that an [Undoer] has found.
/// It also deletes ranges that are too large for a transaction. Each call takes one revision.
/// It is done for one caller at a time, so that memory holds one [dev.longboat.rows.Draft] at most.
///
/// Safe for concurrent use.
public final class Reverts {
    /// How often it is worked out again what is to be done, because some of the keys have changed.
    private static final int TRIES_MAX = 5;

    private final RevertAttempt.Parts parts;
    private final LongSupplier ids;
    private final MemoryBudget memory;

    /// @param ids draws the ids of drafts
    public Reverts(RevertAttempt.Parts parts, LongSupplier ids, MemoryBudget memory) {
        this.parts = parts;
        this.ids = ids;
        this.memory = memory;
    }

    /// Does what `PastCalls.revertBatch` says.
    public Batch<Reverted> revert(Revert revert, String author, Batch.Start start) {
        parts.writer().checkMayWait();
        checkReadable(revert.unchangedSince());
        NoteRow.Purpose purpose = NoteRow.Purpose.reverting(revert.revision());
        Check check = (_, rest) -> rest.ifPresent(next -> look(revert.from(next), _ -> {}));
        return batch(RevertAttempt.Plan.of(revert), author, start, purpose, check, Reversal::reverted);
    }

    /// Does what `StoreCore.deleteAll` says.
    public Deleted deleteAll(KeyRange keys, String author) {
        RevertAttempt.Plan plan = RevertAttempt.Plan.whole(List.of(keys), 0, all -> all.deleteAll(keys));
        return whole(plan, author, (done, _, revision) -> done.deleted(revision));
    }

    /// Does what `StoreCore.commitLarge` says.
    public long commit(LargeCommit commit, String author) {
        return whole(commit.plan(), author, (_, _, revision) -> revision);
    }

    private <T> T whole(RevertAttempt.Plan plan, String author, Report<T> report) {
        parts.writer().checkMayWait();
        return batch(plan, author, Batch.Start.PLAIN, NoteRow.Purpose.NONE, (_, _) -> {}, report)
                .done();
    }

    /// Checks that it can be told what has changed since a revision. If the revision lies in the
    /// future, or was lost, nothing seems to have changed since.
    ///
    /// @param seen the revision; 0 stands for none
    private void checkReadable(long seen) {
        if (seen != 0) {
            parts.reads().begin(View.at(seen)).close();
        }
    }

    /// Returns what takes revisions back.
    public Undoer undoer() {
        return new Undoer(parts, this, memory.draftBytes());
    }

    /// Says what has been done.
    @FunctionalInterface
    interface Report<T> {
        /// Returns the result.
        ///
        /// @param change the number of the change; 0 like `revision` when nothing has changed
        T of(Reversal done, long change, long revision);
    }

    /// Refuses a batch before it is written.
    @FunctionalInterface
    interface Check {
        /// Throws if the batch must not be written.
        ///
        /// @param rest where the keys begin that are left for later batches, unless these are
        ///     checked already
        void check(Reversal found, Optional<Key> rest);
    }

    synchronized <T> Batch<T> batch(
            RevertAttempt.Plan plan,
            String author,
            Batch.Start start,
            NoteRow.Purpose purpose,
            Check check,
            Report<T> report) {
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            Cancellation.check();
            try (RevertAttempt attempt = attempt(plan, author)) {
                Reversal found = attempt.found();
                Optional<Key> next = found.next();
                check.check(found, tries == 0 && !start.isChecked() ? next : Optional.empty());
                Cancellation.check();
                Note note = next.isPresent() ? start.note().opening() : start.note();
                long unfinished = note.change() > 0 ? 0 : attempt.unfinished(note, purpose);
                note = unfinished == 0 ? note : note.continuing(unfinished);
                if (found.isEmpty()) {
                    return new Batch<>(report.of(found, 0, 0), Math.max(0, note.change()), next);
                }
                Optional<RevertAttempt.Committed> made = attempt.commit(note, purpose.unfinished(next.isPresent()));
                if (made.isPresent()) {
                    long change = made.get().change();
                    return new Batch<>(report.of(found, change, made.get().revision()), change, next);
                }
            } catch (IOException e) {
                throw Failures.ofRead(e);
            }
        }
        throw new ResourceExhaustedException(
                ResourceExhaustedException.Reason.OVERLOADED,
                "some of the keys were changed each time before they could be brought back, " + TRIES_MAX
                        + " times: nothing was done; try again when they rest, or take a smaller range");
    }

    /// Works out what is to be done. Until the attempt is closed, no other may begin.
    public RevertAttempt attempt(RevertAttempt.Plan plan, String author) {
        try {
            return new RevertAttempt(parts, plan, author, ids.getAsLong(), memory);
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Does what `Store.foreseeRevert(Revert, Consumer)` says.
    public Reverted foresee(Revert revert, Consumer<Key> changed) {
        parts.reads().barrier().awaitCurrent(); // The past is compared with the present.
        parts.reads().barrier().checkServesData();
        checkReadable(revert.unchangedSince());
        return look(revert, changed);
    }

    private Reverted look(Revert revert, Consumer<Key> changed) {
        try (ReadState read = parts.reads().begin(View.at(revert.revision()))) {
            Reversal reversal = parts.preview(
                    read, revert.revision(), (storedKey, _, _, _) -> changed.accept(Key.ofStored(storedKey)));
            reversal.run(revert, revert.keys());
            return reversal.reverted(0, read.revision());
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }
}
