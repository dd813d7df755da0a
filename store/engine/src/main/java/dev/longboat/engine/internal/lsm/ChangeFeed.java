package dev.longboat.engine.internal.lsm;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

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
    private final LongAdder passedKeysTotal = new LongAdder();

    @GuardedBy("this")
    private final RecentChanges recent;

    @GuardedBy("this")
    private final Map<Long, Watcher> watchersByNumber = new LinkedHashMap<>();

    /// The watchers that have nothing unread.
    @GuardedBy("this")
    private final SyncedWatchers quiet = new SyncedWatchers();

    @GuardedBy("this")
    private long registered;

    @GuardedBy("this")
    private boolean isSorting;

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

    /// Returns which keys in the range of a watcher were changed, from `first` on. Revisions that
    /// changed none of them are left out, except the last one that was searched.
    ///
    /// @param revisionsMax about how many revisions to look at one by one
    /// @return the revisions in order; empty when the keys of the first one are no longer
    ///     remembered
    public List<ChangedKeys> changed(Watcher watcher, long first, long last, int revisionsMax) {
        List<SortedChanges> runs;
        long end;
        synchronized (this) {
            if (first < recent.first()) {
                return List.of();
            }
            runs = recent.runs();
            end = Math.min(last + 1, recent.end());
        }
        List<ChangedKeys> changed = new ArrayList<>();
        long next = first;
        long left = revisionsMax;
        for (int run = 0; run <= runs.size() && next < end && left > 0; run++) {
            boolean isSorted = run < runs.size();
            long to = isSorted ? Math.min(runs.get(run).end(), end) : end;
            if (next >= to) {
                continue;
            }
            Optional<List<ChangedKeys>> found = isSorted ? runs.get(run).find(watcher, next, to - 1) : Optional.empty();
            if (found.isPresent()) {
                changed.addAll(found.get());
                left -= found.get().size();
                next = to;
            } else {
                int scanned = scan(watcher, next, Math.min(to, next + left), changed);
                next += scanned;
                left = next < to ? 0 : left - scanned;
            }
        }
        if (next > first && (changed.isEmpty() || changed.getLast().revision() < next - 1)) {
            changed.add(new ChangedKeys(next - 1, List.of()));
        }
        return changed;
    }

    /// Looks at every key of some revisions, and adds those of a watcher to `changed`.
    ///
    /// @return how many revisions these were; none if the first has been forgotten meanwhile
    private int scan(Watcher watcher, long first, long end, List<ChangedKeys> changed) {
        List<byte[][]> revisions = new ArrayList<>();
        boolean isUnsorted;
        synchronized (this) {
            isUnsorted = first >= recent.firstUnsorted();
            for (long revision = first; revision < end && first >= recent.first(); revision++) {
                revisions.add(recent.of(revision));
            }
        }
        long passed = 0;
        for (int i = 0; i < revisions.size(); i++) {
            ChangedKeys own = ChangedKeys.within(first + i, revisions.get(i), watcher.from(), watcher.to());
            passed += revisions.get(i).length - own.storedKeys().size();
            if (!own.storedKeys().isEmpty()) {
                changed.add(own);
            }
        }
        passedKeysTotal.add(passed);
        if (passed > 0 && isUnsorted) {
            sortIfDue(passed);
        }
        return revisions.size();
    }

    /// Makes one more run if watches have passed over enough keys. No writer waits for that. Runs
    /// of about one size are merged, so that there are few.
    private void sortIfDue(long passedKeys) {
        List<SortedChanges> runs;
        List<byte[][]> unsorted;
        long first;
        long runBytesMax;
        synchronized (this) {
            if (!recent.notePassed(passedKeys) || isSorting) {
                return;
            }
            runs = new ArrayList<>(recent.runs());
            first = recent.firstUnsorted();
            unsorted = recent.unsorted();
            runBytesMax = recent.runBytesMax();
            isSorting = true;
        }
        try {
            SortedChanges run = SortedChanges.of(first, unsorted);
            while (!runs.isEmpty()
                    && runs.getLast().heapBytes() <= Math.min(2 * run.heapBytes(), runBytesMax - run.heapBytes())) {
                run = runs.removeLast().followedBy(run);
            }
            runs.add(run);
            synchronized (this) {
                recent.sorted(runs);
            }
        } finally {
            synchronized (this) {
                isSorting = false;
            }
        }
    }

    /// Returns how many changes of other keys all watches have passed over one by one.
    long passedKeysTotal() {
        return passedKeysTotal.sum();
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
