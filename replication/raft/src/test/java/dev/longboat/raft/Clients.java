package dev.longboat.raft;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Lookup;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.testkit.History;
import dev.longboat.testkit.KeyAnswer;
import dev.longboat.testkit.KeyCall;
import dev.longboat.testkit.RegisterModel;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimulatedCrash;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Clients that put, delete, swap and read a few keys at any node, many of them at once. What they
/// are told about each key must be linearizable (RA1, RA2), and the writes of one caller must keep
/// their order (RA10). Confined to the test's thread.
final class Clients {
    private static final KeyCall GET = new KeyCall.Get(Long.MAX_VALUE);
    private static final KeyAnswer NOTHING = new KeyAnswer(false, 0, Optional.empty());

    private final World world;
    private final Samples samples;
    private final Ledger ledger;
    private final Rot rot;
    private final List<Machine> machines;
    private final List<Register> registers =
            Stream.of("a", "b").map(Register::new).toList();
    private int calls;
    private int unanswered;
    private int failures;
    private boolean hasRemoteWrites = true;

    /// A caller for each store, with the revisions that its writes have made, by their numbers.
    private final Map<Store, Writer> writers = new WeakHashMap<>();

    private record Writer(Caller caller, NavigableMap<Integer, Long> revisions) {}

    /// A key with its history, and the value that some client has last seen.
    private static final class Register {
        private final Key key;
        private final History<KeyCall, KeyAnswer> history = new History<>();
        private Optional<String> seen = Optional.empty();

        Register(String name) {
            this.key = Key.of(name);
        }
    }

    Clients(World world, Ledger ledger, Rot rot, List<Machine> machines) {
        this.rot = rot;
        this.machines = machines;
        this.world = world;
        this.samples = world.samples();
        this.ledger = ledger;
    }

    boolean areAnswered() {
        return unanswered == 0;
    }

    /// Makes no more writes over a bad network, which may fail although the cluster is well.
    void endRemoteWrites() {
        hasRemoteWrites = false;
    }

    /// How many calls have failed.
    int failures() {
        return failures;
    }

    /// Returns the name of a new value, which will lie in a row, in an entry or in pieces.
    String drawValue() {
        return ++calls + "x" + (samples.oneIn(12) ? 4100 + samples.below(6000) : samples.oneOf(8, 8, 60, 700));
    }

    void write(Node node) {
        Register register = world.anyOf(registers);
        Key key = register.key;
        String value = drawValue();
        Operation put = new Operation.Put(key, NewValue.of(Values.of(value)));
        switch (samples.below(6)) {
            case 0 ->
                commit(
                        node,
                        register,
                        new KeyCall.Delete(),
                        Transaction.of(new Operation.Delete(KeyRange.only(key))),
                        Optional.empty());
            case 1, 2 -> {
                Condition same = register.seen
                        .map(old -> Condition.on(key).value(Condition.Is.EQUAL, Values.of(old)))
                        .orElse(Condition.on(key).isAbsent());
                commit(
                        node,
                        register,
                        new KeyCall.CompareAndSet(register.seen, value),
                        Transaction.when(same).then(put),
                        Optional.of(value));
            }
            case 3 -> {
                Operation range = new Operation.Range(KeyRange.prefix("none"), 1);
                commit(node, register, new KeyCall.Put(value), Transaction.of(put, range), Optional.of(value));
            }
            default -> commit(node, register, new KeyCall.Put(value), Transaction.of(put), Optional.of(value));
        }
    }

    private void commit(Node node, Register register, KeyCall call, Transaction transaction, Optional<String> value) {
        var asked = register.history.ask(calls, call);
        int number = calls;
        Writer writer = writers.computeIfAbsent(node.store(), _ -> new Writer(new Caller(), new TreeMap<>()));
        boolean isForwarded = node.status().role() != NodeStatus.Role.LEADING;
        boolean isRemote = hasRemoteWrites && samples.oneIn(4);
        await(
                isRemote
                        ? new RemoteWrite(world, machines, number, transaction).sendTo(node)
                        : node.store().core().commitAsync(transaction, writer.caller()),
                commit -> {
                    world.note(isForwarded ? "writes answered at a follower" : "writes answered", call);
                    register.history.told(asked, answer(commit));
                    if (commit.changed()) {
                        register.seen = value;
                        if (!isRemote) {
                            checkOrder(writer.revisions(), number, commit.revision());
                        }
                        ledger.changed(commit.revision(), Map.of(register.key, value));
                    }
                },
                failure -> {
                    boolean isUnknown = isUnknown(failure);
                    world.note(isUnknown ? "writes of unknown outcome" : "writes refused", call);
                    if (!isUnknown) {
                        register.history.refused(asked);
                    }
                });
    }

    private void checkOrder(NavigableMap<Integer, Long> revisions, int number, long revision) {
        Map.Entry<Integer, Long> earlier = revisions.lowerEntry(number);
        Map.Entry<Integer, Long> later = revisions.higherEntry(number);
        world.require(
                (earlier == null || earlier.getValue() < revision) && (later == null || revision < later.getValue()),
                () -> "write " + number + " has revision " + revision + ", between " + earlier + " and " + later);
        revisions.put(number, revision);
    }

    private static KeyAnswer answer(Commit commit) {
        if (!commit.changed()) {
            return NOTHING;
        }
        long ordinal = commit.results().getFirst() instanceof OperationResult.Put put
                ? put.written().ordinal()
                : 0;
        return new KeyAnswer(true, ordinal, Optional.empty());
    }

    /// Returns whether a call that has failed may have been done. The failure must be one that
    /// faults explain.
    boolean isUnknown(Throwable failure) {
        return switch (failure) {
            case CompletionException wrapped -> isUnknown(Objects.requireNonNull(wrapped.getCause()));
            case NotLeadingException lost -> lost.perhapsDone();
            case CorruptionException _ when rot.hasStruck() -> false;
            case StoreFailedException _, SimulatedCrash _ -> true;
            case StoreClosedException _, ResourceExhaustedException _, RevisionException _ -> false;
            default -> {
                world.violate("a call has failed: " + failure, failure);
                yield true;
            }
        };
    }

    /// Reads a key when a barrier has passed.
    void read(Node node) {
        Register register = world.anyOf(registers);
        var asked = register.history.ask(++calls, GET);
        await(
                node.barrier().thenApply(revision -> found(node.store().get(register.key, View.at(revision)))),
                answer -> {
                    register.seen = answer.value();
                    register.history.told(asked, answer);
                },
                failure -> {
                    isUnknown(failure);
                    register.history.refused(asked);
                });
    }

    /// Reads each key as a door does: from memory if it may, and otherwise by a call that waits.
    void readWaiting(Store store) {
        for (Register register : registers) {
            var asked = register.history.ask(++calls, GET);
            register.history.told(
                    asked,
                    found(
                            store.core().tryGet(register.key, View.NEWEST) instanceof Lookup.Found(var pair, var _)
                                    ? Optional.of(pair)
                                    : store.get(register.key)));
        }
    }

    private KeyAnswer found(Optional<KeyValue> found) {
        world.note("reads answered", found);
        return found.map(
                        pair -> new KeyAnswer(true, pair.version().ordinal(), Optional.of(Values.nameOf(pair.value()))))
                .orElse(NOTHING);
    }

    private <T> void await(CompletableFuture<T> future, Consumer<T> answered, Consumer<Throwable> failed) {
        unanswered++;
        var _ = future.whenComplete((answer, failure) -> {
            if (failure == null) {
                answered.accept(answer);
            } else {
                failures++;
                failed.accept(failure);
            }
            unanswered--;
        });
    }

    void checkHistories() {
        for (Register register : registers) {
            RegisterModel.check(register.history.invocations()).requireLinearizable();
        }
    }
}
