package dev.longboat.classic;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.RefusedException;
import dev.longboat.engine.internal.shared.PurgeMark;
import dev.longboat.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/// Removes versions of keys, and reports the newest version that each key had. The keys are read
/// first, so that a removal whose answer cannot be given is refused and changes nothing (C6). The
/// removal is committed only if the keys have not changed since then. Otherwise it starts again.
/// Immutable.
///
/// @param store returns the store as the caller may use it by now
/// @param steps runs what may wait for the disk
/// @param connectionBudget that of the connection, which must have room for the answers
record Removals(Supplier<GuardedStore> store, Executor steps, ConnectionBudget connectionBudget) {
    /// How often a removal is tried while other writers change its keys.
    private static final int ATTEMPTS_MAX = 100;

    /// A removal that is ready to be committed.
    private record Attempt(Removed removed, Transaction transaction) {}

    /// Removes versions in one transaction. No thread waits for it.
    ///
    /// @param keys the keys, each only once
    /// @param operation makes the operation for a key that exists
    /// @return what was removed, which the caller of this method closes
    CompletableFuture<Removed> remove(Collection<Key> keys, Function<Key, Operation> operation) {
        CompletableFuture<Removed> done = new CompletableFuture<>();
        steps.execute(() -> attempt(keys, operation, 1, done));
        return done;
    }

    private void attempt(
            Collection<Key> keys, Function<Key, Operation> operation, int attempts, CompletableFuture<Removed> done) {
        try {
            Attempt attempt = prepare(keys, operation);
            if (attempt.removed().found().isEmpty()) {
                done.complete(attempt.removed());
                return;
            }
            var _ = store.get()
                    .commitAsync(attempt.transaction(), connectionBudget.caller())
                    .whenComplete((commit, thrown) -> {
                        if (thrown == null && commit.succeeded()) {
                            done.complete(attempt.removed());
                            return;
                        }
                        attempt.removed().close();
                        try {
                            if (thrown != null) {
                                done.completeExceptionally(thrown);
                            } else {
                                refuseAfter(attempts);
                                steps.execute(() -> attempt(keys, operation, attempts + 1, done));
                            }
                        } catch (RuntimeException e) {
                            done.completeExceptionally(e);
                        }
                    });
        } catch (RuntimeException e) {
            done.completeExceptionally(e);
        }
    }

    private Attempt prepare(Collection<Key> keys, Function<Key, Operation> operation) {
        GuardedSnapshot before = store.get().snapshot();
        try {
            Map<Key, KeyValue> found = new LinkedHashMap<>();
            List<Condition> conditions = new ArrayList<>();
            List<Operation> operations = new ArrayList<>();
            for (Key key : keys) {
                before.get(key).ifPresent(pair -> {
                    var _ = Texts.bytes(pair);
                    found.put(key, pair);
                    conditions.add(Condition.on(key)
                            .revision(Condition.Is.EQUAL, pair.version().revision()));
                    operations.add(operation.apply(key));
                });
            }
            Transaction removal = new Transaction(conditions, operations, List.of());
            Optional<Key> first = found.keySet().stream().findFirst();
            Removed removed = Removed.reserving(before, found, connectionBudget);
            return new Attempt(
                    removed,
                    first.map(key -> PurgeMark.omittedFrom(removal, key)).orElse(removal));
        } catch (RuntimeException e) {
            before.close();
            throw e;
        }
    }

    /// Throws if there have been as many attempts as are allowed.
    static void refuseAfter(int attempts) {
        if (attempts == ATTEMPTS_MAX) {
            String message = "others changed the same keys " + attempts + " times, so they were not removed";
            throw new RefusedException(ErrorReason.CONFLICT, message, "attempts", attempts);
        }
    }
}
