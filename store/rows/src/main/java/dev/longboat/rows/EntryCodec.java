package dev.longboat.rows;

import dev.longboat.api.Key;
import dev.longboat.api.StoreSettings;
import dev.longboat.table.Varint;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Encodes and decodes the payload of an entry, which holds the effects of a batch of transactions.
/// It is little-endian.
///
/// ```
///      0         1         2      4                8                16               24
///     +---------+---------+------+----------------+----------------+----------------+-- ... --+
///     | version | behind  | zero | transactions   | base revision  | commit time    | effects |
///     +---------+---------+------+----------------+----------------+----------------+-- ... --+
///
/// version 2 has the features that a reader needs in place of the zero, and before the first
/// transaction: count of effects · effects on the store's own rows, at the base revision
/// version 3 is version 2, and also needs the [#DEADLINE_FEATURE]
///
/// behind the last transaction, if `behind` is
///   1            the revision that becomes the horizon
///   2            the new settings of the store, see [SettingsCodec]; there are no transactions
///   3            a note in UTF-8, up to the end; there are no transactions, and the base is 0
///   4            in version 2, the new [TrimState] of the store; there are no transactions
///   5            in version 2, the revision u64 that the store moves ahead to; no transactions
///
/// a transaction: about u8, then
///   + 2  the number of its author
///   + 4  the length of the name u8 · the name, when no earlier entry has brought it
///   0    count of effects · effects; its revision is base + 1 + its place
///   1    draft u64 · count of its chunks; see [Draft]. The entry has no other transaction, and
///        this one has no author. In version 3: count of effects · effects on own rows
/// an effect:     kind u8 · keyspace u8 · length · key · keys + 1 · ordinal · stamp
///                · previousRevision · removalRevision, then
///   put 1        createRevision · version · lease · where u8
///                  bytes 0   length · bytes
///                  uploaded 2 length of the value · upload u64; see [UploadMaps]
///                  compressed 3 by u8 · length of the value · length · bytes
///   delete 2
///   removal 3    from · to
/// ```
///
/// Numbers without a width are varints. `about` has room for what else will be said of a
/// transaction. The subRevision of an effect is its place in the transaction. `keys` is how the
/// number of existing keys changes, from -1 to 1. Effects on leases come after the other effects of
/// their transaction, and have the keys and payloads of their rows; see [LeaseRows]. Immutable;
/// holds no state.
public final class EntryCodec {
    static final int VERSION = 1;

    /// The version of entries that need features.
    private static final int VERSION_WITH_FEATURES = 2;

    private static final int VERSION_WITH_DEADLINES = 3;

    /// The feature of deadlines in real time, and of notes. The head has no room for it, so the
    /// version tells it.
    public static final long DEADLINE_FEATURE = 0x80000;

    public static final int HEAD_BYTES = 24;

    private static final int VERSION_OFFSET = 0;
    private static final int BEHIND_OFFSET = 1;
    private static final int FEATURES_OFFSET = 2;
    private static final int COUNT_OFFSET = 4;
    private static final int BASE_REVISION_OFFSET = 8;
    private static final int COMMIT_TIME_OFFSET = 16;

    /// The value of `behind` when a horizon follows the last transaction.
    private static final int HORIZON = 1;

    /// The value of `behind` in an entry that brings new settings, and nothing else.
    private static final int SETTINGS = 2;

    /// The value of `behind` in an entry that brings a note, and nothing else.
    private static final int NOTE = 3;

    /// The value of `behind` in an entry that brings a new trim state, and nothing else.
    private static final int TRIM_STATE = 4;

    /// The value of `behind` in an entry that moves the revision ahead, and does nothing else.
    private static final int ADVANCE = 5;

    /// The bytes of an entry that moves the revision ahead.
    public static final int ADVANCE_BYTES = HEAD_BYTES + 1 + Long.BYTES;

    /// The bytes of an entry before the trim state that it brings.
    public static final int TRIM_STATE_OFFSET = HEAD_BYTES + 1;

    /// The value of `about` when the effects of the transaction are in a draft.
    private static final int COMMITS_DRAFT = 1;

    /// Added to `about` when the transaction has an author.
    private static final int AUTHORED = 2;

    /// Added to `about` when the entry brings the name of the author.
    private static final int NAMED = 4;

    private EntryCodec() {}

    /// The head of an entry.
    ///
    /// @param transactions how many transactions changed something; each has a revision of its own
    /// @param baseRevision the store's revision that the entry builds on
    /// @param commitTime in milliseconds since the epoch; only a corrected clock sets it back
    public record Head(int transactions, long baseRevision, long commitTime) {}

    /// Receives the content of an entry, in order.
    public interface Sink {
        /// Receives an effect. The decoder's [Places] say where its value lies.
        void effect(Effect effect);

        /// Receives the revision that is the oldest readable one from this entry on, unless a
        /// higher one already is.
        default void trimmed(long revision) {}

        /// Receives an author whose name no earlier entry has brought, before their first effect.
        default void named(Author author, long revision) {}

        /// Receives the settings that the store has from this entry on.
        default void configured(StoreSettings settings) {}

        /// Receives the trim state that the store has from this entry on.
        default void trimStateChanged(TrimState state) {}

        /// Receives the revision to which the store moves ahead, without any change in between.
        default void advanced(long revision) {}
    }

    /// The most bytes that a horizon takes.
    public static final int HORIZON_BYTES_MAX = Varint.BYTES_MAX;

    /// What an entry has that needs features. Immutable.
    ///
    /// @param features the bits of those that it needs, as in the manifest; 0 for none
    /// @param ownEffects effects on the store's own rows that belong to no transaction
    public record Extension(long features, List<Effect> ownEffects) {
        /// That of an entry which every release can read.
        public static final Extension NONE = new Extension(0, List.of());

        /// The most bytes that an extension takes besides its effects.
        public static final int HEAD_BYTES_MAX = Varint.BYTES_MAX;

        public Extension {
            if ((features & ~DEADLINE_FEATURE) >>> Short.SIZE != 0 || (features == 0 && !ownEffects.isEmpty())) {
                throw new IllegalArgumentException("an entry cannot have the features " + features);
            }
        }
    }

    /// Returns the most bytes that the deletion of a key takes.
    static long deleteBytesMax(Key key) {
        return (long) EffectCodec.FIXED_BYTES_MAX + key.size();
    }

    /// Returns the most bytes that an effect takes, in its entry and in the frames before it.
    public static long bytesMax(Effect effect) {
        return EffectCodec.bytesMax(effect);
    }

    /// Encodes an entry in the lowest version that can hold it.
    ///
    /// @param horizon the revision that becomes the horizon; 0 when the entry trims nothing
    public static void encode(
            ByteBuffer target,
            long baseRevision,
            long commitTime,
            Extension extension,
            List<Transacted> transactions,
            long horizon) {
        begin(target, horizon == 0 ? 0 : HORIZON, new Head(transactions.size(), baseRevision, commitTime), extension);
        for (Transacted transaction : transactions) {
            encode(target, transaction.author());
            encodeAll(target, transaction.effects());
        }
        if (horizon != 0) {
            Varint.put(target, horizon);
        }
    }

    private static void encodeAll(ByteBuffer target, List<Effect> effects) {
        Varint.put(target, effects.size());
        for (Effect effect : effects) {
            EffectCodec.encode(target, effect);
        }
    }

    private static void encode(ByteBuffer target, Author author) {
        if (author.number() == 0) {
            target.put((byte) 0);
        } else {
            target.put((byte) (author.isNew() ? AUTHORED | NAMED : AUTHORED));
            author.encode(target);
        }
    }

    /// Returns the most bytes that a transaction takes besides its effects.
    public static long headBytesMax(Author author) {
        return 1L + author.bytesMax() + Varint.BYTES_MAX;
    }

    /// Returns the most bytes that an entry takes which commits a draft.
    public static int draftCommitBytesMax(List<Effect> notes) {
        long noteBytes = notes.stream().mapToLong(EffectCodec::bytesMax).sum();
        return Math.toIntExact(HEAD_BYTES + 2 + Long.BYTES + 2 * Varint.BYTES_MAX + noteBytes);
    }

    /// Encodes an entry with one transaction, whose effects are in a draft.
    ///
    /// @param notes the effects that need the revision, which the draft does not know
    public static void encodeDraftCommit(
            ByteBuffer target, long baseRevision, long commitTime, Draft draft, List<Effect> notes) {
        Extension extension = new Extension(notes.isEmpty() ? 0 : DEADLINE_FEATURE, List.of());
        begin(target, 0, new Head(1, baseRevision, commitTime), extension);
        target.put((byte) COMMITS_DRAFT).putLong(draft.id());
        Varint.put(target, draft.chunks().size());
        if (!notes.isEmpty()) {
            encodeAll(target, notes);
        }
    }

    /// Encodes an entry that changes nothing but the settings of the store.
    public static void encode(ByteBuffer target, long baseRevision, long commitTime, StoreSettings settings) {
        begin(target, SETTINGS, new Head(0, baseRevision, commitTime), Extension.NONE);
        SettingsCodec.encode(target, settings);
    }

    /// Encodes an entry that changes nothing but the trim state of the store.
    ///
    /// @param feature the bit of the feature that a reader needs for it
    public static void encode(ByteBuffer target, long baseRevision, long commitTime, long feature, TrimState state) {
        begin(target, TRIM_STATE, new Head(0, baseRevision, commitTime), new Extension(feature, List.of()));
        state.encode(target);
    }

    /// Encodes an entry that moves the revision ahead, or leaves it if that is the base revision.
    ///
    /// @param feature the bit of the feature that a reader needs for it
    public static void encodeAdvance(
            ByteBuffer target, long baseRevision, long commitTime, long feature, long revision) {
        begin(target, ADVANCE, new Head(0, baseRevision, commitTime), new Extension(feature, List.of()));
        target.putLong(revision);
    }

    /// Encodes an entry with a note, which the replicas of a store keep for their own purposes. It
    /// builds on no revision, so it changes nothing else.
    public static void encodeNote(ByteBuffer target, byte[] note) {
        begin(target, NOTE, new Head(0, 0, 0), Extension.NONE);
        target.put(note);
    }

    private static void begin(ByteBuffer target, int behind, Head head, Extension extension) {
        long features = extension.features();
        int extended = (features & DEADLINE_FEATURE) == 0 ? VERSION_WITH_FEATURES : VERSION_WITH_DEADLINES;
        target.put((byte) (features == 0 ? VERSION : extended)).put((byte) behind);
        target.putShort((short) features).putInt(head.transactions());
        target.putLong(head.baseRevision()).putLong(head.commitTime());
        if (features != 0) {
            encodeAll(target, extension.ownEffects());
        }
    }

    /// Decodes the head of an entry.
    ///
    /// @throws IllegalArgumentException when the payload is not an entry that this build reads
    public static Head head(ByteBuffer payload) {
        int start = payload.position();
        if (payload.remaining() < HEAD_BYTES) {
            throw new IllegalArgumentException("an entry of " + payload.remaining() + " bytes is cut off");
        }
        int version = payload.get(start + VERSION_OFFSET);
        int behind = payload.get(start + BEHIND_OFFSET);
        int transactions = payload.getInt(start + COUNT_OFFSET);
        boolean standsAlone = (behind == SETTINGS || behind == NOTE) && transactions == 0;
        boolean isKnown = switch (version) {
            case VERSION -> behind == 0 || behind == HORIZON || standsAlone;
            case VERSION_WITH_FEATURES, VERSION_WITH_DEADLINES ->
                (behind == 0 || behind == HORIZON || ((behind == TRIM_STATE || behind == ADVANCE) && transactions == 0))
                        && features(payload) != 0;
            default -> false;
        };
        if (!isKnown) {
            throw new IllegalArgumentException("an entry of version " + version + "." + behind
                    + ", this build reads up to version " + VERSION_WITH_DEADLINES);
        }
        long baseRevision = payload.getLong(start + BASE_REVISION_OFFSET);
        return new Head(transactions, baseRevision, payload.getLong(start + COMMIT_TIME_OFFSET));
    }

    /// Returns the revision of the store after an entry that is not void.
    ///
    /// @throws IllegalArgumentException when the payload is not an entry that this build reads
    public static long revisionAfter(ByteBuffer payload) {
        Head head = head(payload);
        if (payload.get(payload.position() + BEHIND_OFFSET) != ADVANCE) {
            return head.baseRevision() + head.transactions();
        }
        long revision = payload.remaining() == ADVANCE_BYTES ? payload.getLong(payload.limit() - Long.BYTES) : 0;
        if (revision < head.baseRevision()) {
            throw new IllegalArgumentException("an entry that is cut off, or moves the revision back");
        }
        return revision;
    }

    /// Returns the bits of the features that an entry needs, as in the manifest; 0 for none.
    /// The head has no room for that of prefixes, which the trim state itself shows.
    public static long features(ByteBuffer payload) {
        int start = payload.position();
        boolean hasPrefixes = payload.get(start + BEHIND_OFFSET) == TRIM_STATE
                && TrimState.hasPrefixes(payload, start + TRIM_STATE_OFFSET);
        int version = payload.get(start + VERSION_OFFSET);
        return version == VERSION_WITH_FEATURES || version == VERSION_WITH_DEADLINES
                ? Short.toUnsignedLong(payload.getShort(start + FEATURES_OFFSET))
                        | (version == VERSION_WITH_DEADLINES ? DEADLINE_FEATURE : 0)
                        | (hasPrefixes ? TrimState.PREFIX_FEATURE : 0)
                : 0;
    }

    /// Whether an entry commits a draft.
    ///
    /// @throws IllegalArgumentException when the payload is not an entry that this build reads
    public static boolean commitsDraft(ByteBuffer payload) {
        int about = payload.position() + HEAD_BYTES;
        if (head(payload).transactions() != 1) {
            return false;
        } else if (features(payload) == DEADLINE_FEATURE && payload.limit() > about && payload.get(about) == 0) {
            about++; // No effects stand before the transaction.
        } else if (features(payload) != 0) {
            return false;
        }
        return payload.limit() > about && payload.get(about) == COMMITS_DRAFT;
    }

    /// Returns the settings that an entry brings, if it brings any.
    public static Optional<StoreSettings> settings(ByteBuffer payload) {
        int start = payload.position();
        return payload.get(start + BEHIND_OFFSET) == SETTINGS
                ? Optional.of(SettingsCodec.decode(payload.slice(start + HEAD_BYTES, payload.remaining() - HEAD_BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)))
                : Optional.empty();
    }

    /// Returns the note that an entry brings, if it brings one.
    public static Optional<String> note(ByteBuffer payload) {
        int start = payload.position();
        return payload.get(start + BEHIND_OFFSET) == NOTE
                ? Optional.of(StandardCharsets.UTF_8
                        .decode(payload.duplicate().position(start + HEAD_BYTES))
                        .toString())
                : Optional.empty();
    }

    /// Decodes an entry.
    ///
    /// @param payload the whole payload, little-endian
    /// @param places says where the values of the entry lie
    /// @param sink receives the effects
    /// @throws IllegalArgumentException when the payload is not an entry that this build reads
    public static void decode(ByteBuffer payload, Places places, Sink sink) {
        Head head = head(payload);
        int start = payload.position();
        ByteBuffer source = payload.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        source.position(start + HEAD_BYTES);
        try {
            for (long left = features(payload) == 0 ? 0 : Varint.take(source); left > 0; left--) {
                sink.effect(requireOwn(EffectCodec.decode(source, payload, head.baseRevision(), 0, 0, places)));
            }
            for (int i = 0; i < head.transactions(); i++) {
                int about = source.get();
                long revision = head.baseRevision() + 1 + i;
                if (about == COMMITS_DRAFT && commitsDraft(payload)) {
                    places.draft(source.getLong(), Varint.take(source))
                            .forEach(revision, head.commitTime(), sink::effect);
                    for (long left = features(payload) == 0 ? 0 : Varint.take(source); left > 0; left--) {
                        sink.effect(requireOwn(EffectCodec.decode(source, payload, revision, 0, 0, places)));
                    }
                } else if (about == 0 || (about & ~NAMED) == AUTHORED) {
                    long author = about == 0 ? 0 : author(source, (about & NAMED) != 0, revision, sink);
                    long count = Varint.take(source);
                    for (int subRevision = 0; subRevision < count; subRevision++) {
                        sink.effect(EffectCodec.decode(source, payload, revision, subRevision, author, places));
                    }
                } else {
                    throw new IllegalArgumentException("a transaction with something unknown about it: " + about);
                }
            }
            switch (payload.get(start + BEHIND_OFFSET)) {
                case HORIZON -> sink.trimmed(Varint.take(source));
                case SETTINGS -> sink.configured(SettingsCodec.decode(source));
                case ADVANCE -> {
                    source.getLong();
                    sink.advanced(revisionAfter(payload));
                }
                case TRIM_STATE -> sink.trimStateChanged(TrimState.decode(source));
                case NOTE -> source.position(source.limit());
                default -> {}
            }
        } catch (BufferUnderflowException | ArithmeticException e) {
            throw new IllegalArgumentException("an entry of " + payload.remaining() + " bytes is cut off", e);
        }
        if (source.hasRemaining()) {
            throw new IllegalArgumentException(source.remaining() + " bytes stand behind an entry");
        }
    }

    private static Effect requireOwn(Effect effect) {
        if (!StoredKeys.isOwn(effect.storedKey())) {
            throw new IllegalArgumentException("an effect on a key outside of a transaction");
        }
        return effect;
    }

    /// Says where the values of an entry lie once it is on disk.
    public interface Places {
        /// Returns the place of a value whose bytes are in the entry.
        ///
        /// @param offset where the bytes begin in the payload
        /// @param bytes the value, or its compressed form
        Stored value(int offset, ByteBuffer bytes);

        /// Returns the place of a value that was uploaded before the entry.
        ///
        /// @throws IllegalArgumentException when the upload should be there and is not
        Stored uploaded(long upload, long length);

        /// Returns the draft that the entry commits.
        ///
        /// @param chunks how many chunks it has
        /// @throws IllegalArgumentException when the draft should be there and is not
        Draft draft(long id, long chunks);
    }

    private static long author(ByteBuffer source, boolean isNew, long revision, Sink sink) {
        Author author = Author.decode(source, isNew);
        if (isNew) {
            sink.named(author, revision);
        }
        return author.number();
    }
}
