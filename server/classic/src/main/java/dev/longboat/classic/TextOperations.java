package dev.longboat.classic;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Lookup;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Keys;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Carries out the commands of the text protocol, all except DUMP. Safe for concurrent use.
final class TextOperations {
    private static final byte[] OK = ascii("OK");
    private static final byte[] ALREADY_EXISTS = ascii("ALREADY_EXISTS");
    private static final byte[] NOT_FOUND = ascii("NOT_FOUND");
    private static final byte[] NULL = ascii("NULL");
    private static final byte[] INVALID_COMMAND = ascii("INVALID_COMMAND");

    /// The longest value that is checked on an event loop. Longer ones are left to the readers.
    private static final int PROMPT_BYTES_MAX = 16 << 10;

    private final CallResources resources;
    private final ConnectionBudget budget;
    private final CallStatistics statistics;
    private final Supplier<GuardedStore> store;

    /// @param store gives the store as the caller may use it now
    TextOperations(CallResources resources, ConnectionBudget budget, Supplier<GuardedStore> store) {
        this.resources = resources;
        this.store = store;
        this.budget = budget;
        this.statistics = resources.statistics();
    }

    /// Returns the answer to a command that failed: `ERROR REASON in words`, on one line.
    static byte[] shown(Failure failure) {
        String unknown = failure.isPerhapsApplied() ? " (it may have been applied)" : "";
        return ("ERROR " + failure.reason() + " " + failure.message().replaceAll("\\s", " ") + unknown)
                .getBytes(StandardCharsets.UTF_8);
    }

    /// Begins to carry out a command, and must not wait.
    ///
    /// @param line whether the answer must be a single line
    /// @param answer gets the answer once, on any thread
    void start(TextCommand command, boolean line, Consumer<byte[]> answer) {
        try {
            switch (command) {
                case TextCommand.Post(byte[] key, byte[] value) -> put(Keys.of(key), value, false, answer);
                case TextCommand.Put(byte[] key, byte[] value) -> put(Keys.of(key), value, true, answer);
                case TextCommand.Delete delete ->
                    write(
                            Transaction.of(new Operation.Delete(KeyRange.only(Keys.of(delete.key())))),
                            0,
                            commit -> commit.changed() ? OK : NOT_FOUND,
                            statistics.deletes(),
                            answer);
                case TextCommand.Get get -> get(Keys.of(get.key()), line, answer);
                case TextCommand.Invalid _ -> answer.accept(INVALID_COMMAND);
                case TextCommand.Refused(Failure failure) -> fail(failure, answer);
                case TextCommand.Dump _, TextCommand.Hopeless _ ->
                    throw new IllegalStateException("the connection answers this command itself: " + command);
            }
        } catch (RuntimeException e) {
            fail(Failures.ofWrite(e), answer);
        }
    }

    /// @param replaces whether the key must exist; otherwise it must not
    private void put(Key key, byte[] value, boolean replaces, Consumer<byte[]> answer) {
        Condition condition =
                replaces ? Condition.on(key).exists() : Condition.on(key).isAbsent();
        Transaction put = Transaction.when(condition).then(new Operation.Put(key, NewValue.of(value)));
        Function<Commit, byte[]> meaning = replaces
                ? commit -> commit.succeeded() ? OK : NOT_FOUND
                : commit -> commit.succeeded() ? OK : ALREADY_EXISTS;
        write(put, value.length, meaning, statistics.sets(), answer);
    }

    private void write(
            Transaction transaction,
            int valueBytes,
            Function<Commit, byte[]> meaning,
            LongAdder counter,
            Consumer<byte[]> answer) {
        int bytes = valueBytes + ConnectionBudget.WRITE_BYTES;
        if (!budget.tryTake(bytes)) {
            throw new RefusedException(budget.refusalOfRequest(valueBytes));
        }
        boolean begun = false;
        try {
            var _ = store.get().commitAsync(transaction, budget.caller()).whenComplete((commit, thrown) -> {
                budget.give(bytes);
                if (thrown != null) {
                    fail(Failures.ofWrite(thrown), answer);
                } else {
                    counter.increment();
                    answer.accept(meaning.apply(commit));
                }
            });
            begun = true;
        } finally {
            if (!begun) {
                budget.give(bytes);
            }
        }
    }

    private void get(Key key, boolean line, Consumer<byte[]> answer) {
        statistics.gets().increment();
        answer(store.get().tryGet(key, View.NEWEST), key, line, answer);
    }

    private void answer(Lookup lookup, Key key, boolean line, Consumer<byte[]> answer) {
        switch (lookup) {
            case Lookup.Found found
            when found.pair().value().size() <= PROMPT_BYTES_MAX -> answer.accept(shown(found.pair(), line));
            case Lookup.Absent _ -> answer.accept(NULL);
            case Lookup.Found _, Lookup.OnDisk _ -> {
                budget.take(key.size()); // It was counted with its command until now.
                if (!resources.readers().tryExecute(budget, () -> getFromDisk(key, line, answer))) {
                    budget.give(key.size());
                    throw new RefusedException(resources.readers().refusal());
                }
            }
            case Lookup.Unconfirmed(var later) -> {
                var _ = later.thenAccept(now -> answer(now, key, line, answer)).whenComplete((_, thrown) -> {
                    if (thrown != null) {
                        fail(Failures.ofRead(thrown), answer);
                    }
                });
            }
        }
    }

    private void getFromDisk(Key key, boolean line, Consumer<byte[]> answer) {
        budget.give(key.size());
        byte[] shown;
        try {
            GuardedStore now = store.get();
            shown = now.locally(() -> now.get(key))
                    .map(found -> shown(found, line))
                    .orElse(NULL);
        } catch (RuntimeException e) {
            fail(Failures.ofRead(e), answer);
            return;
        }
        answer.accept(shown);
    }

    /// Returns the answer with a value. A long one is read only if there is room for it.
    private byte[] shown(KeyValue found, boolean line) {
        long size = found.value().size();
        long held = size <= TextConnection.BYTES_UNCOUNTED || size > BasicService.COMMON_ANSWER_BYTES_MAX ? 0 : size;
        if (!budget.tryTake(held)) {
            throw new RefusedException(budget.refusalOfAnswer(held));
        }
        try {
            return text(found, line);
        } finally {
            budget.give(held);
        }
    }

    private static byte[] text(KeyValue found, boolean line) {
        byte[] bytes = Texts.bytes(found);
        for (int i = 0; line && i < bytes.length; i++) {
            if (bytes[i] == '\n' || bytes[i] == '\r') {
                throw new RefusedException(
                        ErrorReason.VALUE_NOT_TEXT,
                        "the value of the key " + found.key()
                                + " has line breaks, which an answer of one line cannot carry; DUMP shows it");
            }
        }
        return bytes;
    }

    private void fail(Failure failure, Consumer<byte[]> answer) {
        statistics.errors().increment();
        answer.accept(shown(failure));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
