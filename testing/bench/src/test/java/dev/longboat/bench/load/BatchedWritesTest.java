package dev.longboat.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Held;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Tests that a load in batches loses no write, and no failure.
final class BatchedWritesTest {
    /// A store that notes the size of each transaction, and always gives the same answer.
    private record Counting(List<Integer> sizes, Answer answer) implements Connection {
        @Override
        public CompletableFuture<Answer> write(List<Change> changes) {
            sizes.add(changes.size());
            return CompletableFuture.completedFuture(answer);
        }

        @Override
        public CompletableFuture<Optional<Held>> read(String key) {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public void close() {}
    }

    private static List<Integer> load(int writes, Answer answer) {
        Counting store = new Counting(new ArrayList<>(), answer);
        try (Connection batched = new BatchedWrites(store, 3)) {
            for (int i = 0; i < writes; i++) {
                batched.write(List.of(Change.delete("k" + i))).join();
            }
        }
        return store.sizes();
    }

    @Test
    void rest_isSentAtTheClose() {
        assertThat(load(8, new Answer.Done(0))).containsExactly(3, 3, 2);
    }

    @Test
    void restThatIsRefused_failsTheLoad() {
        assertThatIllegalStateException().isThrownBy(() -> load(2, new Answer.Refused("full")));
    }
}
