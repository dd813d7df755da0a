package dev.longboat.engine.internal.read;

import dev.longboat.api.Freshness;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.PointInTime;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Lookup;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.SecondSteps;
import dev.longboat.engine.internal.lsm.StoredValue;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.TimeIndex;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.manifest.Past;
import dev.longboat.rows.Change;
import dev.longboat.rows.FormerLease;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Reach;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.NotCachedException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/// Where every read of a store begins: it waits until this node is recent enough, and then holds a
/// [ReadState]. Safe for concurrent use. Lifetime: borrows its parts.
///
/// @param space knows whether a read keeps files whose disk space is needed
/// @param damage hears of the damage that a [Salvage] passes by
public record ReadPath(
        AppliedState state,
        ValueReader values,
        SpaceGuard space,
        ReadBarrier barrier,
        Salvage.Listener damage,
        ClockCheck clockCheck) {
    /// The most bytes that the keys of a lease may take in one answer.
    private static final long HELD_BYTES_MAX = 1 << 20;

    /// Begins a read. If the view has no revision, the read sees everything that was acknowledged
    /// before, and this may wait until it has been applied here.
    public ReadState begin(View view) {
        if (view.revision() == 0) {
            barrier.awaitCurrent();
        } else {
            barrier.awaitRevision(view.revision());
        }
        return beginHere(view);
    }

    /// Begins a read of the newest revision that this node has. Other nodes may be further.
    public ReadState beginApplied() {
        barrier.awaitRevision(0);
        return beginHere(View.NEWEST);
    }

    /// Begins a read of what this node has applied.
    ///
    /// The revision is read before the set is held. A set has all rows up to any revision that was
    /// published before it was taken, but not the rows of later memtables. A set whose tables go
    /// beyond the revision is not used, because its merges may have left out rows that the revision
    /// still sees, nor one from which newer rows may have been dropped. The reach is read last, so
    /// that it is at least as recent as the merges of the set.
    public ReadState beginHere(View view) {
        while (true) {
            long revision = state.revision();
            TableSet set = state.hold();
            Reach reach = state.reach();
            if (Math.max(set.flushedRevision(), reach.horizonMax()) <= revision) {
                try {
                    checkReadable(view, revision, reach, state.past());
                    return new ReadState(state, revision, set, reach, state.totals());
                } catch (RevisionException e) {
                    state.release(set);
                    throw e;
                }
            }
            state.release(set);
        }
    }

    /// Does what `StoreCore.canAnswer` says.
    public boolean canAnswer(View view, Freshness wanted) {
        return barrier.isCurrent() || (barrier.isFresh(wanted) && state.revision() >= view.revision());
    }

    /// Returns the rows of a read without the damaged blocks of its tables.
    public Salvage salvage(ReadState read) {
        return new Salvage(read.set(), damage);
    }

    /// Looks for a key in the memory of this node, and never at the disk.
    public Lookup tryGetHere(Key key, View view) {
        if (key.isIn(Keyspace.DATA)) {
            barrier.checkServesData();
        }
        try (ReadState read = beginHere(view)) {
            if (!(view.bound() instanceof View.Unbounded)) {
                return new Lookup.OnDisk();
            }
            Optional<Change> found = read.set().findInMemory(key.stored(), read.revision());
            if (!view.isNewest()) { // Transactions read at a revision, and mostly what is still current.
                return found.orElse(null) instanceof Change.Put put
                                && put.at().revision() <= view.revision()
                                && read.reach().of(key.stored()).horizon() <= view.revision()
                        ? loaded(key, put, view.revision())
                        : new Lookup.OnDisk();
            }
            return switch (found.orElseGet(() -> new Change.Delete(Moment.NEVER))) {
                case Change.Put put -> loaded(key, put, read.revision());
                case Change.Delete _ -> new Lookup.Absent(read.revision());
                case Change.Removal _ -> new Lookup.OnDisk();
            };
        } catch (NotCachedException _) {
            return new Lookup.OnDisk();
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    private Lookup loaded(Key key, Change.Put put, long revision) {
        KeyValue pair = values.pair(key.stored(), put);
        Value value = StoredValue.of(pair).loadedIfCached();
        return value.isLoaded() ? new Lookup.Found(new KeyValue(pair.version(), value), revision) : new Lookup.OnDisk();
    }

    private static void checkReadable(View view, long newest, Reach reach, Past past) {
        if (view.revision() > newest) {
            throw RevisionException.future(view.revision(), newest);
        }
        if (view.revision() > 0 && view.revision() < reach.horizon()) {
            throw RevisionException.trimmed(view.revision(), reach.horizon());
        }
        past.checkKnown(view.revision());
    }

    /// Does what `Store.findRevision` says.
    public PointInTime findRevision(long millis) {
        barrier.awaitCurrent();
        return readTimes((read, steps) -> {
            if (read.known(millis) != millis) { // A wrong clock also makes recent times seem old, and coarse.
                clockCheck.checkMapped(millis, TimeIndex.from(read, millis), read.set());
            }
            clockCheck.checkMapped(millis, TimeIndex.from(read, read.known(millis)), read.set());
            PointInTime found = TimeIndex.at(read, steps, millis);
            long oldest = Math.max(1, read.reach().horizon());
            if (found.revision() < oldest) {
                throw RevisionException.trimmedTime(oldest);
            }
            state.past().checkKnown(found.revision(), millis);
            return found;
        });
    }

    /// Reads the time index.
    @FunctionalInterface
    interface TimeReading<T> {
        T read(ReadState read, SecondSteps steps) throws IOException;
    }

    /// Gives a reading what this node has applied, and the steps of the last second of that.
    <T> T readTimes(TimeReading<T> reading) {
        while (true) {
            try (ReadState read = beginHere(View.NEWEST)) {
                SecondSteps steps = state.steps();
                if (steps.first() <= read.revision()) {
                    return reading.read(read, steps);
                }
            } catch (IOException e) {
                throw Failures.ofRead(e);
            }
            Thread.onSpinWait(); // The first entry of a second is being applied.
        }
    }

    /// Returns the lease of a version, if that has ended early because its last key has left it.
    public Optional<FormerLease> formerLease(KeyVersion version) {
        try (ReadState read = begin(View.NEWEST)) {
            return FormerLease.of(version.lease(), version.revision(), read.set());
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    public HeldKeys heldKeys(Lease lease, byte[] after, int keysMax) {
        barrier.checkServesData();
        byte[] from = after.length == 0 ? after : Arrays.copyOf(after, after.length + 1);
        try (ReadState read = begin(View.NEWEST);
                LeaseRows.Keys keys = new LeaseRows.Keys(read.set(), read.revision(), lease, from)) {
            VersionReader reader = read.reader(View.NEWEST);
            LeaseRows.Holding holding = key -> reader.find(key.stored())
                    .filter(put -> lease.holds(put.of(key, "")))
                    .isPresent();
            return keys.held(holding, keysMax, HELD_BYTES_MAX, Integer.MAX_VALUE);
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }
}
