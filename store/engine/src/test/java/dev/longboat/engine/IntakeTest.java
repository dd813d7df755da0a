package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Lookup;
import dev.longboat.engine.internal.commit.Compressor;
import dev.longboat.engine.internal.commit.Intake;
import dev.longboat.engine.internal.commit.LargeValues;
import dev.longboat.engine.internal.commit.LeaseDraw;
import dev.longboat.engine.internal.commit.Prefetcher;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.rows.Compressions;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that a write holds no more memory than is counted for it, and none once it is answered.
/// Its rows are read ahead only while it waits.
final class IntakeTest {
    private static final int MIB = 1 << 20;

    private final Store store =
            Store.open(new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(7), false), StoreOptions.tiny());
    private final Compressor compressor = new Compressor(store::settings, new Compressions(), MIB);

    /// What waits for the thread that commits.
    private final List<Proposal> proposals = new ArrayList<>();

    /// What waits for the threads that read ahead.
    private final List<Runnable> hints = new ArrayList<>();

    private final Intake intake = new Intake(
            new Writer() {
                @Override
                public void propose(Proposal proposal) {
                    proposals.add(proposal);
                }

                @Override
                public boolean isIdle() {
                    return proposals.isEmpty();
                }

                @Override
                public void close() {}
            },
            new Prefetcher(store.parts.state(), hints::add),
            store.parts.writeBudget(),
            ThreadLocal.withInitial(Caller::new),
            store.parts.callers(),
            new LargeValues((caller, step) -> store.upload(caller).asTarget(step), MIB, MIB, compressor),
            new LeaseDraw(() -> 1));

    @AfterEach
    void close() {
        store.close();
    }

    /// A transaction with thousands of short values uploads each of them.
    @Test
    void shortUpload_holdsOnlyItsOwnBytes_whileItWaits() {
        try (Upload upload =
                new Upload(intake, store.parts.pinUpload(), store.parts.space(), 1, MIB, compressor, new Caller())) {
            upload.append(ByteBuffer.allocate(1100)).join();
            assertThat(upload.finish()).isNotDone();

            ByteBuffer waiting = ((Proposal.Extent) proposals.getFirst()).content();
            assertThat(waiting.capacity()).isEqualTo(1100);
        }
    }

    /// The first transaction finds the writer idle, and the second waits behind it.
    @Test
    void rowsAreReadAhead_onlyForATransactionThatMustWait() throws IOException {
        store.parts.preload().stop();
        store.put("cold", "");
        store.flush();
        Transaction transaction = Transaction.of(Operation.get("cold"));

        assertThat(intake.commitAsync(transaction, new Caller())).isNotDone();
        assertThat(hints).isEmpty();

        assertThat(intake.commitAsync(transaction, new Caller())).isNotDone();
        hints.forEach(Runnable::run);
        assertThat(store.core().tryGet(Key.of("cold"), View.NEWEST)).isInstanceOf(Lookup.Found.class);
    }

    @Test
    void readingAhead_restsWhileAllIsInMemory_andResumesAtAMiss() throws IOException {
        store.parts.preload().stop();
        store.put("cold", "");
        store.flush();
        store.put("warm", "");
        propose(300, "warm");

        propose(20, "cold");
        assertThat(hints).hasSizeBetween(1, 19);
        hints.clear();
        propose(20, "cold");

        assertThat(hints).hasSize(20);
    }

    private void propose(int times, String key) {
        for (int i = 0; i < times; i++) {
            assertThat(intake.commitAsync(Transaction.of(Operation.get(key)), new Caller()))
                    .isNotDone();
        }
    }

    /// An earlier transaction keeps the writer busy, so that the rows of the next are read ahead.
    /// Its condition does not hold, so the writer answers without the row. A caller can send such
    /// transactions faster than their rows are read ahead.
    @Test
    void keysOfAnAnsweredTransaction_waitForNoReader() throws IOException {
        store.parts.preload().stop();
        store.put("cold", "");
        store.flush();
        Transaction transaction = Transaction.when(Condition.on(Key.of("other")).author(Condition.Is.EQUAL, "ann"))
                .then(Operation.get("cold"));
        assertThat(intake.commitAsync(Transaction.of(Operation.get("earlier")), new Caller()))
                .isNotDone();
        CompletableFuture<Commit> answer = intake.commitAsync(transaction, new Caller());
        proposals.forEach(store.parts.writer()::propose);
        assertThat(answer.join().succeeded()).isFalse();

        hints.getFirst().run();

        assertThat(store.core().tryGet(Key.of("cold"), View.NEWEST)).isInstanceOf(Lookup.OnDisk.class);
    }
}
