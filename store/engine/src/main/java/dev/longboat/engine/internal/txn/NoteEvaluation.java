package dev.longboat.engine.internal.txn;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Note;
import dev.longboat.api.StoreException;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.read.Notes;
import dev.longboat.rows.Effect;
import dev.longboat.rows.Moment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Works out the [NoteRow]s of one revision. Confined to the store-journal thread.
public final class NoteEvaluation {
    private final Notes applied;
    private final Map<Long, NoteRow> flying;
    private final Moment at;
    private final List<NoteRow> rows = new ArrayList<>();

    /// @param flying the rows that are not applied yet, by their revisions
    /// @param at the revision, with its time and its author
    public NoteEvaluation(Notes applied, Map<Long, NoteRow> flying, Moment at) {
        this.applied = applied;
        this.flying = flying;
        this.at = at;
    }

    /// Refuses a message that a cluster cannot keep. It only does without the rest of a note.
    public static void checkMayDrop(Note note) {
        refusalOfDrop(note).ifPresent(refusal -> {
            throw refusal;
        });
    }

    /// Returns what [#checkMayDrop] throws.
    public static Optional<StoreException> refusalOfDrop(Note note) {
        return Optional.of(note)
                .filter(Note::hasText)
                .map(_ -> new InvalidRequestException(
                        InvalidRequestException.Reason.CONFLICT,
                        "the cluster keeps messages once every node has announced release 2.0.0; until then,"
                                + " write without one"));
    }

    /// Gives the revision a note.
    ///
    /// @param keys those that the revision changes
    /// @return the number of its change
    public long add(Note note, NoteRow.Purpose purpose, NoteRow.Keys keys) throws IOException {
        Optional<NoteRow> first = note.change() > 0 ? first(note.change()) : Optional.empty();
        NoteRow.Text text = new NoteRow.Text(note.message(), note.onBehalfOf());
        if (first.isEmpty()) {
            long change = note.change() == 0 ? 0 : at.revision();
            rows.add(new NoteRow(at.revision(), change, at.author(), text, purpose, keys));
            return at.revision();
        }
        NoteRow head = first.get();
        if (head.change() == 0 || head.author() != at.author()) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "this author has opened no change " + note.change() + ", and so cannot continue it");
        }
        if (note.hasText()
                && !head.text().equals(NoteRow.Text.NONE)
                && !head.text().equals(text)) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "change " + note.change() + " has another message or person, so this write cannot continue it");
        }
        NoteRow.Keys all = head.keys().with(keys);
        if (head.keys().isWhole() && all.isWhole()) {
            all = new NoteRow.Keys(all.prefix(), false); // The first version may go before this one.
        }
        if (!all.equals(head.keys())) {
            rows.add(head.with(head.text(), all));
        }
        rows.add(new NoteRow(
                at.revision(), head.revision(), at.author(), NoteRow.Text.NONE, purpose, NoteRow.Keys.NONE));
        return head.revision();
    }

    /// Removes the text of a change, and returns whether it had any.
    boolean erase(long revision) throws IOException {
        Optional<NoteRow> head = first(revision).filter(row -> !row.text().equals(NoteRow.Text.NONE));
        head.ifPresent(row -> rows.add(row.with(NoteRow.Text.NONE, row.keys())));
        return head.isPresent();
    }

    /// Returns the row of the first revision of the change to which a revision belongs.
    private Optional<NoteRow> first(long revision) throws IOException {
        Optional<NoteRow> row =
                flying.containsKey(revision) ? Optional.of(flying.get(revision)) : applied.stored(revision);
        return row.filter(NoteRow::isLaterPart).isPresent() ? first(row.get().change()) : row;
    }

    List<NoteRow> rows() {
        return rows;
    }

    public List<Effect> effects() {
        List<Effect> effects = new ArrayList<>();
        for (NoteRow row : rows) {
            effects.add(row.stored(at));
            if (row.isLaterPart()) {
                effects.add(row.listed(at));
            }
        }
        return effects;
    }
}
