package dev.longboat.engine.internal.lsm;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Revisions;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Reach;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// What the store knows of a revision besides its effects, in rows of its own keyspace. A revision
/// that stands alone, has no message and takes nothing back has none. `docs/formats/entry.md` has
/// the bytes. Immutable.
///
/// @param change the first revision of its change; 0 if it stands alone
/// @param author the number of its author
/// @param text only the first revision of a change has any
/// @param keys the keys whose history keeps the row
public record NoteRow(long revision, long change, long author, Text text, Purpose purpose, Keys keys) {
    /// Stands for the notes in an `Operation.Erase`, whose revision names the change.
    public static final Key ERASED = Key.of(Keyspace.SITES, "N");

    private static final byte NOTE = 'n';
    private static final byte PART = 'p';
    private static final int PART_KEY_BYTES = StoredKeys.NUMBERED_BYTES + Long.BYTES;

    /// How long the note of a single key outlasts its version, so that a change can be continued.
    private static final long GRACE_MILLIS = TimeUnit.DAYS.toMillis(1);

    /// What an administrator can erase.
    public record Text(String message, String onBehalfOf) {
        public static final Text NONE = new Text("", "");
    }

    /// What a revision takes back.
    ///
    /// @param revertsTo 0 unless it is a revert
    /// @param isUnfinished whether keys were left for a further revision
    public record Purpose(Optional<Revisions> undoes, long revertsTo, boolean isUnfinished) {
        public static final Purpose NONE = new Purpose(Optional.empty(), 0, false);

        private static final int SPANS_MAX = 64;

        public static Purpose undoing(Revisions revisions) {
            List<Revisions.Span> first =
                    revisions.spans().stream().limit(SPANS_MAX).toList();
            return new Purpose(Optional.of(new Revisions(first)), 0, false);
        }

        public static Purpose reverting(long revision) {
            return new Purpose(Optional.empty(), revision, false);
        }

        /// Whether it undoes a change, or reverts to before it.
        public boolean takesBack(long change) {
            return undoes.map(it -> it.spanOf(change).isPresent()).orElse(revertsTo != 0 && revertsTo < change);
        }

        public Purpose unfinished(boolean isSo) {
            return new Purpose(undoes, revertsTo, isSo);
        }
    }

    /// What the keys of a change have in common.
    ///
    /// @param prefix the first bytes of their stored form; none while there is no key
    /// @param isWhole whether that is the one key
    public record Keys(byte[] prefix, boolean isWhole) {
        public static final Keys NONE = new Keys(new byte[0], false);

        private static final int PREFIX_BYTES_MAX = 200;

        /// Returns these and a further key, unless that is no key of a program.
        public Keys with(byte[] storedKey) {
            return StoredKeys.isData(storedKey) ? with(new Keys(storedKey, true)) : this;
        }

        /// Returns the part of a range in which these keys may lie.
        public KeyRange within(KeyRange range) {
            if (prefix.length == 0) {
                return range;
            }
            KeyRange own = KeyRange.prefix(Arrays.copyOfRange(prefix, 1, prefix.length));
            return !own.overlaps(range)
                    ? range
                    : KeyRange.ofStored(
                            Collections.max(List.of(own.storedFrom(), range.storedFrom()), Arrays::compareUnsigned),
                            Collections.min(List.of(own.storedTo(), range.storedTo()), Arrays::compareUnsigned));
        }

        /// Returns the same object if the others add nothing.
        public Keys with(Keys others) {
            if (prefix.length == 0) {
                int length = Math.min(others.prefix.length, PREFIX_BYTES_MAX);
                return new Keys(Arrays.copyOf(others.prefix, length), others.isWhole && length == others.prefix.length);
            }
            int differs = Arrays.mismatch(prefix, others.prefix);
            boolean addsNothing = others.prefix.length == 0
                    || (isWhole ? differs < 0 && others.isWhole : differs < 0 || differs == prefix.length);
            return addsNothing ? this : new Keys(Arrays.copyOf(prefix, differs < 0 ? prefix.length : differs), false);
        }
    }

    /// Whether a later revision of a change has this row.
    public boolean isLaterPart() {
        return change != 0 && change != revision;
    }

    public NoteRow with(Text otherText, Keys otherKeys) {
        return new NoteRow(revision, change, author, otherText, purpose, otherKeys);
    }

    /// Returns the effect that stores this, in place of an earlier row of the same revision.
    public Effect stored(Moment at) {
        Packer value = new Packer().put(text.message()).put(text.onBehalfOf());
        value.put(
                purpose.undoes().map(Revisions::spans).orElse(List.of()),
                span -> value.put(span.first()).put(span.last()));
        value.put(purpose.isUnfinished()).put(keys.prefix()).put(keys.isWhole());
        Change row = new Change.Put(at, change, author, purpose.revertsTo(), new Stored.Inline(value.finish()));
        return new Effect(key(revision), row, 0);
    }

    /// Returns the effect by which a change finds this later revision.
    public Effect listed(Moment at) {
        return new Effect(partKey(change, revision), Change.Put.own(at, 0, 0, 0), 0);
    }

    /// Returns the [#change] of a row, without reading the rest.
    public static long changeIn(Change row) {
        return row instanceof Change.Put put ? put.createRevision() : 0;
    }

    /// Reads a row.
    ///
    /// @throws IllegalArgumentException when it is no note
    public static NoteRow of(byte[] storedKey, Change row) {
        if (!(row instanceof Change.Put put && put.value() instanceof Stored.Inline(byte[] bytes))) {
            throw new IllegalArgumentException("the row of a note has no value");
        }
        Unpacker value = new Unpacker(ByteBuffer.wrap(bytes));
        Text text = new Text(value.text(), value.text());
        List<Revisions.Span> spans = value.list(() -> new Revisions.Span(value.u64(), value.u64()));
        Optional<Revisions> undoes = spans.isEmpty() ? Optional.empty() : Optional.of(new Revisions(spans));
        Purpose purpose = new Purpose(undoes, put.lease(), value.flag());
        Keys keys = new Keys(value.bytes(), value.flag());
        return new NoteRow(revisionIn(storedKey), put.createRevision(), put.version(), text, purpose, keys);
    }

    /// Whether the history of its keys may still have the change.
    public boolean isAboveHorizon(Reach reach) {
        return revision > (keys.prefix().length == 0 ? reach : reach.of(keys.prefix())).horizon();
    }

    /// Whether a store that keeps a number of versions needs this row only while the one key of
    /// the change has its version.
    ///
    /// @param stored when the row was written
    public boolean endsWithVersion(Moment stored, Reach reach, long lastCommitTime) {
        return reach.limitsVersions() && keys.isWhole() && stored.stamp() < lastCommitTime - GRACE_MILLIS;
    }

    public static byte[] key(long revision) {
        return StoredKeys.own(NOTE, revision);
    }

    public static byte[] partKey(long change, long revision) {
        return StoredKeys.own(PART, change, PART_KEY_BYTES).putLong(revision).array();
    }

    public static boolean isKey(byte[] storedKey) {
        return StoredKeys.isOwn(storedKey, NOTE, StoredKeys.NUMBERED_BYTES);
    }

    public static boolean isPartKey(byte[] storedKey) {
        return StoredKeys.isOwn(storedKey, PART, PART_KEY_BYTES);
    }

    /// Returns the revision from the key of either kind of row.
    public static long revisionIn(byte[] storedKey) {
        return ByteBuffer.wrap(storedKey).getLong(storedKey.length - Long.BYTES);
    }
}
