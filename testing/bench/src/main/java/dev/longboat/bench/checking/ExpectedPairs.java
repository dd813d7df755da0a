package dev.longboat.bench.checking;

import dev.longboat.api.Value;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Held;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// The pairs that one client must find, because no other client writes them. It enters the client's
/// writes in a [Ledger], and compares with that what readers find. Confined to one thread at a
/// time, handed over between rounds.
public final class ExpectedPairs {
    /// Returns the value that a write gives to a key. The same key and number always have the same
    /// value.
    public interface Values {
        Value of(String key, long number);
    }

    /// A write that was sent, with its future answer.
    public record Sent(long number, List<Change> changes, CompletableFuture<Answer> answer) {}

    private final String prefix;
    private final Values values;
    private final Tally tally;
    private final Ledger ledger = new Ledger();

    /// @param prefix the start of all keys of this client, which no other client uses
    /// @param tally  counts the writes, the comparisons and the violations
    public ExpectedPairs(String prefix, Values values, Tally tally) {
        this.prefix = prefix;
        this.values = values;
        this.tally = tally;
    }

    public String prefix() {
        return prefix;
    }

    public Ledger ledger() {
        return ledger;
    }

    // ---- Writes ----

    public Sent set(Connection connection, String key) {
        return send(connection, number -> List.of(Change.set(key, values.of(key, number))));
    }

    public Sent delete(Connection connection, String key) {
        return send(connection, _ -> List.of(Change.delete(key)));
    }

    /// Sends a write.
    ///
    /// @param changes returns the changes that the write with a given number makes
    public Sent send(Connection connection, LongFunction<List<Change>> changes) {
        long number = ledger.nextNumber();
        List<Change> made = changes.apply(number);
        ledger.intend(number, made);
        return new Sent(number, made, connection.write(made));
    }

    /// Waits for the answer to a write, and enters it in the ledger. Writes must be settled in the
    /// order in which they were sent.
    public Answer settle(Sent sent) {
        Answer answer = sent.answer().join();
        switch (answer) {
            case Answer.Done done
            when done.changed() || sent.changes().getFirst().isDelete() -> {
                ledger.acknowledge(sent.number(), sent.changes());
                tally.acknowledged(sent.changes().size());
            }
            case Answer.Done _, Answer.Unreached _ -> ledger.refuse(sent.number(), sent.changes());
            case Answer.Refused _ -> {
                ledger.refuse(sent.number(), sent.changes());
                tally.refused();
            }
            case Answer.Unknown _ -> tally.doubted();
        }
        return answer;
    }

    /// Enters that the store has acknowledged the removal of every key.
    public void cleared() {
        List<Change> removed = present().stream().map(Change::delete).toList();
        long number = ledger.nextNumber();
        ledger.intend(number, removed);
        ledger.acknowledge(number, removed);
        tally.acknowledged(removed.size());
    }

    // ---- Reads ----

    /// Returns the keys that exist, in order. Call this only while the outcome of every write is
    /// known.
    public List<String> present() {
        return ledger.present(prefix, Integer.MAX_VALUE);
    }

    public boolean isThere(String key) {
        return !ledger.possible(key).getFirst().absent();
    }

    /// Checks what a reader found under a key, and enters it as what the key holds.
    public void found(String key, Optional<Value> value) {
        List<Ledger.Write> possible = ledger.possible(key);
        expect(
                ledger.found(key, write -> isOf(key, value, write)),
                () -> key + " holds " + describe(value) + " instead of one of " + possible);
    }

    /// Lists the pairs whose keys start with `start`, and checks their values.
    ///
    /// @return their keys, in the order of the list
    public List<String> scan(Connection connection, String start) {
        List<String> keys = new ArrayList<>();
        connection.scan(start, (key, value) -> {
            keys.add(key);
            found(key, Optional.of(value));
        });
        return keys;
    }

    /// Reads a key, and checks its value.
    public void read(Connection connection, String key) {
        found(key, connection.read(key).join().map(Held::value));
    }

    /// Checks a list of all keys that a reader found.
    public void foundKeys(List<String> keys) {
        foundKeys(prefix, keys);
    }

    /// Checks a list of all keys starting with `start` that a reader found.
    public void foundKeys(String start, List<String> keys) {
        List<String> present = ledger.present(start, Integer.MAX_VALUE);
        expect(
                keys.equals(present),
                () -> keys.size() + " keys start with " + start + " instead of the " + present.size() + " written");
    }

    /// Returns whether a read of this key finds this after the given write.
    public boolean isOf(String key, Optional<Value> found, Ledger.Write write) {
        return found.equals(leftBy(key, write));
    }

    /// Returns how many keys may hold one of several values. Different writes may leave the same:
    /// nothing, or the same few bytes.
    public long inDoubt() {
        return ledger.keys().stream().filter(this::isInDoubt).count();
    }

    private boolean isInDoubt(String key) {
        List<Ledger.Write> writes = ledger.possible(key);
        return writes.size() > 1
                && writes.stream().map(write -> leftBy(key, write)).distinct().count() > 1;
    }

    private Optional<Value> leftBy(String key, Ledger.Write write) {
        return write.absent() ? Optional.empty() : Optional.of(values.of(key, write.number()));
    }

    public static String describe(Optional<Value> found) {
        return found.map(value -> value.size() + " bytes " + value).orElse("nothing");
    }

    public void expect(boolean holds, Supplier<String> otherwise) {
        tally.compared(holds, () -> prefix + ": " + otherwise.get());
    }
}
