package dev.longboat.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/// Goal: a connection cannot take all spare readers by asking for long work of different kinds.
/// Method: work runs on the calling thread, so work that has not returned holds its reader.
final class OneByOneTest {
    private final ByteBudget budget = new ByteBudget(16 << 20);
    private final Queue<Runnable> looks = new ArrayDeque<>();
    private final ReaderPool readers = new ReaderPool(Runnable::run, 100, new SpareReaders(1, 2, _ -> {}, looks::add));
    private final List<String> done = new ArrayList<>();

    private void takeLong() {
        looks.remove().run();
        looks.remove().run();
    }

    @Test
    void manyThreadsOfOneClient_mayWaitTogether_butNotWithoutLimit() {
        ReaderPool logs = OneByOne.pool(new ReaderPool(looks::add, 100));
        ConnectionBudget client = budget.open();
        int waiting = 0;
        while (logs.tryExecute(client, () -> {})) {
            waiting++;
        }

        assertThat(waiting).isEqualTo(400);
    }

    @Test
    void longWorkOfAllKinds_takesOneSpareReader() {
        ConnectionBudget greedy = budget.open();
        ReaderPool timelines = OneByOne.pool(readers);
        ReaderPool reverts = OneByOne.pool(readers);

        readers.execute(greedy, () -> {
            takeLong();
            timelines.execute(greedy, () -> {
                takeLong();
                reverts.execute(greedy, () -> done.add("revert"));
                readers.execute(budget.open(), () -> done.add("read of another"));
                done.add("timeline");
            });
            done.add("range");
        });

        assertThat(done).containsExactly("read of another", "timeline", "revert", "range");
    }
}
