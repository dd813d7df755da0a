package dev.longboat.engine.internal.read;

import dev.longboat.api.Revisions;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.rows.Reach;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads the [NoteRow]s, and so tells which revisions form a change. Immutable. Lifetime: borrows
/// the rows.
///
/// @param began the store's revision when the read began
public record Notes(RowSource set, Reach reach, long began) {
    /// Returns the note of a revision, unless its history has ended.
    public Optional<NoteRow> of(long revision) throws IOException {
        return stored(revision).filter(note -> note.isAboveHorizon(reach));
    }

    /// Like [#of], also if it only waits for a merge to leave it out.
    public Optional<NoteRow> stored(long revision) throws IOException {
        byte[] key = NoteRow.key(revision);
        return set.find(key, began).map(row -> NoteRow.of(key, row));
    }

    /// Returns the number of the change to which a revision belongs.
    public long changeOf(long revision) throws IOException {
        return of(revision).filter(NoteRow::isLaterPart).map(NoteRow::change).orElse(revision);
    }

    /// Whether any change has more than one revision.
    boolean hasLongChanges() throws IOException {
        try (RowCursor rows = set.cursor()) {
            rows.seek(NoteRow.partKey(0, 0), Long.MAX_VALUE);
            return rows.valid() && NoteRow.isPartKey(rows.key());
        }
    }

    /// Returns these revisions, and all others of their changes.
    public Revisions whole(Revisions asked) throws IOException {
        List<Revisions.Span> spans = new ArrayList<>(asked.spans());
        Set<Long> changes = new HashSet<>();
        try (RowCursor rows = set.cursor()) {
            for (Revisions.Span span : asked.spans()) {
                rows.seek(NoteRow.key(span.first()), Long.MAX_VALUE);
                for (; isUpTo(rows, NoteRow.key(span.last())); rows.next()) {
                    Cancellation.check();
                    changes.add(NoteRow.changeIn(VersionReader.changeAt(rows)));
                }
            }
            changes.remove(0L);
            for (long change : changes) {
                spans.add(new Revisions.Span(change, change));
                rows.seek(NoteRow.partKey(change, 0), Long.MAX_VALUE);
                for (; isUpTo(rows, NoteRow.partKey(change, began)); rows.next()) {
                    long part = NoteRow.revisionIn(rows.key());
                    spans.add(new Revisions.Span(part, part));
                }
            }
        }
        return changes.isEmpty() ? asked : joined(spans);
    }

    /// Returns the revisions with the number of its change in place of each single one.
    public Revisions numbered(Revisions asked) throws IOException {
        List<Revisions.Span> spans = new ArrayList<>();
        for (Revisions.Span span : asked.spans()) {
            long change = changeOf(span.first());
            spans.add(span.first() == span.last() ? new Revisions.Span(change, change) : span);
        }
        return joined(spans);
    }

    private static boolean isUpTo(RowCursor rows, byte[] last) {
        return rows.valid() && Arrays.compareUnsigned(rows.key(), last) <= 0;
    }

    private static Revisions joined(List<Revisions.Span> spans) {
        spans.sort(Comparator.comparingLong(Revisions.Span::first));
        List<Revisions.Span> joined = new ArrayList<>();
        for (Revisions.Span span : spans) {
            if (!joined.isEmpty() && span.first() - 1 <= joined.getLast().last()) {
                Revisions.Span last = joined.removeLast();
                joined.add(new Revisions.Span(last.first(), Math.max(last.last(), span.last())));
            } else {
                joined.add(span);
            }
        }
        return new Revisions(joined);
    }

    /// Returns the note of the last revision of the change to which a revision belongs.
    public Optional<NoteRow> lastOf(long revision) throws IOException {
        return of(whole(Revisions.of(revision)).last());
    }
}
