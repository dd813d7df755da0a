package dev.longboat.labs.crash;

import dev.longboat.labs.checking.Durations;
import dev.longboat.labs.checking.Workload;
import dev.longboat.labs.run.Findings;
import dev.longboat.labs.run.Plan;
import dev.longboat.labs.run.Subject;
import dev.longboat.labs.volumes.Volume;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Repeats rounds of the same kind: start a server, check what the previous fault left, load the
/// server, and harm it at a random moment. After each round, a new server over the same store must
/// hold every write that was acknowledged in any round. A write whose answer never came must have
/// happened completely or not at all, and this may not change later. Confined to the main thread.
///
/// One round in five also harms a server at a random moment of its start, so that its recovery is
/// cut off and the next server has to complete it. After some rounds, a new store begins.
public final class CrashLab {
    private static final int ROUNDS_PER_CUT_START = 5;
    private static final int LOAD_SECONDS_MAX = 60;
    private static final int LAST_MILLIS_MAX = 30;

    private final Subject subject;
    private final Volume volume;
    private final Fault fault;
    private final Plan plan;
    private final IntFunction<Workload> workload;
    private final int rounds;
    private final Random random;
    private final Findings findings;

    /// @param workload returns the workload of the client with a given number
    public CrashLab(Subject subject, Volume volume, Fault fault, Plan plan, IntFunction<Workload> workload) {
        this.subject = subject;
        this.volume = volume;
        this.fault = fault;
        this.plan = plan;
        this.workload = workload;
        this.rounds = plan.rounds(subject);
        this.random = new Random(plan.seed);
        this.findings = new Findings(subject.name());
    }

    /// Makes all rounds, or ends with the first that finds a violation.
    public Findings run() throws IOException, InterruptedException {
        try {
            while (goesOn()) {
                roundsOfAStore();
            }
        } catch (IOException e) {
            if (findings.isClean()) {
                throw e;
            }
        }
        findings.keepWhatIsWrong(volume);
        return findings;
    }

    private boolean goesOn() {
        return findings.rounds() < rounds && findings.isClean() && plan.hasTimeFor(findings);
    }

    private void roundsOfAStore() throws IOException, InterruptedException {
        volume.renew();
        findings.store();
        List<Workload> each =
                IntStream.range(0, plan.clients).mapToObj(workload).toList();
        try (WorkerPool pool = new WorkerPool(subject, each, random, findings.tally())) {
            for (int i = 0; i < plan.roundsPerStore && goesOn(); i++) {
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
            shift.awaitWrites(random.nextInt(2 * plan.writes + 1), LOAD_SECONDS_MAX);
            TimeUnit.MICROSECONDS.sleep(random.nextInt(1000 * LAST_MILLIS_MAX));
            String started = Durations.seconds(server.startup());
            String struck = fault.strike(server, random, findings);
            shift.end();
            System.err.printf(
                    Locale.ROOT,
                    "%s %d/%d: first read after %s; %s after %d writes, %d keys in doubt; %s%n",
                    subject.name(),
                    findings.rounds(),
                    rounds,
                    started,
                    struck,
                    shift.writes(),
                    pool.inDoubt(),
                    server.summary());
        }
    }

    /// Returns a server of the subject, over a store that it has recovered and that is checked.
    private ServerProcess startVerified(WorkerPool pool) throws IOException, InterruptedException {
        Subject verifier = fault.verifier(subject);
        if (verifier.equals(subject)) {
            return verify(start(subject), pool);
        }
        start(subject).close();
        verify(start(verifier), pool).close();
        return start(subject);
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

    private ServerProcess start(Subject started) throws IOException {
        ServerProcess server = started.launch(volume, random);
        try {
            server.awaitRead();
            findings.restarted(server);
            return server;
        } catch (IOException e) {
            server.close();
            findings.tally().compared(false, () -> "the server does not serve: " + e.getMessage());
            throw e;
        }
    }

    /// Harms a server while it starts, or shortly after.
    private void strikeStart() throws IOException, InterruptedException {
        try (ServerProcess server = subject.launch(volume, random)) {
            long typicalMillis = Math.max(1, findings.typicalStart().toMillis());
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
