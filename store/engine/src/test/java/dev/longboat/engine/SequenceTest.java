package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.commit.Intake;
import dev.longboat.engine.internal.commit.LargeValues;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Commits and looks of one caller keep their order, even if some of them take long (E17).
final class SequenceTest {
    private static final int LARGE = 100_000;
    private static final Key KEY = Key.of("key");

    /// Large values are uploaded piece by piece, so every small commit could overtake them.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commitsAndLooks_takeEffectInTheOrderOfTheCalls(boolean threads) {
        try (Store store = open(threads)) {
            Sequence sequence = store.sequence();
            List<CompletableFuture<Commit>> commits = new ArrayList<>();
            List<CompletableFuture<Long>> looks = new ArrayList<>();
            for (int i = 1; i <= 60; i++) {
                commits.add(sequence.commit(put(i % 3 == 0 ? LARGE + i : i)));
                if (i % 4 == 0) {
                    looks.add(sequence.look(() -> length(store)));
                }
            }
            long before = 1;
            for (CompletableFuture<Commit> commit : commits) {
                assertThat(commit.join().revision()).isEqualTo(before + 1);
                before++;
            }
            for (int i = 4; i <= 60; i += 4) {
                assertThat(looks.get(i / 4 - 1).join()).isEqualTo(i % 3 == 0 ? LARGE + i : i);
            }
        }
    }

    @Test
    void whatFails_holdsUpNothingBehindIt() {
        try (Store store = open(true)) {
            Sequence sequence = store.sequence();
            CompletableFuture<Commit> refused = sequence.commit(Transaction.of(new Operation.Revoke(77)));
            CompletableFuture<Long> thrown = sequence.look(() -> {
                throw new IllegalStateException("the caller's own");
            });
            CompletableFuture<Commit> put = sequence.commit(put(LARGE));
            CompletableFuture<Long> seen = sequence.look(() -> length(store));

            assertThatThrownBy(refused::join).hasCauseInstanceOf(InvalidRequestException.class);
            assertThatThrownBy(thrown::join).hasCauseInstanceOf(IllegalStateException.class);
            assertThat(put.join().changed()).isTrue();
            assertThat(seen.join()).isEqualTo(LARGE);
        }
    }

    /// If it were forgotten, it would wait until the next call of the sequence.
    @Test
    void commitThatIsReadyRightAfterALookAtIt_isNotForgotten() {
        try (Store store = open(false)) {
            Sequence sequence = store.sequence();
            CompletableFuture<Intake.Ready> ready = new CompletableFuture<>() {
                @Override
                public boolean isDone() {
                    return !complete(new Intake.Ready(new LargeValues.Fitting(put(1), List.of()), 0));
                }
            };
            assertThat(sequence.commit(ready)).isCompleted();
        }
    }

    private static Transaction put(int length) {
        return Transaction.of(new Operation.Put(KEY, NewValue.of(new byte[length])));
    }

    private static long length(Store store) {
        Optional<KeyValue> found = store.get(KEY);
        return found.isPresent() ? found.get().value().size() : 0;
    }

    private static Store open(boolean threads) {
        return Store.open(
                new StorePorts(new SimDisk(), Clock.system(), new SimRandomness(7), threads), StoreOptions.tiny());
    }
}
