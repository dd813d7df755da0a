package dev.longboat.rows;

import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Decides which version of a key a read sees. This is the newest one up to the view's revision and
/// within its bound, unless a delete is newer. Versions do not count if they were removed before
/// the read began, or lie beyond the store's [Reach].
///
/// If a read sees nothing, the key may still have existed, because a trim, a policy or the horizon
/// may hide its version. [#checkRemembered] tells the two cases apart for callers.
///
/// A read that began at revision b looks at no row above b. Immutable. Safe for concurrent use as
/// long as the tables of its [RowSource] are held.
public final class VersionReader {
    private final RowSource set;
    private final Reach reach;
    private final long began;
    private final Sight sight;

    /// @param began the store's revision when the read began
    public VersionReader(RowSource set, Reach reach, long began, View view) {
        this(set, reach, began, Sight.of(view, began));
    }

    private VersionReader(RowSource set, Reach reach, long began, Sight sight) {
        this.set = set;
        this.reach = reach;
        this.began = began;
        this.sight = sight;
    }

    /// Returns the same read of another source of the same rows.
    public VersionReader on(RowSource rows) {
        return new VersionReader(rows, reach, began, sight);
    }

    /// Whether the read sees all keys as of [#revisionMax], and none of that is forgotten.
    public boolean seesOneRevision() {
        return !sight.isBounded() && !forgets();
    }

    public long began() {
        return began;
    }

    public long revisionMax() {
        return sight.revisionMax();
    }

    /// Whether [#decide] never throws a [RevisionException]. Then it sees nothing of a key that has
    /// newer rows alone.
    public boolean isSilent() {
        return sight.skipsForgotten() || !forgets();
    }

    /// The rows that are needed to find every key that the read sees alive. Blocks in which all
    /// keys have ended can be skipped: if such a key is alive again, it has newer rows elsewhere.
    /// But where versions have been forgotten, all blocks are needed, because the end of a key may
    /// be the only sign that it existed.
    public Interest living() {
        return isSilent() ? Interest.aliveAt(sight.isBounded() ? 0 : sight.revisionMax()) : Interest.ALL;
    }

    /// Returns the version of a key that the read sees.
    public Optional<Change.Put> find(byte[] storedKey) throws IOException {
        Optional<Change> newest = set.find(storedKey, began);
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        if (isDecidedByFirst(newest.get())) {
            Optional<Change> first = sight.sees(newest.get().at()) ? newest : set.find(storedKey, sight.revisionMax());
            return first.flatMap(VersionReader::live);
        }
        return newestSeen(storedKey).flatMap(VersionReader::live);
    }

    /// Whether the newest change of a key up to the view's revision decides what the read sees of
    /// the key, so that its other changes need not be looked at.
    ///
    /// @param newest the newest change of the key
    public boolean isDecidedByFirst(Change newest) {
        boolean removed = newest.at().openRemoval() != 0;
        return sight.sees(newest.at())
                ? !removed || newest instanceof Change.Put
                : !removed && !sight.isBounded() && !reach.limitsVersions();
    }

    /// Makes sure that a key which the read does not see really did not exist, as far as this is
    /// still known.
    ///
    /// @throws RevisionException when the key had, or may have had, a version that is forgotten
    public void checkRemembered(byte[] storedKey) throws IOException {
        if (isRetainedInPart(storedKey) || mayMeetTrim()) {
            try (RowCursor cursor = set.cursor()) {
                cursor.seek(storedKey, began);
                var _ = seenOrRefused(cursor, storedKey);
            }
        }
    }

    /// Changes of a key that a trim or the retention has removed.
    ///
    /// @param first the revision of the first one; 0 if that is not known
    /// @param last that of the last one, or a little more
    /// @param oldestKept that of the oldest change that is left
    public record Gap(long first, long last, long oldestKept) {}

    /// Whether any key may have a [#gapFrom] this revision on.
    public boolean mayHaveGapsFrom(long from) {
        return reach.limitsVersions() || reach.lastTrim() > from;
    }

    /// Returns the gap in the changes of a key, if that reaches up to a revision or beyond.
    ///
    /// @param newest the newest change of the key if it is at hand, which mostly spares the search
    /// @param from not below the horizon
    public Optional<Gap> gapFrom(byte[] storedKey, @Nullable Change newest, long from) throws IOException {
        boolean isWhole = newest != null
                && (reach.limitsVersions()
                                ? newest.at().previousRevision()
                                : newest.at().removalRevision())
                        < from;
        if (isWhole || !mayHaveGapsFrom(from)) {
            return Optional.empty();
        }
        try (RowCursor cursor = set.cursor()) {
            cursor.seek(storedKey, began);
            return new KeyWalk(cursor, storedKey, reach, sight).gapFrom(from);
        }
    }

    /// Whether a key that the read does not see may have existed where it looks all the same,
    /// because its version is forgotten, or was removed later. It may, unless what is left of the
    /// key from later on proves the opposite.
    ///
    /// @param newest the newest change of the key, which the read does not see either
    public boolean mayHaveLost(byte[] storedKey, Change newest) throws IOException {
        if (newest.at().removalRevision() <= sight.revisionMax() && !forgets(reach.horizonMax())) {
            return false;
        }
        Change first = newest;
        try (RowCursor cursor = set.cursor()) {
            cursor.seek(storedKey, began);
            KeyWalk walk = new KeyWalk(cursor, storedKey, reach, sight);
            Optional<Change> next = walk.next();
            while (next.isPresent() && !sight.sees(next.get().at())) {
                first = reach.of(storedKey).leavesOut(next.get()) ? first : next.get();
                next = walk.next();
            }
        }
        return first.at().previousRevision() > 0 && !(first instanceof Change.Put put && sight.endsBefore(put));
    }

    /// Whether versions that this read looks for may have been forgotten.
    public boolean forgets() {
        return forgets(reach.horizonMax()) || mayMeetTrim();
    }

    private boolean mayMeetTrim() {
        return reach.lastTrim() > (sight.isBounded() ? 0 : sight.revisionMax());
    }

    private boolean isRetainedInPart(byte[] storedKey) {
        return forgets(reach.of(storedKey).horizon());
    }

    private boolean forgets(long horizon) {
        return reach.limitsVersions()
                ? sight.revisionMax() < began || sight.isBounded()
                : horizon > 0 && sight.isBounded();
    }

    /// Whether it is certain, without a look at other changes, that [#changes] returns this one.
    ///
    /// @param newest the newest change of the key
    public boolean surelyReturns(byte[] storedKey, Change change, Change newest) {
        return !(change instanceof Change.Removal)
                && newest.at().removalRevision() == 0
                && !reach.limitsVersions()
                && change.at().revision() > reach.of(storedKey).horizon()
                && sight.sees(change.at());
    }

    /// Returns the newest change of a key, of any kind.
    public Optional<Change> newestChange(byte[] storedKey) throws IOException {
        return set.find(storedKey, began);
    }

    /// Returns the version that the read sees of the key at the cursor. The cursor must be at the
    /// first row of the key that is not above `began`. Afterwards it is at another row of that key,
    /// or after them.
    ///
    /// @throws RevisionException when a read of the past cannot know whether the key existed,
    ///     unless its view skips such keys
    public Optional<Change.Put> decide(RowCursor cursor, byte[] storedKey) throws IOException {
        return isSilent() ? seen(cursor, storedKey) : seenOrRefused(cursor, storedKey);
    }

    private Optional<Change.Put> seenOrRefused(RowCursor cursor, byte[] storedKey) throws IOException {
        if (!cursor.valid() || !Arrays.equals(cursor.key(), storedKey)) {
            return Optional.empty();
        }
        boolean byRetention = isRetainedInPart(storedKey);
        Moment newest = changeAt(cursor).at();
        Optional<Change.Put> found = seen(cursor, storedKey);
        if (found.isEmpty() && (byRetention || newest.removalRevision() > 0)) {
            cursor.seek(storedKey, began);
            KeyWalk walk = new KeyWalk(cursor, storedKey, reach, sight);
            var _ = firstChange(walk, walk.next());
            walk.checkRemembered(byRetention);
        }
        return found;
    }

    /// Returns the newest version of the key at the cursor that can be seen, even if the key was
    /// deleted since. The cursor must stand as for [#decide].
    public Optional<Change.Put> newestVersion(RowCursor cursor, byte[] storedKey) throws IOException {
        KeyWalk walk = new KeyWalk(cursor, storedKey, reach, sight);
        Optional<Change> next = walk.next();
        while (next.isPresent() && live(next.get()).isEmpty()) {
            next = walk.next();
        }
        return next.flatMap(VersionReader::live);
    }

    /// Returns the version that the read sees like [#decide], but nothing when it cannot know
    /// whether the key existed.
    public Optional<Change.Put> seen(RowCursor cursor, byte[] storedKey) throws IOException {
        if (cursor.valid() && cursor.revision() <= sight.revisionMax() && Arrays.equals(cursor.key(), storedKey)) {
            Change first = changeAt(cursor);
            if (sight.sees(first.at()) && !(first instanceof Change.Removal)) {
                return live(first);
            }
        }
        return newestSeen(cursor, storedKey).flatMap(VersionReader::live);
    }

    /// Returns the newest put or delete of a key that the read sees.
    public Optional<Change> newestSeen(byte[] storedKey) throws IOException {
        try (RowCursor cursor = set.cursor()) {
            cursor.seek(storedKey, began);
            return newestSeen(cursor, storedKey);
        }
    }

    private Optional<Change> newestSeen(RowCursor cursor, byte[] storedKey) throws IOException {
        KeyWalk walk = new KeyWalk(cursor, storedKey, reach, sight);
        return firstChange(walk, walk.nextFrom(sight.revisionMax()));
    }

    private Optional<Change> firstChange(KeyWalk walk, Optional<Change> first) throws IOException {
        Optional<Change> next = first;
        while (next.isPresent() && !sight.sees(next.get().at())) {
            next = walk.next();
        }
        return next;
    }

    /// The state of a key, and what it would be without one of its versions.
    ///
    /// @param last the moment of the key's newest change of any kind
    /// @param live the newest version, if the key exists
    /// @param left what the newest version would be without the one that is taken away
    public record Without(Moment last, Optional<Change.Put> live, Optional<Change.Put> left) {}

    /// Returns what would change if the version written at a revision were taken away; empty when
    /// no such version can be seen.
    public Optional<Without> without(byte[] storedKey, long revision) throws IOException {
        try (RowCursor cursor = set.cursor()) {
            cursor.seek(storedKey, began);
            KeyWalk walk = new KeyWalk(cursor, storedKey, reach, sight);
            Optional<Change> newest = walk.next();
            Optional<Change> meant = newest;
            if (newest.isPresent() && newest.get().at().revision() > revision) {
                meant = walk.nextFrom(newest.get(), revision);
            }
            while (meant.isPresent() && meant.get().at().revision() > revision) {
                meant = walk.next();
            }
            if (meant.flatMap(VersionReader::live)
                    .filter(put -> put.at().revision() == revision)
                    .isEmpty()) {
                return Optional.empty();
            }
            Optional<Change> left = meant.equals(newest) ? walk.next() : newest;
            return Optional.of(
                    new Without(walk.newest(), newest.flatMap(VersionReader::live), left.flatMap(VersionReader::live)));
        }
    }

    /// Returns the revision of the oldest version to keep, if there is an older one that would have
    /// to go.
    ///
    /// @param keep how many of the newest versions are kept, from 1
    public OptionalLong oldestKept(byte[] storedKey, int keep) throws IOException {
        try (RowCursor cursor = set.cursor()) {
            cursor.seek(storedKey, began);
            KeyWalk walk = new KeyWalk(cursor, storedKey, reach, sight);
            long oldest = 0;
            int kept = 0;
            for (Optional<Change> next = walk.next(); next.isPresent(); next = walk.next()) {
                if (next.get() instanceof Change.Put put && sight.sees(put.at())) {
                    if (kept == keep) {
                        return OptionalLong.of(oldest);
                    }
                    oldest = put.at().revision();
                    kept++;
                }
            }
        }
        return OptionalLong.empty();
    }

    /// Returns the puts and deletes of a key that can be seen, newest first. A delete is only
    /// returned if the version that it ended is still there, because merges leave out some of the
    /// other deletes and keep some.
    ///
    /// @param before only changes of lower revisions are returned
    /// @param limit the highest number of changes to return
    public List<Change> changes(byte[] storedKey, long before, int limit) throws IOException {
        List<Change> changes = new ArrayList<>();
        try (RowCursor cursor = set.cursor()) {
            cursor.seek(storedKey, began);
            Events events = new Events(new KeyWalk(cursor, storedKey, reach, sight), 0, before);
            Optional<Change> next = events.next();
            while (next.isPresent()) {
                changes.add(next.get());
                next = changes.size() < limit ? events.next() : Optional.empty();
            }
        }
        return changes;
    }

    /// Is shown the changes of a key, and says whether it wants another one.
    @FunctionalInterface
    public interface Visitor {
        boolean visit(Change change) throws IOException;
    }

    /// Shows a visitor the puts and deletes of a key that the read sees, newest first. Unlike
    /// [#changes], this includes deletes whose version is gone, unless a merge has made them.
    public void visit(byte[] storedKey, Visitor visitor) throws IOException {
        try (RowCursor cursor = set.cursor()) {
            cursor.seek(storedKey, began);
            KeyWalk walk = new KeyWalk(cursor, storedKey, reach, sight);
            for (Optional<Change> next = walk.nextFrom(sight.revisionMax()); next.isPresent(); next = walk.next()) {
                if (sight.sees(next.get().at()) && !next.get().at().isOfRemoval() && !visitor.visit(next.get())) {
                    return;
                }
            }
        }
    }

    /// Returns the changes of the key at the cursor like [#changes], one after another. The cursor
    /// must stand as for [#decide], and may skip rows that are not above `after`.
    ///
    /// @param after only changes of higher revisions are returned; 0 for all
    public Events events(RowCursor cursor, byte[] storedKey, long after) {
        return new Events(new KeyWalk(cursor, storedKey, reach, sight), after, Long.MAX_VALUE);
    }

    /// The puts and deletes of one key that can be seen, newest first. Confined to one thread.
    public final class Events {
        private final KeyWalk walk;
        private final long after;
        private long before;
        private boolean begun;

        /// The put behind the delete that was returned last.
        private Optional<Change> ahead = Optional.empty();

        private Events(KeyWalk walk, long after, long before) {
            this.walk = walk;
            this.after = after;
            this.before = before;
        }

        /// Returns the next change; empty when there is none.
        public Optional<Change> next() throws IOException {
            Optional<Change> ended = Optional.empty();
            Optional<Change> next = step();
            while (next.isPresent() && next.get().at().revision() > after) {
                Change change = next.get();
                boolean asked = change.at().revision() < before && sight.sees(change.at());
                if (!(change instanceof Change.Put)) {
                    ended = asked ? next : Optional.empty();
                } else if (ended.isPresent()) {
                    ahead = next;
                    return ended;
                } else if (asked) {
                    return next;
                }
                next = walk.next();
            }
            return ended.isPresent() && hasEndedVersion(ended.get()) ? ended : Optional.empty();
        }

        /// Returns the next change below a revision. Removals that have been passed are not read
        /// again.
        ///
        /// @param revision not above that of the change that was returned last
        public Optional<Change> nextBefore(long revision) throws IOException {
            before = revision;
            ahead = ahead.filter(put -> put.at().revision() < revision);
            begun = ahead.isPresent();
            return next();
        }

        private Optional<Change> step() throws IOException {
            Optional<Change> next = ahead;
            if (next.isPresent()) {
                ahead = Optional.empty();
            } else if (begun) {
                next = walk.next();
            } else {
                begun = true;
                next = walk.nextFrom(Math.min(before - 1, sight.revisionMax()));
            }
            return next;
        }

        /// Whether the version that a delete ended is still there, though it is not above `after`.
        /// If no version of the key was ever removed, that is the change before the delete.
        private boolean hasEndedVersion(Change delete) throws IOException {
            if (after == 0 || reach.of(walk.storedKey()).endsAt(delete)) {
                return false;
            }
            if (walk.newest().removalRevision() == 0) {
                return delete.at().previousRevision() > 0;
            }
            List<Change> whole = changes(walk.storedKey(), delete.at().revision() + 1, 1);
            return !whole.isEmpty()
                    && whole.getFirst().at().revision() == delete.at().revision();
        }
    }

    /// Returns the revision of the newest change of a key at or below `revision`, if an older
    /// version can still be seen.
    public OptionalLong trimmable(byte[] storedKey, long revision) throws IOException {
        try (RowCursor cursor = set.cursor()) {
            cursor.seek(storedKey, began);
            KeyWalk walk = new KeyWalk(cursor, storedKey, reach, sight);
            OptionalLong newest = OptionalLong.empty();
            for (Optional<Change> next = walk.nextFrom(revision); next.isPresent(); next = walk.next()) {
                if (newest.isPresent() && next.get() instanceof Change.Put) {
                    return newest;
                }
                if (newest.isEmpty() && next.get().at().revision() <= revision) {
                    newest = OptionalLong.of(next.get().at().revision());
                }
            }
        }
        return OptionalLong.empty();
    }

    /// Returns the change in the row at the cursor.
    public static Change changeAt(RowCursor cursor) {
        return cursor.decode(RowCodec.DECODER);
    }

    private static Optional<Change.Put> live(Change change) {
        return change instanceof Change.Put put ? Optional.of(put) : Optional.empty();
    }
}
