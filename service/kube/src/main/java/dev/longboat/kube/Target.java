package dev.longboat.kube;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The running cluster that a plan is judged against and written to. It need not be the [Storage]
/// that has the past, so revisions of the two are never compared. Keys are named without their
/// common prefix. Every method may block. Confined to one thread.
public interface Target {
    /// A put that depends on the revision of its key, which is 0 if the key must not exist.
    record Write(String key, long expectedRevision, byte[] value) {}

    /// How a transaction has ended.
    enum Outcome {
        COMMITTED,
        /// A key has another revision, perhaps by an attempt whose response was lost.
        CONFLICT,
        /// It has too many bytes or operations.
        TOO_LARGE
    }

    /// Commits writes in a store of Longboat.
    ///
    /// @param keys gives the whole key for a name
    static Outcome commitIn(List<Write> writes, Function<String, Key> keys, Function<Transaction, Commit> store) {
        List<Condition> conditions = new ArrayList<>();
        List<Operation> puts = new ArrayList<>();
        for (Write write : writes) {
            Key key = keys.apply(write.key());
            conditions.add(Condition.on(key).revision(Condition.Is.EQUAL, write.expectedRevision()));
            puts.add(Operation.put(key, Value.wrap(write.value())));
        }
        return store.apply(new Transaction(conditions, puts, List.of())).succeeded()
                ? Outcome.COMMITTED
                : Outcome.CONFLICT;
    }

    /// Returns those of a few dozen keys that exist, with their values.
    List<Version> current(List<String> keys);

    /// Returns the keys of a folder and its subfolders, with their values. It must be closed.
    Stream<Version> currentIn(String folder);

    /// Commits all writes in one revision, or none.
    Outcome commit(List<Write> writes);

    /// Returns an object, if it exists.
    default Optional<Version> currentOf(ObjectKey key) {
        return current(List.of(key.key())).stream().findFirst();
    }

    /// Returns those of a few dozen objects that exist, by their keys.
    default Map<String, Version> currentByKey(Stream<ObjectKey> keys) {
        return current(keys.map(ObjectKey::key).toList()).stream()
                .collect(Collectors.toMap(Version::key, version -> version));
    }
}
