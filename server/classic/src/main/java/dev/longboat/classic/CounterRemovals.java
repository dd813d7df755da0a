package dev.longboat.classic;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.calls.Failures;
import dev.longboat.calls.RefusedException;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.PurgeMark;
import dev.longboat.proto.kvs.ChaveVersao;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Carries out the removals of the counter interface: a list of items, in order, in as few
/// transactions as possible (C7). Immutable.
///
/// @param store returns the store as the caller may use it by now
/// @param steps runs what may wait for the disk
record CounterRemovals(Supplier<GuardedStore> store, Executor steps) {
    /// Removes what the items name. An item has its answer as soon as its removal is committed. If
    /// a removal fails, so do all later ones, and nothing more is removed.
    ///
    /// @param caller for whom the removals are committed
    /// @return the answers to the items, in their order
    List<CompletableFuture<Integer>> remove(List<ChaveVersao> items, Caller caller) {
        List<CompletableFuture<Integer>> answers =
                items.stream().map(_ -> new CompletableFuture<Integer>()).toList();
        Run run = new Run(items, answers, caller);
        steps.execute(run::step);
        return answers;
    }

    /// A chunk of the items: one transaction, and the answer to each item once it is committed.
    ///
    /// @param answers the answers to the items of the chunk; [#UNDECIDED] where the outcome of the
    ///     commit decides
    private record Chunk(List<Condition> conditions, List<Operation> operations, List<Integer> answers) {
        /// Stands for an answer that is known only after the commit, which shows whether something
        /// was removed.
        static final int UNDECIDED = Integer.MIN_VALUE;

        Transaction transaction() {
            Transaction removal = new Transaction(conditions, operations, List.of());
            return switch (operations.isEmpty() ? null : operations.getFirst()) {
                case Operation.Purge it ->
                    PurgeMark.omittedFrom(removal, it.keys().single().orElseThrow());
                case Operation.Erase it -> PurgeMark.omittedFrom(removal, it.key());
                case null, default -> removal;
            };
        }
    }

    /// A list that is being carried out. Confined to one thread at a time.
    private final class Run {
        private final List<ChaveVersao> items;
        private final List<CompletableFuture<Integer>> answers;
        private final Caller caller;

        /// How many items have their answers.
        private int answered;

        /// How often the next chunk has been tried while others changed its keys.
        private int attempts;

        Run(List<ChaveVersao> items, List<CompletableFuture<Integer>> answers, Caller caller) {
            this.items = items;
            this.answers = answers;
            this.caller = caller;
        }

        /// Carries out the next chunk. May wait for the disk.
        void step() {
            try {
                Removals.refuseAfter(attempts++);
                Chunk chunk = nextChunk();
                Transaction transaction = chunk.transaction();
                var _ = store.get().commitAsync(transaction, caller).whenComplete((commit, thrown) -> {
                    if (thrown != null) {
                        fail(thrown);
                        return;
                    }
                    if (commit.succeeded()) {
                        answer(chunk, commit);
                        attempts = 0;
                    }
                    if (answered < items.size()) {
                        steps.execute(this::step);
                    }
                });
            } catch (RuntimeException e) {
                fail(e);
            }
        }

        /// Fails the items that have no answers yet. The failure is translated once for all of
        /// them, because that also logs it.
        void fail(Throwable thrown) {
            RefusedException failure = new RefusedException(Failures.ofWrite(thrown));
            answers.subList(answered, answers.size()).forEach(answer -> answer.completeExceptionally(failure));
        }

        /// Returns a chunk with as many of the next items as one transaction can take. It names
        /// each key only once. An item that removes one version of a key that no longer exists is
        /// alone in its chunk, because only the commit as a whole shows whether that version was
        /// there.
        private Chunk nextChunk() {
            Chunk chunk = new Chunk(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            Set<Key> keys = new HashSet<>();
            try (GuardedSnapshot now = store.get().snapshot(View.NEWEST.skippingForgotten())) {
                for (ChaveVersao item : items.subList(answered, items.size())) {
                    Optional<Key> key = CounterService.key(item.getChaveBytes());
                    if (key.isEmpty()) {
                        chunk.answers().add(CounterReplies.REFUSED);
                    } else if (!keys.add(key.get())) {
                        break;
                    } else if (item.getVersao() <= 0) {
                        chunk.operations().add(new Operation.Purge(KeyRange.only(key.get())));
                        chunk.answers().add(Chunk.UNDECIDED);
                    } else if (!addErase(chunk, now, key.get(), item.getVersao())) {
                        break;
                    }
                }
            }
            return chunk;
        }

        /// @return whether the chunk may take more
        private boolean addErase(Chunk chunk, GuardedSnapshot now, Key key, int version) {
            Optional<KeyValue> found = find(now, key, version);
            if (found.isEmpty()) {
                chunk.answers().add(CounterReplies.REFUSED);
                return true;
            }
            Optional<KeyValue> newest = now.get(key);
            boolean alone = newest.isEmpty();
            if (alone && !chunk.answers().isEmpty()) {
                return false;
            }
            newest.ifPresent(pair -> chunk.conditions()
                    .add(Condition.on(key)
                            .revision(Condition.Is.EQUAL, pair.version().revision())));
            chunk.operations()
                    .add(new Operation.Erase(key, found.get().version().revision()));
            chunk.answers().add(alone ? Chunk.UNDECIDED : Integer.valueOf(version));
            return !alone;
        }

        /// Returns this version of a key, if the key has it and it has not been forgotten.
        private static Optional<KeyValue> find(GuardedSnapshot now, Key key, int version) {
            try (GuardedSnapshot within = now.within(new View.OrdinalMax(version));
                    KeyCursor found = within.keys(KeyRange.only(key), Order.ASCENDING)) {
                return found.next()
                        ? Optional.of(found.current())
                                .filter(pair -> pair.version().ordinal() == version)
                        : Optional.empty();
            }
        }

        private void answer(Chunk chunk, Commit commit) {
            int operation = 0;
            for (int i = 0; i < chunk.answers().size(); i++) {
                int answer = chunk.answers().get(i);
                ChaveVersao item = items.get(answered);
                if (answer == Chunk.UNDECIDED) {
                    boolean done = item.getVersao() > 0
                            ? commit.changed()
                            : !((OperationResult.Removed) commit.results().get(operation))
                                    .previous()
                                    .isEmpty();
                    answer = done ? Math.max(item.getVersao(), CounterReplies.ALL) : CounterReplies.REFUSED;
                    operation++;
                } else if (answer != CounterReplies.REFUSED) {
                    operation++;
                }
                answers.get(answered++).complete(answer);
            }
        }
    }
}
