package dev.longboat.bench.crash;

import dev.longboat.api.Value;
import dev.longboat.bench.checking.ClientMix;
import dev.longboat.bench.checking.ExpectedPairs;
import dev.longboat.bench.checking.Ledger;
import dev.longboat.bench.checking.Tally;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Held;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// One client of a laboratory. It writes and reads until its server is gone, remembers what the
/// server answered, and checks everything afterwards. Confined to one thread at a time, handed over
/// between rounds.
final class Worker {
    private static final int MEMORIES = 25;

    /// An acknowledged set that is checked even after its key has been written again.
    private record Memory(String key, long write, long revision) {}

    private final ClientMix workload;

    private final Random random;
    private final ExpectedPairs pairs;
    private final List<Memory> memories = new ArrayList<>();
    private long remembered;
    private long revisionMax;

    /// @param tally counts the writes, the comparisons and the violations
    Worker(ClientMix workload, long seed, Tally tally) {
        this.workload = workload;

        this.random = new Random(seed);
        this.pairs = new ExpectedPairs(workload.prefix(), workload::value, tally);
    }

    /// Returns how many keys may hold one of several values.
    long inDoubt() {
        return pairs.inDoubt();
    }

    /// Writes and reads as fast as the server answers, until the connection is cut or `over`
    /// returns true.
    void work(Connection connection, BooleanSupplier over) {
        Deque<ExpectedPairs.Sent> underWay = new ArrayDeque<>();
        boolean cut = false;
        while (!cut && !over.getAsBoolean()) {
            if (underWay.size() >= connection.window()) {
                cut = !settle(underWay.removeFirst());
            } else if (workload.reads(random)) {
                glance(connection, workload.key(random));
            } else {
                underWay.addLast(pairs.send(connection, this::changes));
            }
        }
        underWay.forEach(this::settle);
    }

    private List<Change> changes(long number) {
        Set<String> keys = new LinkedHashSet<>();
        IntStream.range(0, workload.changes(random)).forEach(_ -> keys.add(workload.key(random)));
        boolean large = keys.stream().anyMatch(workload::isLarge); // Large values are written alone.
        return keys.stream()
                .limit(large ? 1 : keys.size())
                .map(key ->
                        workload.deletes(random) ? Change.delete(key) : Change.set(key, workload.value(key, number)))
                .toList();
    }

    /// Waits for the answer to a write, and checks it.
    ///
    /// @return whether the connection can carry more
    private boolean settle(ExpectedPairs.Sent sent) {
        return switch (pairs.settle(sent)) {
            case Answer.Done done -> {
                note(sent, done.revision());
                yield true;
            }
            case Answer.Refused _ -> true;
            case Answer.Unreached _, Answer.Unknown _ -> false;
        };
    }

    private void note(ExpectedPairs.Sent sent, long revision) {
        boolean sets = sent.changes().stream().noneMatch(Change::isDelete);
        long before = revisionMax;
        pairs.expect(
                revision > before || (revision == before && (revision == 0 || !sets)),
                () -> "write " + sent.number() + " has revision " + revision + " after " + before);
        revisionMax = Math.max(revisionMax, revision);
        if (sets) {
            remember(new Memory(sent.changes().getFirst().key(), sent.number(), revision));
        }
    }

    /// Remembers a set, so that the memories are always an even sample of all acknowledged ones.
    private void remember(Memory memory) {
        long place = random.nextLong(++remembered);
        if (memories.size() < MEMORIES) {
            memories.add(memory);
        } else if (place < MEMORIES) {
            memories.set((int) place, memory);
        }
    }

    /// Reads a key while writes are under way. The read may find any value that the key may have
    /// held since it was sent.
    private void glance(Connection connection, String key) {
        Set<Ledger.Write> possible = new HashSet<>(pairs.ledger().possible(key));
        try {
            Optional<Value> found = connection.read(key).join().map(Held::value);
            pairs.expect(
                    possible.stream().anyMatch(write -> pairs.isOf(key, found, write)),
                    () -> key + " holds " + ExpectedPairs.describe(found) + " instead of one of " + possible);
        } catch (CompletionException _) {
            // The fault has struck. The key is read again when everything is checked.
        }
    }

    /// Checks every key, some past versions and the revision.
    void verify(Connection connection) {
        verifyPresent(connection);
        memories.forEach(memory -> look(memory.toString(), () -> checkPast(connection, memory)));
        look("the revision", () -> checkRevision(connection.revision()));
    }

    /// Checks every key, one by one and as a range.
    void verifyPresent(Connection connection) {
        List<String> keys = pairs.ledger().keys();
        List<String> small = keys.stream().filter(key -> !workload.isLarge(key)).toList();
        for (int i = 0; i < small.size(); i += connection.window()) {
            check(connection, small.subList(i, Math.min(small.size(), i + connection.window())));
        }
        keys.stream().filter(workload::isLarge).forEach(key -> check(connection, List.of(key)));
        pairs.ledger().torn().forEach(number -> pairs.expect(false, () -> "write " + number + " happened in part"));
        look("the range", () -> pairs.foundKeys(connection.keys(workload.prefix())));
    }

    private void check(Connection connection, List<String> keys) {
        List<CompletableFuture<Optional<Held>>> answers =
                keys.stream().map(connection::read).toList();
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            CompletableFuture<Optional<Held>> answer = answers.get(i);
            look(key, () -> pairs.found(key, answer.join().map(Held::value)));
        }
    }

    /// Makes a check. A read that fails is a violation too.
    private void look(String what, Runnable reading) {
        try {
            reading.run();
        } catch (RuntimeException e) {
            pairs.expect(false, () -> what + " cannot be read: " + Answer.cause(e));
        }
    }

    private void checkPast(Connection connection, Memory memory) {
        Optional<Held> found =
                connection.readPast(memory.key(), memory.revision()).join();
        Ledger.Write write = new Ledger.Write(memory.write(), false);
        pairs.expect(
                pairs.isOf(memory.key(), found.map(Held::value), write)
                        && found.orElseThrow().revision() == memory.revision(),
                () -> memory + " is seen as " + found);
    }

    /// Checks that the revision of the store is not lower than any that was acknowledged. Later
    /// writes must have higher revisions than this one, as `note` checks.
    private void checkRevision(long revision) {
        long before = revisionMax;
        pairs.expect(revision >= before, () -> "revision " + revision + " is before the acknowledged " + before);
        revisionMax = Math.max(before, revision);
    }
}
