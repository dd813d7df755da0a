package dev.longboat.engine.internal.salvage;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.TrimSettings;
import dev.longboat.engine.SalvageLoss;
import dev.longboat.engine.internal.lsm.ChangeTally;
import dev.longboat.engine.internal.lsm.ClockCorrections;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.PlacedEntry;
import dev.longboat.engine.internal.lsm.SecondSteps;
import dev.longboat.engine.internal.lsm.TimeIndex;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.ManifestState;
import dev.longboat.manifest.Past;
import dev.longboat.manifest.Restoration;
import dev.longboat.manifest.Totals;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.Draft;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Removals;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.TrimState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Turns the entries that are left into rows, and follows the horizon and the settings through
/// them. An entry holds effects and not requests, so it needs none of the entries before it.
/// Confined to one thread.
final class EntryReplay {
    /// Stands for a value whose map is lost. No segment has these bytes.
    private static final Stored NOWHERE = new Stored.Framed(new Pointer(Integer.MAX_VALUE, 1, 0, 1, 0));

    /// The revisions whose changes are all known from entries, or which have none.
    final Removals known = new Removals();

    /// These, and those of damaged entries that have evidently changed only keys of programs.
    final Removals knownOfUsers = new Removals();

    private final Inventory files;
    private final RowSorter rows;
    private final Losses losses;
    private final int inlineBytesMax;
    private final Applied applied;
    private final List<Restoration> restorations;

    private long index;
    private long revision = 1;
    private Totals totals = ManifestState.EMPTY.applied().totals();
    private SecondSteps steps = SecondSteps.unknown(0, 0);
    private long horizon;
    private StoreSettings settings;
    private TrimState trimState;
    private long features;
    private boolean lacksEntries;

    /// Whether an entry is missing after the last known settings.
    private boolean mayLackSettings;

    /// Whether missing entries may have led beyond [#revision].
    private boolean isAfterGap;

    EntryReplay(Inventory files, RowSorter rows, Losses losses, int inlineBytesMax) {
        this.files = files;
        this.rows = rows;
        this.losses = losses;
        this.inlineBytesMax = inlineBytesMax;
        this.applied = files.manifest.applied();
        this.horizon = files.manifest.entries().values().stream()
                .mapToLong(ManifestState.TableEntry::horizon)
                .reduce(applied.horizon(), Math::max);
        this.settings = applied.settings();
        this.trimState = applied.trimState();
        this.restorations = new ArrayList<>(files.manifest.state().past().restorations());
        know(0, 1);
        restorations.forEach(jump -> know(jump.backup() + 1, jump.resumed()));
    }

    private void know(long from, long to) {
        known.add(from, to);
        knownOfUsers.add(from, to);
    }

    /// Applies an entry with a higher index than all before it.
    ///
    /// @return false if its effects are lost with the chunks of its draft
    boolean apply(PlacedEntry entry) throws IOException {
        EntryCodec.Head head = EntryCodec.head(entry.payload());
        boolean isNew = entry.index() > applied.index();
        if (isNew) {
            reachManifest();
        }
        if (entry.index() != index + 1) {
            lacksEntries |= isNew;
            mayLackSettings |= isNew;
            isAfterGap = true;
        }
        if (head.baseRevision() >= revision) {
            if (!isAfterGap && head.baseRevision() > revision && !known.cover(head.baseRevision())) {
                // No entry is missing, so this is a restore of which the manifest no longer tells.
                restorations.add(new Restoration(revision, head.baseRevision(), head.commitTime()));
                know(revision + 1, head.baseRevision());
            }
            try {
                addRows(entry, head, isNew);
            } catch (IllegalArgumentException e) {
                losses.damage(entry.at().damaged(String.valueOf(e.getMessage())));
                return false;
            }
            revision = EntryCodec.revisionAfter(entry.payload());
            isAfterGap = false;
            if (revision > head.baseRevision()) {
                know(head.baseRevision() + 1, revision);
            }
            features |= EntryCodec.features(entry.payload());
            rows.spillIfFull();
        }
        index = entry.index();
        return true;
    }

    /// Goes on from where the manifest says that the tables end, unless entries have led further.
    private void reachManifest() {
        if (index <= applied.index()) {
            isAfterGap = false;
            index = applied.index();
            revision = applied.revision();
            totals = applied.totals();
        }
    }

    private void addRows(PlacedEntry entry, EntryCodec.Head head, boolean isNew) {
        Memtable memtable = rows.memtable();
        ChangeTally tally = new ChangeTally(memtable, totals, head);
        EntryCodec.decode(entry.payload(), new Places(entry, inlineBytesMax), new EntryCodec.Sink() {
            @Override
            public void effect(Effect effect) {
                tally.add(effect);
                if (files.wants(effect.storedKey(), effect.change().at().revision())) {
                    memtable.add(effect.storedKey(), effect.change());
                }
            }

            @Override
            public void named(Author author, long at) {
                memtable.add(author.storedKey(), author.row(new Moment(at, 0, 0, head.commitTime(), 0, 0)));
            }

            @Override
            public void trimmed(long to) {
                horizon = Math.max(horizon, to);
            }

            @Override
            public void configured(StoreSettings others) {
                if (isNew) {
                    boolean keepsMore = others.retention().versionsMax()
                            > settings.retention().versionsMax();
                    trimmed(keepsMore && !lacksEntries ? head.baseRevision() : 0);
                    settings = others;
                    mayLackSettings = false;
                    features |= others.compression().isPresent() ? ManifestState.COMPRESSED_VALUES : 0;
                }
            }

            @Override
            public void trimStateChanged(TrimState state) {
                trimState = isNew ? state : trimState;
            }
        });
        if (head.transactions() > 0) {
            if (head.commitTime() < totals.commitTime()) {
                var _ = new ClockCorrections(List.of()).with(memtable, head, totals.commitTime());
            }
            steps = TimeIndex.add(memtable, head, totals, isAfterGap ? SecondSteps.unknown(0, 0) : steps);
            totals = tally.end();
        }
    }

    /// Names the keys that a damaged entry seems to change. The damage may be in just those bytes,
    /// so this is only a hint beside the [Hole] that the entry leaves.
    void nameKeysOfDamaged(PlacedEntry entry) {
        List<Effect> effects = new ArrayList<>();
        try {
            EntryCodec.decode(entry.payload(), new Places(entry, 0), effects::add);
            noteIfOfProgramsAlone(entry, effects);
        } catch (RuntimeException _) {
            // The effects before the damage are hints all the same.
        }
        for (Effect effect : effects) {
            long at = effect.change().at().revision();
            if (entry.index() > applied.index() && at > files.lastRevision() && StoredKeys.isData(effect.storedKey())) {
                losses.key(
                        SalvageLoss.Kind.UNCERTAIN,
                        effect.storedKey(),
                        "the damaged revision " + at + " seems to have "
                                + (effect.change() instanceof Change.Put ? "put" : "deleted or trimmed") + " this key");
            }
        }
    }

    /// Damage that has turned a row about users into one of a program would have had to change both
    /// its keyspace and its key, and to leave all lengths right.
    private void noteIfOfProgramsAlone(PlacedEntry entry, List<Effect> effects) {
        EntryCodec.Head head = EntryCodec.head(entry.payload());
        boolean isNext = entry.index() == index + 1
                ? head.baseRevision() == revision
                : entry.index() == applied.index() + 1 && head.baseRevision() == applied.revision();
        if (isNext
                && head.transactions() > 0
                && effects.stream()
                        .map(Effect::storedKey)
                        .allMatch(key ->
                                StoredKeys.isData(key) && !Key.ofStored(key).startsWith(Key.of("who/")))) {
            knownOfUsers.add(head.baseRevision() + 1, head.baseRevision() + head.transactions());
        }
    }

    private record Places(PlacedEntry entry, int inlineBytesMax) implements EntryCodec.Places {
        @Override
        public Stored value(int offset, ByteBuffer bytes) {
            if (bytes.remaining() > inlineBytesMax) {
                return new Stored.Framed(Pointer.to(entry.at().plus(offset), entry.generation(), bytes));
            }
            byte[] copy = new byte[bytes.remaining()];
            bytes.duplicate().get(copy);
            return new Stored.Inline(copy);
        }

        @Override
        public Stored uploaded(long upload, long length) {
            try {
                return entry.maps().of(upload, length).value();
            } catch (IllegalArgumentException _) {
                return NOWHERE;
            }
        }

        @Override
        public Draft draft(long id, long chunks) {
            return entry.draft().committed(id, chunks);
        }
    }

    long lastIndex() {
        return index;
    }

    /// Returns how far the manifest and the entries together lead. To be called after the last one.
    ///
    /// A setting that may have been replaced must not delete history, so all is kept then.
    Applied end() {
        reachManifest();
        boolean endsEarly = revision < files.lastRevision();
        if (mayLackSettings || endsEarly) {
            settings = settings.withRetention(Retention.all());
        }
        if ((lacksEntries || endsEarly) && !trimState.equals(TrimState.NONE)) {
            trimState = trimState.with(TrimSettings.defaults(), horizon).withRules(List.of(), horizon);
        }
        return new Applied(Position.START, index, revision, totals, horizon, settings, trimState, "");
    }

    /// Whether an entry is missing between the manifest's state and the last entry.
    boolean lacksEntries() {
        return lacksEntries;
    }

    /// The features that the entries need.
    long features() {
        return features;
    }

    Past past() {
        return new Past(restorations);
    }
}
