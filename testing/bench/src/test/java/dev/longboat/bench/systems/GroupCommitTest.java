package dev.longboat.bench.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.rig.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/// Tests that a write returns only after a commit that includes it.
final class GroupCommitTest {
    @Test
    void everyPut_isInOneCommitBeforeItReturns() throws Exception {
        List<String> committed = new ArrayList<>(); // guarded by the lock of the group
        GroupCommit group = new GroupCommit(changes -> {
            assertThat(changes).isNotEmpty();
            changes.forEach(change -> committed.add(change.key()));
        });
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            List<Future<?>> writers = new ArrayList<>();
            for (int writer = 0; writer < 8; writer++) {
                String prefix = writer + "/";
                writers.add(threads.submit(() -> {
                    for (int i = 0; i < 200; i++) {
                        group.apply(Change.delete(prefix + i));
                    }
                    return null;
                }));
            }
            for (Future<?> writer : writers) {
                writer.get();
            }
        }
        assertThat(committed).hasSize(1600).doesNotHaveDuplicates();
    }

    @Test
    void failedCommit_failsThosePutsThatWereInIt() throws Exception {
        List<Boolean> fail = new ArrayList<>(List.of(true));
        GroupCommit group = new GroupCommit(_ -> {
            if (fail.removeFirst()) {
                throw new IllegalArgumentException("the disk is gone");
            }
        });
        assertThatThrownBy(() -> group.apply(Change.delete("any"))).hasMessage("the disk is gone");
        fail.add(false);
        group.apply(Change.delete("any"));
    }
}
