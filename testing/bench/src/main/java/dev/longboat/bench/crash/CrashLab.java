package dev.longboat.bench.crash;

import dev.longboat.bench.checking.ClientMix;
import dev.longboat.bench.checking.Findings;
import dev.longboat.bench.checking.Lab;
import dev.longboat.bench.checking.Trial;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.Volume;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Repeats rounds of the same kind: start a server, check what the previous fault left, load the
/// server, and harm it at a random moment. After each round, a new server over the same store must
/// hold every write that was acknowledged in any round. A write whose answer never came must have
/// happened completely or not at all, and this may not change later. Confined to the main thread.
///
/// One round in five also harms a server at a random moment of its start, so that its recovery is
/// cut off and the next server has to complete it. After some rounds, a new store begins.
public final class CrashLab extends Lab {
    private static final int ROUNDS_PER_CUT_START = 5;
    private static final int LOAD_SECONDS_MAX = 60;
    private static final int LAST_MILLIS_MAX = 30;

    /// How many writes are acknowledged before a fault, at most.
    private static final int WRITES_MAX = 2_800;

    private final Volume volume;
    private final Fault fault;

    public CrashLab(Volume volume, Fault fault, Trial trial) {
        super(trial);
        this.volume = volume;
        this.fault = fault;
    }

    /// Makes all rounds, or ends with the first that finds a violation.
    public void run() throws IOException, InterruptedException {
        try {
            while (trial.goesOn()) {
                roundsOfAStore();
            }
        } catch (IOException e) {
            if (findings.isClean()) {
                throw e;
            }
        }
    }

    private void roundsOfAStore() throws IOException, InterruptedException {
        volume.renew();
        findings.count("stores", 1);
        List<ClientMix> each =
                IntStream.range(0, trial.clients).mapToObj(fault::mix).toList();
        try (WorkerPool pool = new WorkerPool(each, fault.peer(), random, tally)) {
            for (int i = 0; i < Trial.ROUNDS_PER_STORE && trial.goesOn(); i++) {
                round(pool);
            }
            end(pool);
        }
    }

    private void round(WorkerPool pool) throws IOException, InterruptedException {
        findings.round();
        if (findings.rounds() % ROUNDS_PER_CUT_START == 0) {
            strikeStart();
        }
        try (ServerProcess server = startVerified(pool)) {
            WorkerPool.Shift shift = pool.work(server);
            shift.awaitWrites(random.nextInt(WRITES_MAX), LOAD_SECONDS_MAX);
            TimeUnit.MICROSECONDS.sleep(random.nextInt(1000 * LAST_MILLIS_MAX));
            String started = Findings.seconds(server.startup());
            String struck = fault.strike(server, random, findings);
            shift.end();
            System.err.printf(
                    Locale.ROOT,
                    "%d/%d: first read after %s; %s after %d writes, %d keys in doubt; %s%n",
                    findings.rounds(),
                    trial.rounds,
                    started,
                    struck,
                    shift.writes(),
                    pool.inDoubt(),
                    server.summary());
        }
    }

    /// Returns a server of the subject, over a store that it has recovered and that is checked. A
    /// server that may end at any large read cannot show that a store is whole.
    private ServerProcess startVerified(WorkerPool pool) throws IOException, InterruptedException {
        if (!fault.subject().isStarved()) {
            return verify(start(fault.subject()), pool);
        }
        start(fault.subject()).close();
        verify(start(Subject.USUAL), pool).close();
        return start(fault.subject());
    }

    private static ServerProcess verify(ServerProcess server, WorkerPool pool) throws InterruptedException {
        try {
            pool.verify(server);
            return server;
        } catch (InterruptedException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private ServerProcess launch(Subject ours) throws IOException {
        return fault.peer().isPresent()
                ? fault.peer().get().launch(volume.data(), volume.settings().log())
                : ours.launch(volume, random);
    }

    private ServerProcess start(Subject started) throws IOException {
        ServerProcess server = launch(started);
        try {
            server.awaitRead();
            findings.time(Subject.FIRST_READ, server.startup());
            return server;
        } catch (IOException e) {
            server.close();
            tally.failed("the server does not serve", e);
            throw e;
        }
    }

    /// Harms a server while it starts, or shortly after.
    private void strikeStart() throws IOException, InterruptedException {
        try (ServerProcess server = launch(fault.subject())) {
            long typicalMillis = Math.max(1, findings.median(Subject.FIRST_READ).toMillis());
            TimeUnit.MILLISECONDS.sleep(random.nextLong(typicalMillis));
            fault.strike(server, random, findings);
            findings.count("faults during a start besides", 1);
        }
    }

    /// Checks what the last fault has left, stops the server in order, and checks everything again.
    private void end(WorkerPool pool) throws IOException, InterruptedException {
        for (int i = 0; i < 2 && findings.isClean(); i++) {
            try (ServerProcess server = startVerified(pool)) {
                server.stop();
            }
        }
    }
}
