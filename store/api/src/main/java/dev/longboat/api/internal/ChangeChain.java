package dev.longboat.api.internal;

import dev.longboat.api.Key;
import dev.longboat.api.Note;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.UnfinishedChangeException;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/// Gives each revision of a change the note that joins it to the first. Confined to one thread at
/// a time.
public final class ChangeChain {
    private final boolean isAskedFor;
    private Note note;

    /// @param note that of the first revision
    public ChangeChain(Note note) {
        this.note = note;
        this.isAskedFor = !note.isEmpty();
    }

    /// Whether a caller has asked for the change. Otherwise a bulk call makes it by itself.
    public boolean isAskedFor() {
        return isAskedFor;
    }

    /// Returns the note of the next revision.
    public Note note() {
        return note;
    }

    /// Returns the number of the change; 0 while it has none.
    public long number() {
        return Math.max(0, note.change());
    }

    /// Is told that the next revision may not be the last.
    public void open() {
        note = note.opening();
    }

    /// Is told of a revision that has opened or continued the change. 0 stands for none.
    public void join(long revision) {
        if (revision != 0 && number() == 0) {
            note = note.continuing(revision);
        }
    }

    /// Carries out an undo batch by batch, and returns the sum.
    ///
    /// @param progress is told the sum after each batch but the last
    public Undone undo(Undo undo, BiFunction<Undo, Batch.Start, Batch<Undone>> batches, Consumer<Undone> progress) {
        undo.keys().requireNamed();
        return inBatches(
                (next, start) -> batches.apply(next.map(undo::from).orElse(undo), start),
                Undone::plus,
                Undone::keys,
                progress);
    }

    /// Like [#undo], for a revert.
    public Reverted revert(
            Revert revert, BiFunction<Revert, Batch.Start, Batch<Reverted>> batches, Consumer<Reverted> progress) {
        revert.keys().requireNamed();
        return inBatches(
                (next, start) -> batches.apply(next.map(revert::from).orElse(revert), start),
                Reverted::plus,
                Reverted::keys,
                progress);
    }

    private <T> T inBatches(
            BiFunction<Optional<Key>, Batch.Start, Batch<T>> batches,
            BinaryOperator<T> adding,
            ToLongFunction<T> keys,
            Consumer<T> progress) {
        Batch<T> batch = batches.apply(Optional.empty(), new Batch.Start(note, false));
        T sum = batch.done();
        try {
            while (batch.next().isPresent()) {
                join(batch.change());
                progress.accept(sum);
                batch = batches.apply(batch.next(), new Batch.Start(note, true));
                sum = adding.apply(sum, batch.done());
            }
        } catch (RuntimeException e) {
            throw keys.applyAsLong(sum) == 0 ? e : new UnfinishedChangeException(number(), keys.applyAsLong(sum), e);
        }
        if (note.change() != 0 && keys.applyAsLong(sum) > 0) {
            join(batch.change());
        }
        return sum;
    }
}
