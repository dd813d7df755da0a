package dev.longboat.labs.crash;

import dev.longboat.api.Retention;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.labs.checking.ExpectedPairs;
import dev.longboat.labs.checking.StampedValue;
import dev.longboat.labs.checking.Tally;
import dev.longboat.labs.run.Findings;
import dev.longboat.labs.run.Plan;
import dev.longboat.labs.volumes.Volume;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Held;
import dev.longboat.rig.StoreConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
public final class Interrupts {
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
    private final Plan plan;
    private final Random random;
    private final Findings findings;
    private final Tally tally;
    private final List<ExpectedPairs> all;

    public Interrupts(String subject, Volume volume, Plan plan) {
        this.volume = volume;
        this.plan = plan;
        this.random = new Random(plan.seed);
        this.findings = new Findings(subject);
        this.tally = findings.tally();
        this.all = IntStream.range(0, plan.clients)
                .mapToObj(i -> new ExpectedPairs(
                        "thread-" + i + "/", (key, number) -> StampedValue.of(key, number, BYTES_MAX), tally))
                .toList();
    }

    /// Makes all rounds, or ends with the first that finds a violation.
    public Findings run() throws IOException, InterruptedException {
        volume.renew();
        findings.store();
        while (findings.rounds() < plan.rounds && findings.isClean() && plan.hasTimeFor(findings)) {
            findings.round();
            try {
                round(findings.rounds() % ROUNDS_PER_INTERRUPTED_OPENING == 0);
            } catch (RuntimeException e) {
                tally.compared(false, () -> "a call failed: " + Answer.cause(e));
            }
            System.err.printf(
                    Locale.ROOT,
                    "%d/%d: %,d writes, %,d answers compared%n",
                    findings.rounds(),
                    plan.rounds,
                    tally.writes(),
                    tally.comparisons());
        }
        findings.keepWhatIsWrong(volume);
        return findings;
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
            tally.compared(false, () -> "a call failed: " + Answer.cause(e));
        }
    }

    private static void act(Connection connection, ExpectedPairs pairs, Random random) {
        String key = pairs.prefix() + random.nextInt(KEYS);
        switch (random.nextInt(ACTS)) {
            case 0, 1 -> write(pairs, pairs.set(connection, key));
            case 2 -> write(pairs, pairs.delete(connection, key));
            case 3 -> pairs.foundKeys(connection.keys(pairs.prefix()));
            default -> check(connection, pairs, key);
        }
    }

    private static void write(ExpectedPairs pairs, ExpectedPairs.Sent sent) {
        Answer answer = pairs.settle(sent);
        pairs.expect(answer instanceof Answer.Done, () -> "a write failed: " + answer);
    }

    private static void check(Connection connection, ExpectedPairs pairs, String key) {
        pairs.found(key, connection.read(key).join().map(Held::value));
    }

    private static void checkAll(Connection connection, ExpectedPairs pairs) {
        IntStream.range(0, KEYS).forEach(i -> check(connection, pairs, pairs.prefix() + i));
        pairs.foundKeys(connection.keys(pairs.prefix()));
    }
}
