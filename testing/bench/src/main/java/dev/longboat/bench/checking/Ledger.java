package dev.longboat.bench.checking;

import dev.longboat.rig.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Knows what each key of one client may hold (F1). Confined to the client's thread, and handed
/// over between rounds.
///
/// Every write of a client has a number, and its values are made from that number. A key holds the
/// result of one write. As long as every outcome is known, there is only one candidate. Writes
/// whose answers never came add more candidates, in the order in which they were sent. The next
/// acknowledged write, or a reader that finds one of the candidates, leaves a single one again, or
/// several with the same bytes.
public final class Ledger {
    /// The state in which a write leaves a key. Immutable.
    ///
    /// @param absent whether the write removed the key
    public record Write(long number, boolean absent) {
        /// The state of a key before all writes.
        static final Write NONE = new Write(0, true);
    }

    private static final List<Write> NEVER_WRITTEN = List.of(Write.NONE);

    private final TreeMap<String, List<Write>> allowed = new TreeMap<>();

    /// The keys of each write in doubt that changes more than one key, by the number of the write.
    private final TreeMap<Long, List<String>> together = new TreeMap<>();

    private long lastNumber;

    /// Returns the number for the next write.
    public long nextNumber() {
        return ++lastNumber;
    }

    /// Enters a write that is about to be sent, after all writes that were entered before.
    public void intend(long number, List<Change> changes) {
        for (Change change : changes) {
            List<Write> more = new ArrayList<>(possible(change.key()));
            more.add(new Write(number, change.isDelete()));
            allowed.put(change.key(), List.copyOf(more));
        }
        if (changes.size() > 1) {
            together.put(number, changes.stream().map(Change::key).toList());
        }
    }

    /// Enters that the server has acknowledged a write as durable. From now on, no older state of
    /// its keys may be found.
    public void acknowledge(long number, List<Change> changes) {
        changes.forEach(change -> leave(change.key(), write -> write.number() >= number));
        together.remove(number);
    }

    /// Enters that the server has refused a write. Its result may never be found.
    public void refuse(long number, List<Change> changes) {
        changes.forEach(change -> leave(change.key(), write -> write.number() != number));
        together.remove(number);
    }

    /// Enters what a reader found under `key`. From now on, the key can only hold the result of a
    /// write that matches it; several match if their values have the same bytes.
    ///
    /// @return whether any possible write matches
    public boolean found(String key, Predicate<Write> matches) {
        return possible(key).stream().anyMatch(matches) && leave(key, matches);
    }

    /// Returns the writes whose results a reader of `key` may find, in the order in which they were
    /// sent.
    public List<Write> possible(String key) {
        return allowed.getOrDefault(key, NEVER_WRITTEN);
    }

    /// Returns the writes that happened to some of their keys and not to others. Call this when
    /// every key has been read. Afterwards no write is in doubt.
    public List<Long> torn() {
        List<Long> torn = together.entrySet().stream()
                .filter(write -> happened(write.getKey(), write.getValue()) && missed(write.getKey(), write.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        together.clear();
        return torn;
    }

    private boolean happened(long number, List<String> keys) {
        return keys.stream().anyMatch(key -> possible(key).stream().allMatch(write -> write.number() == number));
    }

    private boolean missed(long number, List<String> keys) {
        return keys.stream().anyMatch(key -> possible(key).stream().allMatch(write -> write.number() < number));
    }

    /// Returns every key for which a write was ever sent, in order.
    public List<String> keys() {
        return List.copyOf(allowed.keySet());
    }

    /// Returns the first existing keys that start with `prefix`, in order. Call this only while the
    /// outcome of every write is known.
    public List<String> present(String prefix, int limit) {
        return allowed.tailMap(prefix).entrySet().stream()
                .takeWhile(entry -> entry.getKey().startsWith(prefix))
                .filter(entry -> entry.getValue().stream().noneMatch(Write::absent))
                .limit(limit)
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean leave(String key, Predicate<Write> which) {
        allowed.put(key, possible(key).stream().filter(which).toList());
        return true;
    }
}
