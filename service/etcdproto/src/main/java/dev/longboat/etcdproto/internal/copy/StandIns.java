package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds out whether what a live copy has of a key at some moment may only stand in for a version
/// that it has lost. Nothing may write that to etcd. Confined to one thread.
///
/// The key's next change tells: it is a correction, or a salvage has named the key and the change
/// does not follow from the one before it.
public record StandIns(List<Gap> gaps, List<Loss> losses, History history) {
    /// The folder in which each salvage records its losses, as lines of `KIND:FROM:TO`.
    public static final String FOLDER = ".longboat/import/lost/";

    private static final Pattern LINE = Pattern.compile("(\\w+):((?:[0-9a-f]{2})*+):((?:[0-9a-f]{2})*+)");
    private static final Change NOTHING = new Change(0, 0, 0);

    /// The revisions that have made the copy equal to etcd again. Immutable.
    ///
    /// @param until [Long#MAX_VALUE] while they are being written
    /// @param isRepair whether they correct what a restore or a salvage did
    public record Gap(long after, long until, boolean isRepair) {
        private boolean contains(Change change) {
            return after < change.revision() && change.revision() <= until;
        }
    }

    /// Keys that may have lost versions before a revision. Immutable.
    ///
    /// @param isOfNewest whether the newest version of that time is likely to be among them
    public record Loss(long revision, KeyRange keys, boolean isOfNewest) {}

    /// A put, or a delete, whose create revision is 0. Immutable.
    public record Change(long revision, long createRevision, long ordinal) {
        public static Change of(KeyEvent event) {
            return switch (event) {
                case KeyEvent.Put(KeyValue pair) ->
                    new Change(
                            event.revision(),
                            pair.version().createRevision(),
                            pair.version().ordinal());
                case KeyEvent.Deleted gone -> new Change(gone.revision(), 0, gone.ordinal());
            };
        }

        private boolean isDelete() {
            return createRevision == 0;
        }

        /// Ordinals begin anew if the store has dropped a deleted key.
        private boolean follows(Change before) {
            if (before.isDelete()) {
                return createRevision == revision
                        && (before.equals(NOTHING) || ordinal == 1 || ordinal == before.ordinal + 1);
            }
            return isDelete()
                    ? ordinal == before.ordinal
                    : ordinal == before.ordinal + 1 && createRevision == before.createRevision;
        }
    }

    /// Reads the changes of single keys.
    public interface History {
        /// Returns some changes below a revision, newest first; none only at the end.
        List<Change> page(ByteString key, long before);
    }

    /// Returns the losses in a key of the [#FOLDER].
    public static Stream<Loss> decode(StoredKey stored) {
        return stored.text()
                .lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new Loss(
                        stored.revision(),
                        range(line.group(2), line.group(3)),
                        line.group(1).equals("newest")));
    }

    private static KeyRange range(String fromHex, String toHex) {
        byte[] from = HexFormat.of().parseHex(fromHex);
        return toHex.isEmpty()
                ? KeyRange.from(from)
                : KeyRange.between(from, HexFormat.of().parseHex(toHex));
    }

    /// Whether the value or the absence of a key at a revision may be a stand-in.
    ///
    /// @param isExact whether that very revision is meant. Otherwise it is the moment before the
    ///     key's next change or, for an absent key, before any of its later creations
    public boolean has(ByteString key, long moment, boolean isExact) {
        List<Loss> own = losses.stream()
                .filter(it -> it.keys().contains(WireKeys.key(key)))
                .toList();
        if (own.isEmpty() && repairs().noneMatch(it -> moment < it.until())) {
            return false;
        }
        Iterator<Change> older = Stream.iterate(
                        history.page(key, Long.MAX_VALUE),
                        page -> !page.isEmpty(),
                        page -> history.page(key, page.getLast().revision()))
                .flatMap(List::stream)
                .iterator();
        Optional<Change> next = Optional.empty();
        boolean hasDoubtfulAbsence = false;
        while (true) {
            Change then = older.hasNext() ? older.next() : NOTHING;
            if (then.revision() <= moment) {
                boolean isWrittenThen = then.revision() == moment && repairs().noneMatch(it -> it.contains(then));
                return (!(isExact && isWrittenThen) && isDoubtful(then, next, moment, own))
                        || (!isExact && then.isDelete() && hasDoubtfulAbsence);
            }
            hasDoubtfulAbsence |= then.isDelete() && isDoubtful(then, next, then.revision(), own);
            next = Optional.of(then);
        }
    }

    /// Whether a salvage after a revision may have lost what a key was then.
    boolean mayBeLost(ByteString key, long revision) {
        return losses.stream()
                        .anyMatch(it -> revision < it.revision() && it.keys().contains(WireKeys.key(key)))
                && has(key, revision, true);
    }

    private boolean isDoubtful(Change then, Optional<Change> next, long moment, List<Loss> own) {
        return repairs().anyMatch(it -> next.map(it::contains).orElse(it.until() == Long.MAX_VALUE))
                || own.stream()
                        .filter(loss -> then.revision() < loss.revision())
                        .anyMatch(loss -> next.filter(it -> it.revision() < loss.revision())
                                .map(it -> !it.follows(then))
                                .orElseGet(() -> loss.isOfNewest() && !isConfirmed(loss, next, moment)));
    }

    /// Whether a repair had found the key equal to etcd's by then. After a compaction of etcd, a
    /// repair leaves the keys that have changed since to an ordinary gap.
    private boolean isConfirmed(Loss loss, Optional<Change> next, long moment) {
        return repairs().anyMatch(it -> loss.revision() < it.until() && it.until() <= moment)
                && gaps.stream().noneMatch(gap -> next.filter(gap::contains).isPresent());
    }

    private Stream<Gap> repairs() {
        return gaps.stream().filter(Gap::isRepair);
    }
}
