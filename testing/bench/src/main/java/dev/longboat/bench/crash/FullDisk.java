package dev.longboat.bench.crash;

import dev.longboat.bench.checking.ExpectedPairs;
import dev.longboat.bench.checking.Findings;
import dev.longboat.bench.checking.Lab;
import dev.longboat.bench.checking.StampedValue;
import dev.longboat.bench.checking.Trial;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.ServerStat;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Connection;
import dev.longboat.rig.LongboatConnection;
import dev.longboat.rig.LoopDisk;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Fills a small disk until writes are refused, reads everything, removes everything, and waits
/// until a write is accepted again, without any other help. In one round in four, the server is
/// stopped or killed on the full disk, and a new one continues. Confined to the laboratory's
/// thread.
///
/// On the full disk, every read must be right, a write is refused as `DISK_FULL`, and a removal is
/// accepted, or refused only for a moment. After everything is removed, the disk must accept values
/// of half its size before it is full again.
public final class FullDisk extends Lab {
    private static final String FULL = "DISK_FULL";
    private static final int FULL_SHARE = 2;
    private static final List<Integer> VALUE_BYTES_MAX = List.of(2_000, 8_000, 64_000, 500_000);
    private static final int WINDOW = 64;
    private static final int WRITES_PER_OVERWRITE = 5;
    private static final int REFUSALS_IN_A_ROW = 10;
    private static final int ROUNDS_PER_RESTART = 4;
    private static final Duration RETURN_MAX = Duration.ofMinutes(5);
    private static final long PAUSE_MILLIS = 100;

    private final LoopDisk disk;
    private final long diskBytes;
    private final List<ExpectedPairs> all = new ArrayList<>();
    private boolean emptied;

    public FullDisk(LoopDisk disk, long diskBytes, Trial trial) {
        super(trial);
        this.disk = disk;
        this.diskBytes = diskBytes;
    }

    /// Makes all rounds, or ends with the first that finds a violation.
    public void run() throws IOException, InterruptedException {
        try {
            while (trial.goesOn()) {
                if (findings.rounds() % Trial.ROUNDS_PER_STORE == 0) {
                    disk.renew();
                    findings.count("stores", 1);
                    all.clear();
                    emptied = true;
                }
                findings.round();
                round(draw(List.of(Removal.values())));
            }
        } catch (IOException | LongboatException e) {
            tally.failed("the server does not serve", e);
        }
    }

    private void round(Removal removal) throws IOException, InterruptedException {
        Subject subject = new Subject(false, draw(removal.retentions()));
        int bytesMax = draw(VALUE_BYTES_MAX);
        ExpectedPairs pairs = new ExpectedPairs(
                "round-" + findings.rounds() + "/", (key, number) -> StampedValue.of(key, number, bytesMax), tally);
        all.add(pairs);
        ServerProcess server = start(subject);
        try {
            long filled = fill(server, pairs);
            tally.compared(
                    !emptied || filled >= diskBytes / FULL_SHARE,
                    () -> "a disk of " + diskBytes + " bytes is full with " + filled + " bytes of values");
            verify(server);
            if (random.nextInt(ROUNDS_PER_RESTART) == 0) {
                end(server);
                server = start(subject);
                verify(server);
            }
            Duration took = empty(server, removal, pairs);
            emptied = removal != Removal.PICK;
            verify(server);
            server.stop();
            System.err.printf(
                    Locale.ROOT,
                    "%d/%d: full with %,d bytes in %s; %s, writes are taken after %s%n",
                    findings.rounds(),
                    trial.rounds,
                    filled,
                    server.summary(),
                    removal,
                    Findings.seconds(took));
        } finally {
            server.close();
        }
    }

    private ServerProcess start(Subject subject) throws IOException {
        ServerProcess server = subject.launch(disk, random);
        server.awaitRead();
        findings.time(Subject.FIRST_READ, server.startup());
        return server;
    }

    private void end(ServerProcess server) throws IOException {
        if (random.nextBoolean()) {
            server.kill();
            findings.count("kills on the full disk", 1);
        } else {
            server.stop();
            findings.count("stops on the full disk", 1);
        }
    }

    /// Writes until several attempts in a row are refused, with a pause between them.
    ///
    /// @return how many bytes of values were accepted
    private long fill(ServerProcess server, ExpectedPairs pairs) throws InterruptedException {
        long taken = 0;
        int refusals = 0;
        while (refusals < REFUSALS_IN_A_ROW && findings.isClean()) {
            long more = writeUntilRefused(server, pairs, 2 * diskBytes - taken);
            taken += more;
            refusals = more == 0 ? refusals + 1 : 0;
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        return taken;
    }

    /// Writes until a write is refused, mostly to new keys and sometimes to existing ones.
    ///
    /// @return how many bytes of values were accepted
    private long writeUntilRefused(ServerProcess server, ExpectedPairs pairs, long bytesMax) {
        Deque<ExpectedPairs.Sent> underWay = new ArrayDeque<>();
        int keys = pairs.ledger().keys().size();
        long taken = 0;
        boolean over = false;
        try (Connection connection = Subject.connect(server, WINDOW)) {
            while (!over || !underWay.isEmpty()) {
                if (!over && underWay.size() < WINDOW) {
                    boolean overwrites = keys > 0 && random.nextInt(WRITES_PER_OVERWRITE) == 0;
                    underWay.add(pairs.set(connection, key(pairs, overwrites ? random.nextInt(keys) : keys++)));
                    continue;
                }
                ExpectedPairs.Sent sent = underWay.remove();
                Answer answer = pairs.settle(sent);
                if (answer instanceof Answer.Done) {
                    taken += sent.changes().getFirst().value().orElseThrow().size();
                }
                pairs.expect(
                        answer instanceof Answer.Done || answer instanceof Answer.Refused,
                        () -> "a write is answered with " + answer);
                over |= !(answer instanceof Answer.Done) || taken >= bytesMax;
            }
        }
        long all = taken;
        tally.compared(taken < bytesMax, () -> "a disk of " + diskBytes + " bytes is not full with " + all + " more");
        return taken;
    }

    private static String key(ExpectedPairs pairs, int number) {
        return pairs.prefix() + String.format("%07d", number);
    }

    /// Runs the removal until it is accepted, and then waits until a write is accepted.
    ///
    /// @return how long the write took from the end of the removal
    private Duration empty(ServerProcess server, Removal removal, ExpectedPairs pairs) throws InterruptedException {
        try (LongboatClient client = LongboatClient.connect(server.endpoint(), LongboatConnection.ONCE);
                Connection connection = Subject.connect(server, WINDOW)) {
            awaitTaken("removals", () -> removal.run(client, connection, all));
            long removed = System.nanoTime();
            awaitTaken("writes after a removal", () -> pairs.settle(pairs.set(connection, key(pairs, 0))));
            Duration took = Duration.ofNanos(System.nanoTime() - removed);
            findings.time("from the last removal to a write that is taken", took);
            ServerStat.Space space = client.stat().space();
            tally.compared(space.alarm().equals("none"), () -> "a write was taken under the alarm " + space);
            return took;
        }
    }

    /// Repeats something that a full disk may refuse, until it is accepted.
    private void awaitTaken(String what, Supplier<Answer> attempt) throws InterruptedException {
        long end = System.nanoTime() + RETURN_MAX.toNanos();
        Answer answer = attempt.get();
        while (!(answer instanceof Answer.Done) && findings.isClean()) {
            Answer refusal = answer;
            tally.compared(
                    refusal.equals(new Answer.Refused(FULL)) && System.nanoTime() < end,
                    () -> what + " are still answered with " + refusal);
            findings.count(what + " refused for a moment", 1);
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            answer = attempt.get();
        }
    }

    /// Reads all pairs as ranges, and checks them.
    private void verify(ServerProcess server) {
        try (Connection connection = Subject.connect(server, 1)) {
            all.forEach(pairs -> pairs.foundKeys(scan(connection, pairs)));
        }
    }

    /// A full store may end a slow range that keeps its old files. The next one keeps none of them.
    private List<String> scan(Connection connection, ExpectedPairs pairs) {
        for (int attempt = 1; ; attempt++) {
            try {
                return pairs.scan(connection, pairs.prefix());
            } catch (LongboatException e) {
                if (!e.reason().equals("CALLER_SILENT") || attempt == REFUSALS_IN_A_ROW) {
                    throw e;
                }
                findings.count("ranges that were ended for their disk space", 1);
            }
        }
    }

    private <T> T draw(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
