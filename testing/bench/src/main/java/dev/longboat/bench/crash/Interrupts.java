package dev.longboat.bench.crash;

import dev.longboat.api.Retention;
import dev.longboat.bench.checking.ExpectedPairs;
import dev.longboat.bench.checking.Lab;
import dev.longboat.bench.checking.StampedValue;
import dev.longboat.bench.checking.Trial;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Connection;
import dev.longboat.rig.StoreConnection;
import dev.longboat.rig.Volume;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/// Interrupts threads that use an embedded store, in rounds. Java closes a channel for all its
/// users when a thread that uses it is interrupted. So one careless read would end the store, and
/// after one careless sync the contents of the disk would be unknown. No call may fail, nothing may
/// be missing, and the next opening must find everything. Confined to the main thread, but for the
/// threads that it interrupts.
///
/// A thread is only interrupted when it has no interrupt pending, so each interrupt meets a call or
/// comes just before one. One round in four also opens and closes the store on an interrupted
/// thread.
public final class Interrupts extends Lab {
    private static final int INTERRUPTS_PER_ROUND = 1_000;
    private static final int PAUSE_NANOS_MAX = 400_000;
    private static final int KEYS = 200;
    private static final int BYTES_MAX = 20_000;
    private static final int ACTS = 64;
    private static final int ROUNDS_PER_INTERRUPTED_OPENING = 4;

    /// Options with so little memory that nothing is cached: every read goes to a file, and
    /// flushes, merges and moves of values never end.
    private static final StoreOptions OPTIONS = StoreOptions.builder()
            .memoryBytes(2 << 20)
            .segmentBytes(16 << 20)
            .retention(new Retention.Versions(1))
            .build();

    private final Volume volume;
    private final List<ExpectedPairs> all;

    public Interrupts(Volume volume, Trial trial) {
        super(trial);
        this.volume = volume;
        this.all = IntStream.range(0, trial.clients)
                .mapToObj(i -> new ExpectedPairs(
                        "thread-" + i + "/", (key, number) -> StampedValue.of(key, number, BYTES_MAX), tally))
                .toList();
    }

    /// Makes all rounds, or ends with the first that finds a violation.
    public void run() throws IOException, InterruptedException {
        volume.renew();
        findings.count("stores", 1);
        while (trial.goesOn()) {
            findings.round();
            try {
                round(findings.rounds() % ROUNDS_PER_INTERRUPTED_OPENING == 0);
            } catch (RuntimeException e) {
                tally.failed("a call failed", e);
            }
            System.err.printf("%d/%d: %d writes%n", findings.rounds(), trial.rounds, tally.writes());
        }
    }

    private void round(boolean interruptedOpening) throws InterruptedException {
        if (interruptedOpening) {
            Thread.currentThread().interrupt();
        }
        try (Store store = Store.open(volume.data(), OPTIONS)) {
            noteInterrupt(interruptedOpening);
            Connection connection = new StoreConnection(store);
            all.forEach(pairs -> checkAll(connection, pairs));
            strike(connection);
            tally.compared(
                    !store.failure().isDone(),
                    () -> "the store failed: " + store.failure().join());
            all.forEach(pairs -> checkAll(connection, pairs));
            if (interruptedOpening) {
                Thread.currentThread().interrupt();
            }
        }
        noteInterrupt(interruptedOpening);
    }

    /// Checks that a call on an interrupted thread has left the thread interrupted, and clears
    /// that.
    private void noteInterrupt(boolean expected) {
        if (expected) {
            findings.count("interrupts of an opening or a close", 1);
            tally.compared(Thread.interrupted(), () -> "an interrupt was swallowed");
        }
    }

    private void strike(Connection connection) throws InterruptedException {
        AtomicBoolean over = new AtomicBoolean();
        List<Thread> threads = new ArrayList<>();
        for (ExpectedPairs pairs : all) {
            Random own = new Random(random.nextLong());
            threads.add(Thread.ofPlatform().start(() -> work(connection, pairs, own, over)));
        }
        int interrupts = 0;
        while (interrupts < INTERRUPTS_PER_ROUND && findings.isClean()) {
            LockSupport.parkNanos(random.nextInt(PAUSE_NANOS_MAX));
            Thread struck = threads.get(random.nextInt(threads.size()));
            if (!struck.isInterrupted()) { // A second interrupt would have no effect.
                struck.interrupt();
                interrupts++;
            }
        }
        findings.count("interrupts", interrupts);
        over.set(true);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private void work(Connection connection, ExpectedPairs pairs, Random random, AtomicBoolean over) {
        try {
            while (!over.get()) {
                act(connection, pairs, random);
                var _ = Thread.interrupted();
            }
        } catch (RuntimeException | Error e) {
            tally.failed("a call failed", e);
        }
    }

    private static void act(Connection connection, ExpectedPairs pairs, Random random) {
        String key = pairs.prefix() + random.nextInt(KEYS);
        switch (random.nextInt(ACTS)) {
            case 0, 1 -> write(pairs, pairs.set(connection, key));
            case 2 -> write(pairs, pairs.delete(connection, key));
            case 3 -> pairs.foundKeys(connection.keys(pairs.prefix()));
            default -> pairs.read(connection, key);
        }
    }

    private static void write(ExpectedPairs pairs, ExpectedPairs.Sent sent) {
        Answer answer = pairs.settle(sent);
        pairs.expect(answer instanceof Answer.Done, () -> "a write failed: " + answer);
    }

    private static void checkAll(Connection connection, ExpectedPairs pairs) {
        IntStream.range(0, KEYS).forEach(i -> pairs.read(connection, pairs.prefix() + i));
        pairs.foundKeys(connection.keys(pairs.prefix()));
    }
}
