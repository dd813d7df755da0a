package dev.longboat.optimistic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;

/// Tests claims that ask for a second key while they have their turn.
final class ClaimQueueTest {
    private final ClaimQueue queue = new ClaimQueue();

    /// Returns a task that claims one key, waits for the other tasks, and claims a second one too.
    private Callable<Boolean> claiming(int first, int second, Phaser begun) {
        return () -> {
            ClaimQueue.Claim claim = queue.claim();
            try {
                claim.awaitTurn(updating(first));
                begun.arriveAndAwaitAdvance();
                return claim.awaitTurn(updating(Math.min(first, second), Math.max(first, second)));
            } finally {
                claim.release();
            }
        };
    }

    private static Footprint updating(int... keys) {
        ReadSet reads = new ReadSet();
        for (int key : keys) {
            reads.add(new byte[] {(byte) key}, 0);
        }
        return Footprint.of(reads, reads.keys().keySet());
    }

    @Test
    void twoThatWantEachOthersKeys_goOneAfterTheOther() throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            for (int round = 0; round < 500; round++) {
                Phaser begun = new Phaser(2);
                List<Future<Boolean>> waited = threads.invokeAll(List.of(claiming(1, 2, begun), claiming(2, 1, begun)));

                assertThat(List.of(waited.get(0).get(), waited.get(1).get())).contains(true);
            }
        }
    }

    @Test
    void manyThatWaitForASecondKey_jamTheQueue_untilTheyHaveEnded() throws Exception {
        int count = 12;
        Phaser begun = new Phaser(count);
        ClaimQueue.Claim holder = queue.claim();
        holder.awaitTurn(updating(0));
        List<Future<Boolean>> waited = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(count)) {
            for (int key = 1; key <= count; key++) {
                waited.add(threads.submit(claiming(key, 0, begun)));
            }
            while (!queue.isJammed() && waited.stream().noneMatch(Future::isDone)) {
                Thread.onSpinWait();
            }
            boolean wasJammed = queue.isJammed();
            holder.release();
            assertThat(wasJammed).isTrue();
        }

        assertThat(queue.isJammed()).isFalse();
    }
}
