package dev.longboat.optimistic;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Outcome;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.concurrent.Transacted;
import dev.longboat.concurrent.UndecodableEntryException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A change of one key outside a transaction. The store itself tests the key, adds to it, or
/// returns its old value. So the change takes one round trip, has no conflicts, and shares its sync
/// with others of the same key. Immutable.
record DirectWrite(StorePort port, Key key) {
    /// A store that cannot add is asked again after so many increments. It may have been upgraded.
    private static final int PLAIN_INCREMENTS = 1000;

    /// A failure to read the old value of a write that is done.
    private static final class OldValueLostException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final Kind kind;

        OldValueLostException(Key key, StoreException cause) {
            super("the key " + key + " was written, but its old value cannot be read: " + cause.getMessage(), cause);
            this.kind = cause.kind();
        }

        @Override
        public Kind kind() {
            return kind;
        }

        @Override
        public Outcome outcome() {
            return Outcome.APPLIED;
        }
    }

    private Commit commit(Transaction transaction) {
        return port.transactor().direct(port, key.stored(), () -> port.store().commit(transaction), Commit::changed);
    }

    void put(Operation.Put put) {
        port.transactor().direct(port, key.stored(), () -> port.store().put(put), written -> true);
    }

    /// Returns whether the key existed.
    boolean delete() {
        return port.transactor().direct(port, key.stored(), () -> port.store().delete(key), existed -> existed);
    }

    boolean putIfAbsent(Operation.Put put) {
        port.transactor().refuseOnALock(put.lease());
        return commit(new Transaction(List.of(Condition.on(key).isAbsent()), List.of(put), List.of()))
                .succeeded();
    }

    /// Returns the pair that has kept a put out, if there is one.
    Optional<KeyValue> getOrPut(Operation.Put put) {
        Commit commit = commit(orGet(List.of(Condition.on(key).isAbsent()), put));
        return commit.succeeded() ? Optional.empty() : pairOf(commit);
    }

    /// Puts or deletes the key, and returns its old value as `decoding` reads it.
    <V> Optional<V> exchange(Operation write, Function<KeyValue, V> decoding) {
        return exchange(false, lease -> write, decoding);
    }

    /// Like [#exchange], but only if the key exists. It keeps its lease.
    <V> Optional<V> replace(byte[] value, Function<KeyValue, V> decoding) {
        return exchange(true, lease -> putOn(lease, value), decoding);
    }

    /// A write may end a lease or a lock, and so could not be taken back. Therefore the value of a
    /// key with a lease is decoded first, which takes a second round trip.
    ///
    /// @param write gets the lease of the key
    private <V> Optional<V> exchange(boolean mustExist, LongFunction<Operation> write, Function<KeyValue, V> decoding) {
        Condition hasNoLease = Condition.on(key).lease(Condition.Is.EQUAL, 0);
        while (true) {
            Commit commit = commit(orGet(
                    mustExist ? List.of(hasNoLease, Condition.on(key).exists()) : List.of(hasNoLease), write.apply(0)));
            if (commit.succeeded()) {
                return decoded(commit, decoding);
            }
            for (Optional<KeyValue> found = pairOf(commit); found.isPresent(); found = pairOf(commit)) {
                Optional<V> old = found.map(decoding);
                KeyVersion seen = found.get().version();
                commit = commit(orGet(
                        List.of(Condition.on(key).revision(Condition.Is.EQUAL, seen.revision())),
                        write.apply(seen.lease())));
                if (commit.succeeded()) {
                    return old;
                }
            }
            if (mustExist) {
                return Optional.empty();
            }
        }
    }

    /// Replaces the value, or deletes the key for null, if the key passes a test.
    ///
    /// @param passing a value that is known to pass it
    boolean replaceIf(Predicate<KeyValue> test, byte[] passing, byte @Nullable [] value) {
        Commit commit = commit(keepingLease(Condition.on(key).value(Condition.Is.EQUAL, passing), value, 0));
        while (!commit.succeeded()) {
            KeyValue found = pairOf(commit).filter(test).orElse(null);
            if (found == null) {
                return false;
            }
            Condition isUnchanged = Condition.on(key)
                    .revision(Condition.Is.EQUAL, found.version().revision());
            commit = commit(keepingLease(isUnchanged, value, found.version().lease()));
        }
        return true;
    }

    /// @param value null deletes the key
    /// @param lease the one that the key is thought to have
    private Transaction keepingLease(Condition condition, byte @Nullable [] value, long lease) {
        if (value == null) {
            return orGet(List.of(condition), Operation.delete(key));
        }
        return orGet(List.of(condition, Condition.on(key).lease(Condition.Is.EQUAL, lease)), putOn(lease, value));
    }

    private Operation putOn(long lease, byte[] value) {
        port.transactor().refuseOnALock(lease);
        return new Operation.Put(key, NewValue.of(value), lease);
    }

    private Transaction orGet(List<Condition> conditions, Operation write) {
        return new Transaction(conditions, List.of(write), List.of(Operation.get(key)), true, "");
    }

    /// Returns what the key had before a commit of one operation.
    private static Optional<KeyValue> pairOf(Commit commit) {
        return switch (commit.results().getFirst()) {
            case OperationResult.Put put -> put.previous();
            case OperationResult.Delete delete -> delete.previous().stream().findFirst();
            case OperationResult other -> ((OperationResult.Get) other).found();
        };
    }

    /// Only the caller's codec can tell that the old value is not its own. The write is then taken
    /// back, so that the call that throws has destroyed nothing.
    private <V> Optional<V> decoded(Commit commit, Function<KeyValue, V> decoding) {
        Optional<KeyValue> old = pairOf(commit);
        try {
            return old.map(decoding);
        } catch (UndecodableEntryException e) {
            try {
                takeBack(commit, e.bytes());
            } catch (StoreException stays) {
                stays.addSuppressed(e);
                throw new OldValueLostException(key, stays);
            }
            throw e;
        } catch (StoreException e) {
            throw new OldValueLostException(key, e);
        }
    }

    /// A later write of the key stays.
    private void takeBack(Commit commit, byte[] value) {
        long written = commit.results().getFirst() instanceof OperationResult.Put ? commit.revision() : 0;
        commit(Transaction.when(Condition.on(key).revision(Condition.Is.EQUAL, written))
                .then(putOn(0, value)));
    }

    /// If the store refuses to add, a function does it. That works at a store of release 1.5.0, and
    /// throws the exceptions of `TypedStore.increment` for a bad value.
    Transacted<Long> increment(long delta) {
        AtomicInteger plain = port.transactor().plainIncrements;
        boolean asksStore = plain.get() <= 0 || plain.decrementAndGet() < 0;
        if (asksStore) {
            try {
                Commit commit = commit(Transaction.of(new Operation.Increment(key, delta)));
                return new Transacted<>(
                        ((OperationResult.Increment) commit.results().getFirst()).sum(), commit.revision());
            } catch (StoreException e) {
                if (e.outcome() != Outcome.NOT_APPLIED
                        || (e.kind() != StoreException.Kind.INVALID && e.kind() != StoreException.Kind.CONFLICT)) {
                    throw e;
                }
            }
        }
        Transacted<Long> sum =
                port.transactor().run(port, true, attempt -> new JoinedCalls(attempt).increment(key, delta));
        if (asksStore) {
            plain.set(PLAIN_INCREMENTS);
        }
        return sum;
    }
}
