package dev.longboat.engine.internal.site;

import dev.longboat.api.Condition;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Upload;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.read.ReadPath;
import dev.longboat.engine.internal.read.RewrittenVersion;
import dev.longboat.engine.internal.read.Salvage;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.Change;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Finishes the removals of a site, with work that may be too long for the store-journal thread.
///
/// - What lies beside a key and below its floor is purged.
/// - Of the writes that a site's register has kept, only the last one stays.
/// - After an erase, the best that is left of a key may be beside it. It gets a [RewrittenVersion].
///
/// Keys take turns, so that neither busy nor failing ones hold up the others. Confined to one
/// thread at a time.
final class RemovalCleanup {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine.Tidying");
    private static final int KEYS_MAX = 64;
    private static final long REST_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final SiteStore site;

    /// The notes of keys whose winner could not be read. They rest for a while, because each try
    /// may copy most of a long value.
    private final Set<KeyVersion> resting = new HashSet<>();

    /// When the first of these began to rest.
    private long restingNanos;

    private final Refusals refusals = new Refusals();

    /// The notes that the present round has not come to.
    private KeyRange ahead = SiteKeys.UNTIDY_ANY;

    /// The revision at which that round began. Notes that have been created since wait for the next
    /// one, or it might never end.
    private long begun;

    /// What a key needs.
    ///
    /// @param note the key of [SiteKeys#untidy] that asks for this, as it was read
    /// @param ordinal that of its last row
    /// @param liveRevision that of its newest version; 0 if it does not exist
    private record Chore(
            KeyValue note, Optional<Rank> floor, Optional<RewrittenVersion> reprise, long ordinal, long liveRevision) {
        /// Whether the value of its reprise is copied through the journal.
        boolean isLong() {
            return reprise.flatMap(RewrittenVersion::value)
                    .filter(value -> value.size() > Upload.GATHERED_BYTES_MAX)
                    .isPresent();
        }
    }

    /// The notes of keys for whose long reprise there was no room. Each try fills what room there
    /// is, so the pauses between them double.
    private static final class Refusals {
        private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
        private static final long PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

        private final Map<KeyVersion, ResourceExhaustedException> byNote = new LinkedHashMap<>();
        private long pauseNanos;
        private long endNanos;

        void add(KeyVersion note, ResourceExhaustedException why, long nowNanos) {
            if (byNote.isEmpty()) {
                pauseNanos = Math.clamp(2 * pauseNanos, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
            }
            endNanos = nowNanos + pauseNanos;
            byNote.put(note, why);
        }

        boolean contains(KeyVersion note) {
            return byNote.containsKey(note);
        }

        void endIfDue(long nowNanos) {
            if (nowNanos - endNanos >= 0) {
                byNote.clear();
            }
        }

        /// Fails as the first of these keys has. If there is none, the next pause is short again.
        void check() {
            if (!byNote.isEmpty()) {
                throw byNote.values().iterator().next();
            }
            pauseNanos = 0;
        }
    }

    RemovalCleanup(SiteStore site) {
        this.site = site;
    }

    /// Tidies some keys, and returns whether more may wait in this round.
    ///
    /// @throws ResourceExhaustedException when there is no room for a reprise, or was none at the
    ///     last try
    boolean step() {
        Clock clock = site.store().core().ports().clock();
        long now = clock.monotonicNanos();
        if (resting.isEmpty() || now - restingNanos >= REST_NANOS) {
            resting.clear();
            restingNanos = now;
        }
        refusals.endIfDue(now);
        KeyRange notes = ahead;
        begun = notes.equals(SiteKeys.UNTIDY_ANY) ? site.store().revision() : begun;
        ahead = SiteKeys.UNTIDY_ANY;
        List<Chore> chores = chores(notes);
        for (Chore chore : chores) {
            ahead = KeyRange.ofStored(KeyRange.only(chore.note().key()).storedTo(), notes.storedTo());
            SiteKeys keys = SiteKeys.owning(chore.note().key());
            chore.floor().ifPresent(floor -> purgeBelow(keys, floor));
            trimRegisters(keys);
            try {
                finish(keys.key(), chore);
            } catch (RevisionException _) {
                // The winner has been removed meanwhile, and the key is looked at again.
            } catch (CorruptionException e) { // The note stays, because damage can end.
                LOGGER.log(
                        System.Logger.Level.WARNING,
                        "a damaged version of {0} cannot become the newest; write the key again: {1}",
                        keys.key(),
                        e.getMessage());
                resting.add(chore.note().version());
            } catch (ResourceExhaustedException e) {
                if (!chore.isLong()) {
                    throw e;
                }
                refusals.add(chore.note().version(), e, clock.monotonicNanos());
            }
        }
        boolean hasMore = chores.size() == KEYS_MAX;
        ahead = hasMore ? ahead : SiteKeys.UNTIDY_ANY;
        if (!hasMore) {
            refusals.check();
        }
        return hasMore;
    }

    /// A key keeps its note if either lies in a damaged block, and holds up no other.
    private List<Chore> chores(KeyRange range) {
        ReadPath reads = site.store().core().parts().reads();
        ReadState read = reads.beginApplied();
        SiteKeyHistory history = SiteKeyHistory.of(read, 0, reads.values());
        Salvage salvage = reads.salvage(read);
        VersionReader reader = new VersionReader(salvage, read.reach(), read.revision(), View.NEWEST);
        List<Chore> chores = new ArrayList<>();
        try (ScanCursor notes =
                ScanCursor.liveUnlessForgotten(salvage, reader, reads.values(), range, Order.ASCENDING)) {
            while (chores.size() < KEYS_MAX && notes.next()) {
                KeyVersion note = notes.current().version();
                if (note.createRevision() <= begun && !resting.contains(note) && !refusals.contains(note)) {
                    salvage.attempt(() -> Optional.of(chore(notes.current(), history, read)))
                            .ifPresent(chores::add);
                }
            }
            return chores;
        } catch (IOException e) {
            throw Failures.ofRead(e);
        } finally {
            read.close();
        }
    }

    private static Chore chore(KeyValue note, SiteKeyHistory history, ReadState read) throws IOException {
        var _ = read.set().find(note.key().stored(), read.revision()); // Damage may hide its end.
        Key key = SiteKeys.owning(note.key()).key();
        Optional<Rank> floor = history.floor(key);
        Optional<RewrittenVersion> reprise = RewrittenVersion.neededBy(key, history);
        Optional<Change> last = read.set().find(key.stored(), read.revision());
        long ordinal = last.map(it -> it.at().ordinal()).orElse(0L);
        Optional<Held> live = history.topRow(key, View.NEWEST).filter(Held::isPut);
        return new Chore(note, floor, reprise, ordinal, live.map(Held::revision).orElse(0L));
    }

    private void purgeBelow(SiteKeys keys, Rank floor) {
        for (SiteKeys.Shelf shelf : SiteKeys.Shelf.values()) {
            purge(keys.below(shelf, floor));
        }
        purge(keys.contested(0, floor.ordinal()));
    }

    private void trimRegisters(SiteKeys keys) {
        try {
            if (site.store().sweep(keys.registers(SiteKeys.Register.KEPT_VALUE), new Sweep.Keep(1)) > 0) {
                var _ = site.store().sweep(keys.registers(SiteKeys.Register.KEPT), new Sweep.Keep(1));
            }
        } catch (CorruptionException e) {
            site.passBy(e);
        }
    }

    /// What a damaged block keeps from being purged is hidden by the floor, and only takes room.
    private void purge(KeyRange range) {
        try {
            var _ = site.store().sweep(range, new Sweep.Purge());
        } catch (CorruptionException e) {
            site.passBy(e);
        }
    }

    private void finish(Key key, Chore chore) {
        Key note = chore.note().key();
        List<Condition> unchanged = List.of(
                Condition.on(note)
                        .revision(Condition.Is.EQUAL, chore.note().version().revision()),
                Condition.on(key).revision(Condition.Is.EQUAL, chore.liveRevision()));
        Operation done = new Operation.Delete(KeyRange.only(note));
        Optional<RewrittenVersion> reprise = chore.reprise()
                .filter(it -> it.value().isPresent() || chore.liveRevision() != 0)
                .filter(_ -> chore.ordinal() < Rank.NUMBER_MAX);
        if (reprise.isEmpty()) {
            var _ = site.store().commit(new Transaction(unchanged.subList(0, 1), List.of(done), List.of()));
            return;
        }
        Update update = reprise.get().update(key, chore.ordinal() + 1);
        try (Upload upload = site.store().upload()) {
            NewValue value = reprise.get().value().map(upload::copy).orElse(NewValue.of(new byte[0]));
            Transaction again =
                    new Transaction(unchanged, List.of(done, new Operation.Merge(update, value, 0)), List.of());
            var _ = site.store().commit(again.by(SiteStore.authorOf(update, site.name())));
        }
    }
}
