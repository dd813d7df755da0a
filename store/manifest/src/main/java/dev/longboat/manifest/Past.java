package dev.longboat.manifest;

import dev.longboat.api.RevisionException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Says what is missing from the store's past because it was lost and restored from a backup. A
/// revision is always read with the same result or refused. Immutable.
///
/// @param restorations the restores of the store, oldest first
public record Past(List<Restoration> restorations) {
    /// The past of a store that has lost nothing.
    static final Past WHOLE = new Past(List.of());

    public Past {
        restorations = List.copyOf(restorations);
    }

    /// Returns this past after a restore. Losses below the horizon stay, because another site may
    /// still ask whether the store has such a revision.
    Past after(Restoration restoration) {
        return new Past(
                Stream.concat(restorations.stream(), Stream.of(restoration)).toList());
    }

    /// Checks that it is known what the store was at a revision.
    ///
    /// @throws RevisionException when the revision was lost
    public void checkKnown(long revision) {
        refuse(revision, restoration -> restoration.lost(revision));
    }

    /// Checks that a reader that was told of every change before `from` was not told of any that
    /// have been lost. A reader that has seen only revisions up to that of the backup has missed
    /// nothing.
    ///
    /// @throws RevisionException when the reader may have been told of lost changes
    public void checkFollowed(long from) {
        refuse(from, restoration -> restoration.lost(from) && restoration.lost(from - 1));
    }

    /// Checks that a revision was really the newest one at a time, and not only the newest of those
    /// that are left.
    ///
    /// @param found the newest remaining revision before that time
    /// @throws RevisionException when the time lies between a backup and its restore
    public void checkKnown(long found, long millis) {
        refuse(found, restoration -> restoration.resumed() == found && millis < restoration.atMillis());
    }

    /// Returns the revision whose commit has left the keys as they are at this one: for the
    /// revision at which a restored store began, that of its backup.
    public long committed(long revision) {
        long found = revision;
        for (Restoration restoration : restorations.reversed()) {
            found = found == restoration.resumed() ? restoration.backup() : found;
        }
        return found;
    }

    private void refuse(long revision, Predicate<Restoration> lost) {
        for (Restoration restoration : restorations) {
            if (lost.test(restoration)) {
                throw RevisionException.lost(revision, restoration.resumed(), restoration.toString());
            }
        }
    }
}
