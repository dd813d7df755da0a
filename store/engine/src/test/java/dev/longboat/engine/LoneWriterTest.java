package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.WatchQuery;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A caller who waits for a commit makes it on their own thread while nobody else writes.
final class LoneWriterTest {
    private static final StoreOptions OPTIONS = StoreOptions.builder()
            .memoryBytes(8 << 20)
            .ballastBytes(0)
            .callbacksBlock(false)
            .build();

    private final SimDisk disk = new SimDisk();
    private final Store store = open();

    private Store open() {
        return Store.open(new StorePorts(disk, Clock.system(), new SimRandomness(7), true), OPTIONS);
    }

    @AfterEach
    void close() {
        store.close();
    }

    /// Puts until this thread writes the journal itself, and runs something in the middle of that.
    ///
    /// @return the last key that was put
    private String putUntilOwnWrite(Runnable meanwhile) {
        Thread caller = Thread.currentThread();
        AtomicBoolean isDone = new AtomicBoolean();
        disk.onEveryCall(point -> {
            if (point.kind() == CallKind.WRITE && Thread.currentThread().equals(caller) && !isDone.getAndSet(true)) {
                meanwhile.run();
            }
        });
        String key = "";
        for (int i = 0; !isDone.get(); i++) {
            LockSupport.parkNanos(1);
            key = "key/" + i;
            store.put(key, "value");
        }
        return key;
    }

    private static Transaction puts(String prefix, int count, int valueBytes) {
        return Transaction.of(IntStream.range(0, count)
                .mapToObj(i -> new Operation.Put(Key.of(prefix + i), NewValue.of(new byte[valueBytes])))
                .toArray(Operation[]::new));
    }

    @Test
    void whatComesMeanwhile_isCommittedAfterwards_onTheThreadOfTheStore() {
        List<CompletableFuture<String>> threads = new ArrayList<>();

        String key = putUntilOwnWrite(() -> threads.add(store.commitAsync(puts("later/", 1, 1))
                .thenApply(_ -> Thread.currentThread().getName())));

        assertThat(threads.getFirst().join()).isEqualTo("store-journal");
        assertThat(revisionOf("later/0")).isEqualTo(revisionOf(key) + 1);
    }

    @Test
    void lastCommit_getsItsMark_whileTheCallerGoesOnWithCommitsThatChangeNothing() {
        var _ = putUntilOwnWrite(() -> {});
        long end = System.nanoTime() + HangTimeout.DURATION.toNanos();

        while (store.parts.journal().markNeeded() && System.nanoTime() < end) {
            var _ = store.commit(Transaction.of(Operation.delete(Key.of("absent"))));
            LockSupport.parkNanos(1_000_000);
        }

        assertThat(store.parts.journal().markNeeded()).isFalse();
    }

    private long revisionOf(String key) {
        return store.get(key).orElseThrow().version().revision();
    }

    @Test
    void blockingCommit_neverOvertakesAnEarlierOneThatDidNotWait() {
        for (int i = 0; i < 200; i++) {
            var earlier = store.commitAsync(puts("earlier/", 1, 1));
            long later = store.put("later", "value").revision();
            assertThat(earlier.join().revision()).isEqualTo(later - 1);
        }
    }

    @Test
    void closeMeanwhile_waitsForTheCommit_whichStays() throws InterruptedException {
        Thread closing = new Thread(store::close);

        String key = putUntilOwnWrite(() -> {
            closing.start();
            while (closing.getState() == Thread.State.RUNNABLE) {
                LockSupport.parkNanos(1);
            }
        });

        closing.join();
        try (Store again = open()) {
            assertThat(again.get(key)).isPresent();
        }
    }

    @Test
    void interruptMeanwhile_isKeptForTheCaller_andTheCommitIsMade() {
        String key = putUntilOwnWrite(Thread.currentThread()::interrupt);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(store.get(key)).isPresent();
    }

    @Test
    void errorMeanwhile_failsTheStore_andEverybodyIsTold() {
        List<CompletableFuture<?>> others = new ArrayList<>();
        Error error = new OutOfMemoryError("planned");

        assertThatThrownBy(() -> putUntilOwnWrite(() -> {
                    others.add(store.commitAsync(puts("later/", 1, 1)));
                    throw error;
                }))
                .isInstanceOf(StoreException.class);

        assertThat(store.failure().join()).isSameAs(error);
        assertThatThrownBy(others.getFirst()::join).hasCauseInstanceOf(StoreFailedException.class);
    }

    @Test
    void costlyTransaction_whichMustWaitInASlowQueue_isCommitted() {
        for (int i = 0; i < 3; i++) {
            var _ = putUntilOwnWrite(() -> {});
            long revision = store.commit(puts("costly/", 100, 20_000)).revision();
            assertThat(revisionOf("costly/99")).isEqualTo(revision);
        }
    }

    @Test
    void signalOfAWatch_cannotCommit_onTheThreadOfTheCallerEither() {
        Thread caller = Thread.currentThread();
        AtomicBoolean isWatching = new AtomicBoolean();
        AtomicReference<Throwable> refusal = new AtomicReference<>();
        Runnable signal = () -> {
            if (isWatching.get() && Thread.currentThread().equals(caller)) {
                refusal.set(catchThrowable(() -> store.put("inner", "value")));
            }
        };
        while (refusal.get() == null) {
            try (StoreWatch watch = store.core().watch(WatchQuery.key("watched"), signal)) {
                assertThat(watch.poll().more()).isFalse();
                isWatching.set(true);
                LockSupport.parkNanos(1);
                store.put("watched", "value");
                isWatching.set(false);
            }
        }

        assertThat(refusal.get()).isInstanceOf(IllegalStateException.class);
        assertThat(store.get("inner")).isEmpty();
    }
}
