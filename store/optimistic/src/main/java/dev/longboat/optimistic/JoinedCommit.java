package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.api.internal.ValueContent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Evaluates a [Transaction] inside an [Attempt], by the rules of a store: all conditions are
/// checked before the first write, and no key is changed twice. Confined to the attempt's thread.
final class JoinedCommit {
    private final Attempt attempt;
    private final JoinedCalls calls;
    private final boolean keepsPrevious;
    private final Set<Key> changed = new HashSet<>();

    private JoinedCommit(Attempt attempt, boolean keepsPrevious) {
        this.attempt = attempt;
        this.calls = new JoinedCalls(attempt);
        this.keepsPrevious = keepsPrevious;
    }

    /// Returns the pending result. If it throws, it has written nothing.
    static Commit run(Attempt attempt, Transaction transaction) {
        if (!transaction.note().isEmpty()) {
            throw new IllegalStateException("a transaction with a note cannot be part of the running transaction:"
                    + " begin a change with that note before the outer one");
        }
        if (!transaction.author().isEmpty() || !transaction.leaseRights().equals(LeaseRights.ALL)) {
            throw Transactor.refusal("a commit with an author of its own");
        }
        JoinedCommit commit = new JoinedCommit(attempt, transaction.keepsPrevious());
        check(transaction, 1);
        OperationResult.Nested done =
                attempt.nested(same -> commit.plan(transaction).get());
        return Commit.pending(!commit.changed.isEmpty(), done.succeeded(), done.results());
    }

    /// Looks at both sides, so that a refusal does not depend on the data.
    private static void check(Transaction transaction, int depth) {
        if (depth > Transaction.DEPTH_MAX) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.TRANSACTION_TOO_DEEP,
                    "transactions are nested at most " + Transaction.DEPTH_MAX + " deep");
        }
        for (List<Operation> side : List.of(transaction.then(), transaction.otherwise())) {
            for (Operation operation : side) {
                if (operation instanceof Operation.Nested(Transaction inner)) {
                    check(inner, depth + 1);
                } else if (!(operation instanceof Operation.Put
                        || operation instanceof Operation.Increment
                        || operation instanceof Operation.Delete
                        || operation instanceof Operation.Get
                        || operation instanceof Operation.Range
                        || operation instanceof Operation.Count)) {
                    throw Transactor.refusal("a commit with an operation other than a put, a delete or a read");
                }
            }
        }
    }

    /// Checks the conditions now, and returns what runs the chosen operations.
    private Supplier<OperationResult.Nested> plan(Transaction transaction) {
        boolean holds = transaction.conditions().stream().allMatch(this::holds);
        List<Supplier<? extends OperationResult>> steps = new ArrayList<>();
        for (Operation operation : holds ? transaction.then() : transaction.otherwise()) {
            if (operation instanceof Operation.Nested(Transaction inner)) {
                steps.add(plan(inner));
            } else {
                steps.add(() -> apply(operation));
            }
        }
        return () -> new OperationResult.Nested(
                holds, steps.stream().<OperationResult>map(Supplier::get).toList());
    }

    private OperationResult apply(Operation operation) {
        return switch (operation) {
            case Operation.Put put -> put(put);
            case Operation.Increment increment -> increment(increment);
            case Operation.Delete delete -> delete(delete.keys());
            case Operation.Get read -> new OperationResult.Get(calls.get(read.key()));
            case Operation.Count count -> new OperationResult.Count(attempt.count(Span.of(count.keys())));
            case Operation.Range read -> {
                RangeQuery query = RangeQuery.of(read.keys()).limit(read.limit());
                try (RangeCursor cursor =
                        new JoinedCursor(attempt, read.order() == Order.DESCENDING ? query.reversed() : query)) {
                    yield new OperationResult.Range(cursor.stream().toList(), cursor.more());
                }
            }
            default -> throw new IllegalStateException("the check has let an operation pass that cannot join");
        };
    }

    /// A put reads its key only if the caller wants the previous version.
    private OperationResult put(Operation.Put put) {
        Write.Put write = Write.Put.of(put);
        Optional<KeyValue> previous = keepsPrevious ? calls.get(put.key()).map(JoinedCalls::loaded) : Optional.empty();
        change(put.key(), write);
        return new OperationResult.Put(write.pending(), previous, keepsPrevious);
    }

    private OperationResult increment(Operation.Increment increment) {
        byte[] key = increment.key().stored();
        Optional<KeyValue> old = attempt.getForUpdate(key);
        long sum = increment.addTo(old.map(KeyValue::value));
        Write.Put write = attempt.replacement(key, old, Long.toString(sum).getBytes(UTF_8));
        change(increment.key(), write);
        return new OperationResult.Increment(write.pending(), sum);
    }

    private OperationResult delete(KeyRange keys) {
        List<KeyValue> found = pairs(keys, keepsPrevious)
                .map(pair -> keepsPrevious ? JoinedCalls.loaded(pair) : pair)
                .toList();
        found.forEach(pair -> change(pair.key(), new Write.Delete(pair.key().stored())));
        return keepsPrevious ? new OperationResult.Delete(found) : new OperationResult.Delete(found.size());
    }

    private void change(Key key, Write write) {
        if (!changed.add(key)) {
            throw InvalidRequestException.duplicate(key);
        }
        attempt.write(write);
    }

    private Stream<KeyValue> pairs(KeyRange keys, boolean needsValues) {
        RangeQuery query = RangeQuery.of(keys);
        return keys.single()
                .map(key -> calls.get(key).stream())
                .orElseGet(() -> calls.range(needsValues ? query : query.withoutValues()));
    }

    private boolean holds(Condition condition) {
        Optional<Key> single = condition.keys().single();
        if (single.isEmpty()) {
            return pairs(condition.keys(), condition instanceof Condition.Content)
                    .allMatch(pair -> holds(condition, pair));
        }
        attempt.fence(single.get().stored());
        return calls.get(single.get())
                .map(pair -> holds(condition, pair))
                .orElseGet(() -> condition instanceof Condition.Numeric number
                        && number.is().holds(Long.compare(0, number.operand())));
    }

    private static boolean holds(Condition condition, KeyValue pair) {
        return switch (condition) {
            case Condition.Numeric number -> number.is().holds(order(number, pair.version()));
            case Condition.Content content -> content.is().holds(ValueContent.compare(pair.value(), content.operand()));
            case Condition.WrittenBy author -> {
                if (pair.version().isPending()) {
                    throw undecided(pair.key());
                }
                byte[] name = pair.version().author().getBytes(UTF_8);
                yield author.is()
                        .holds(Arrays.compareUnsigned(name, author.operand().getBytes(UTF_8)));
            }
        };
    }

    /// What the commit gives a pending version is at least 1, which decides a comparison with less.
    private static int order(Condition.Numeric number, KeyVersion version) {
        boolean isKnown = number.field() == Condition.Field.LEASE ? version.isLeaseKnown() : !version.isPending();
        if (!isKnown) {
            if (number.operand() >= 1) {
                throw undecided(version.key());
            }
            return 1;
        }
        return Long.compare(number.field().of(version), number.operand());
    }

    private static IllegalStateException undecided(Key key) {
        return new IllegalStateException("the running transaction has put " + key + ", and only its commit decides"
                + " what this condition compares: compare the value, or use exists or isAbsent");
    }
}
