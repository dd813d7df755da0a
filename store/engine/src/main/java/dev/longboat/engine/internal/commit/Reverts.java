package dev.longboat.engine.internal.commit;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.View;
import dev.longboat.api.internal.Deleted;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.MemoryBudget;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.engine.internal.txn.KnownValues;
import dev.longboat.engine.internal.txn.Reversal;
import dev.longboat.rows.Author;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Brings keys back to what they were: those of a range, or those that an [Undoer] has found.
/// It also deletes ranges that are too large for a transaction. Each time this takes one revision.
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

    /// Does what `Store.revert(Revert, String)` says.
    public Reverted revert(Revert revert, String author) {
        parts.writer().checkMayWait();
        checkReadable(revert.unchangedSince());
        return carryOut(RevertAttempt.Plan.of(revert), author, Reversal::reverted);
    }

    /// Does what `StoreCore.deleteAll` says.
    public Deleted deleteAll(KeyRange keys, String author) {
        parts.writer().checkMayWait();
        RevertAttempt.Plan plan = new RevertAttempt.Plan(List.of(keys), _ -> true, 0, all -> all.deleteAll(keys));
        return carryOut(plan, author, Reversal::deleted);
    }

    /// Does what `StoreCore.commitLarge` says.
    public long commit(LargeCommit commit, String author) {
        parts.writer().checkMayWait();
        return carryOut(commit.plan(), author, (_, revision) -> revision);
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
        /// @param revision that of the change; 0 when nothing has changed
        T of(Reversal done, long revision);
    }

    synchronized <T> T carryOut(RevertAttempt.Plan plan, String author, Report<T> report) {
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            Cancellation.check();
            try (RevertAttempt attempt = attempt(plan, author)) {
                Reversal found = attempt.found();
                Cancellation.check();
                OptionalLong revision = found.isEmpty() ? OptionalLong.of(0) : attempt.commit();
                if (revision.isPresent()) {
                    return report.of(found, revision.getAsLong());
                }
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
            return RevertAttempt.of(parts, plan, author, ids.getAsLong(), memory);
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Does what `Store.foreseeRevert(Revert, Consumer)` says.
    public Reverted foresee(Revert revert, Consumer<Key> changed) {
        parts.reads().barrier().awaitCurrent(); // The past is compared with the present.
        parts.reads().barrier().checkServesData();
        checkReadable(revert.unchangedSince());
        try (ReadState read = parts.reads().begin(View.at(revert.revision()))) {
            Reversal reversal = new Reversal(
                    read,
                    parts.reads().values(),
                    new KnownValues(),
                    revert.revision(),
                    Author.NOBODY,
                    (storedKey, _, _, _) -> changed.accept(Key.ofStored(storedKey)));
            reversal.run(revert);
            return reversal.reverted(read.revision());
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }
}
