package dev.longboat.engine.internal.lsm;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Tells watches that their keys have changed, and remembers which keys the newest revisions
/// changed. It learns of a revision when that is durable, and before any reader can see it. It
/// holds no events. A watch costs a writer something only if it was up to date and one of its keys
/// is changed.
///
/// Safe for concurrent use. [#add] and [#wake] belong to the store-journal thread (during replay,
/// to the thread that opens the store).
public final class ChangeFeed {
    /// The most bytes that one pass over older revisions may take. However many passes there are,
    /// each may take at least one part in `PASSES_MAX` of the budget.
    private static final long PASS_BYTES_MAX = 4L << 20;

    private static final int PASSES_MAX = 256;

    private final long passesBytes;

    @GuardedBy("this")
    private final RecentChanges recent;

    @GuardedBy("this")
    private final Map<Long, Watcher> watchersByNumber = new LinkedHashMap<>();

    /// The watchers that have nothing unread.
    @GuardedBy("this")
    private final SyncedWatchers quiet = new SyncedWatchers();

    @GuardedBy("this")
    private long registered;

    /// The watchers to signal when the changes that were added can be seen.
    @GuardedBy("this")
    private List<Watcher> due = new ArrayList<>();

    /// The watchers that are in a pass over older revisions, and whose each of them is.
    @GuardedBy("this")
    private final Map<Watcher, Object> passes = new HashMap<>();

    /// The number of passes of each owner who has any.
    @GuardedBy("this")
    private final Map<Object, Integer> passesByOwner = new HashMap<>();

    /// @param bytesMax the memory for the newest revisions; passes over older ones may take as much
    ///     again
    /// @param next the revision that comes next
    ChangeFeed(long bytesMax, long next) {
        this.recent = new RecentChanges(bytesMax, next);
        this.passesBytes = bytesMax;
    }

    /// Adds the keys that a durable entry changed. The entry is about to become visible.
    ///
    /// @param storedKeys the keys that each transaction changed; each transaction took the next
    ///     revision. The arrays must not be changed any more
    synchronized void add(List<List<byte[]>> storedKeys) {
        for (List<byte[]> keys : storedKeys) {
            long revision = recent.end();
            recent.add(keys);
            for (int i = 0; i < keys.size() && !quiet.isEmpty(); i++) {
                for (Watcher each : quiet.take(keys.get(i))) {
                    if (each.minds(keys.get(i))) {
                        each.unread(revision);
                        due.add(each);
                    } else {
                        quiet.add(each);
                    }
                }
            }
        }
    }

    /// Passes over the revisions up to this one, which change nothing. Watchers with something
    /// unread then find it in the rows, like any that have fallen behind.
    synchronized void advanceTo(long revision) {
        if (revision >= recent.end()) {
            recent.restartAt(revision + 1);
        }
    }

    /// Signals the watchers of the changes that were added, because these can be seen now.
    void wake() {
        List<Watcher> woken;
        synchronized (this) {
            if (due.isEmpty()) {
                return;
            }
            woken = due;
            due = new ArrayList<>();
        }
        woken.forEach(Watcher::signal);
    }

    /// Signals every watcher, because the store has failed or is closed and no watcher must wait
    /// any longer.
    public void wakeAll() {
        List<Watcher> all;
        synchronized (this) {
            all = new ArrayList<>(watchersByNumber.values());
        }
        all.forEach(Watcher::signal);
    }

    /// Registers a watcher. From now on it is signalled when its keys change.
    public synchronized void register(Watcher watcher) {
        watcher.number(++registered);
        watchersByNumber.put(watcher.number(), watcher);
        if (watcher.isQuiet()) {
            quiet.add(watcher);
        }
    }

    public synchronized void unregister(Watcher watcher) {
        if (watchersByNumber.remove(watcher.number()) != null && watcher.isQuiet()) {
            quiet.remove(watcher);
        }
    }

    /// Returns the first revision that a watcher may not have read.
    ///
    /// @param next the revision before which everything has been reported
    /// @param revision the revision of the store, which was read before this call
    public synchronized long skipQuiet(Watcher watcher, long next, long revision) {
        return Math.max(next, Math.min(watcher.unread(), revision + 1));
    }

    /// Records that everything before `next` has been reported to a watcher.
    ///
    /// @return whether there may be more to read at once; otherwise the watcher will be signalled
    public synchronized boolean read(Watcher watcher, long next) {
        if (!watcher.isQuiet()) {
            watcher.unread(next >= recent.end() ? Watcher.NOTHING : next);
            if (watcher.isQuiet() && watchersByNumber.containsKey(watcher.number())) {
                quiet.add(watcher);
            }
        }
        return !watcher.isQuiet();
    }

    /// Whether nothing is unread by a watcher.
    public synchronized boolean isQuiet(Watcher watcher) {
        return watcher.isQuiet();
    }

    /// Returns the lowest revision whose changed keys are remembered.
    public synchronized long first() {
        return recent.first();
    }

    /// Returns whether a watcher may not have read a revision whose keys are no longer remembered.
    ///
    /// @param next the revision before which everything has been reported
    public synchronized boolean hasForgottenUnread(Watcher watcher, long next) {
        return Math.max(next, watcher.unread()) < recent.first();
    }

    /// Returns which keys in the range of a watcher were changed, for each revision from `first`
    /// on.
    ///
    /// @param revisionsMax the most revisions to return
    /// @return the revisions in order; empty when the keys of the first one are no longer
    ///     remembered
    public List<ChangedKeys> changed(Watcher watcher, long first, long last, int revisionsMax) {
        List<byte[][]> found = new ArrayList<>();
        synchronized (this) {
            if (first < recent.first()) {
                return List.of();
            }
            long end = Math.min(Math.min(last + 1, recent.end()), first + revisionsMax);
            for (long revision = first; revision < end; revision++) {
                found.add(recent.of(revision));
            }
        }
        List<ChangedKeys> changed = new ArrayList<>(found.size());
        for (int i = 0; i < found.size(); i++) {
            changed.add(ChangedKeys.within(first + i, found.get(i), watcher.from(), watcher.to()));
        }
        return changed;
    }

    /// Begins a pass over older revisions. The less memory passes have, the more of them a watch
    /// needs. So the only pass of an owner shares the memory with the other owners, however many
    /// passes these have.
    ///
    /// @param owner stands for whoever reads, and may do so by many watchers
    /// @return how many bytes of memory the pass may take
    public synchronized long beginPass(Watcher watcher, Object owner) {
        endPass(watcher); // Another thread may be closing the watch, and not have come to this yet.
        passes.put(watcher, owner);
        boolean isAlone = passesByOwner.merge(owner, 1, Integer::sum) == 1;
        return isAlone ? shareAmong(passesByOwner.size()) : passBytes();
    }

    /// Returns how many bytes of memory a pass may take now.
    public synchronized long passBytes() {
        return shareAmong(passes.size());
    }

    private long shareAmong(int count) {
        return Math.min(PASS_BYTES_MAX, passesBytes / Math.clamp(count, 1, PASSES_MAX));
    }

    public synchronized void endPass(Watcher watcher) {
        Object owner = passes.remove(watcher);
        if (owner != null) {
            passesByOwner.computeIfPresent(owner, (_, count) -> count == 1 ? null : count - 1);
        }
    }
}
