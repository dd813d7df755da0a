package dev.longboat.bench.hostile.honest;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.bench.checking.ClientMix;
import dev.longboat.bench.checking.Ledger;
import dev.longboat.bench.hostile.actor.TargetServer;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.LongboatConnection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// An honest client that keeps pairs which no other client writes, and compares every answer with
/// those before (F1). It sends nothing twice, so that every answer is the server's own. Confined to
/// one thread at a time.
public final class PairChecker implements HonestActor {
    static final ClientOptions ONCE =
            ClientOptions.DEFAULTS.deadline(Duration.ofSeconds(5)).retryAttemptsMax(1);
    private static final int SMALL_KEYS = 48;
    private static final int LARGE_KEYS = 2;
    private static final int LARGE_IN_1000 = 40;
    private static final int ALL_IN_1000 = 1_000;
    private static final int LARGE_BYTES_MAX = 400_000;
    private static final int LIMIT = 20;

    private final LongboatClient client;
    private final int largeIn1000;
    private final String name;
    private final Random random;
    private final Complaints complaints;
    private final Supplier<ServiceClock> clock;
    private final Ledger ledger = new Ledger();
    private final Map<Long, String> refusals = new HashMap<>();
    private final Map<String, Long> revisions = new HashMap<>();
    private final Deque<String> suspects = new ArrayDeque<>();

    /// What the client does at present, and to which keys. When the outcome of a write is unknown,
    /// it moves to new keys, because that write may still happen.
    private ClientMix workload;

    private int places;

    /// @param name the start of all its keys, which no other client uses
    /// @param clock returns the clock that measures its calls
    public PairChecker(String endpoint, String name, long seed, Complaints complaints, Supplier<ServiceClock> clock) {
        this(endpoint, name, seed, LARGE_IN_1000, complaints, clock);
    }

    /// Returns a checker that is not measured and writes mostly long values, so that it gets long
    /// answers too.
    static PairChecker swapper(TargetServer server, Complaints complaints) {
        ServiceClock nobodys = new ServiceClock();
        return new PairChecker(
                server.endpoint(), WatchChecker.PREFIX + "swapper", 1, ALL_IN_1000, complaints, () -> nobodys);
    }

    private PairChecker(
            String endpoint,
            String name,
            long seed,
            int largeIn1000,
            Complaints complaints,
            Supplier<ServiceClock> clock) {
        this.largeIn1000 = largeIn1000;
        this.client = LongboatClient.connectBriefly(endpoint, ONCE);
        this.name = name;
        this.random = new Random(seed);
        this.complaints = complaints;
        this.clock = clock;
        this.workload = place(0);
    }

    private ClientMix place(int number) {
        String prefix = name + String.format("/%06d/", number);
        return new ClientMix(prefix, SMALL_KEYS, LARGE_KEYS, largeIn1000, LARGE_BYTES_MAX);
    }

    @Override
    public void act() {
        if (!suspects.isEmpty()) {
            get(suspects.removeFirst());
            return;
        }
        String key = workload.key(random);
        switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> get(key);
            case 4, 5, 6 -> set(key);
            case 7 -> delete(key);
            case 8 -> compareAndSet(key);
            case 9 -> setAll();
            case 10 -> range();
            default -> survey();
        }
    }

    // ---- Reads ----

    private void get(String key) {
        read("a get", () -> client.get(Key.of(key))).ifPresent(found -> check(key, found, "a get"));
    }

    private void check(String key, Optional<KeyValue> found, String by) {
        List<Ledger.Write> possible = ledger.possible(key);
        boolean holds = possible.stream().anyMatch(write -> isOf(key, found, write));
        complaints.expect(
                holds,
                "a key holds what its only writer gave to it",
                () -> by + " of " + key + " answers " + describe(key, found) + ", not one of " + possible);
        if (!holds) {
            move(); // A lost key is reported only once.
        }
    }

    private String describe(String key, Optional<KeyValue> found) {
        Optional<String> refused = refusals.entrySet().stream()
                .filter(write -> isOf(key, found, new Ledger.Write(write.getKey(), found.isEmpty())))
                .map(write -> " of write " + write.getKey() + ", which was told as not done (" + write.getValue() + ")")
                .findFirst();
        return found.map(pair -> pair.version().valueBytes() + " bytes").orElse("nothing") + refused.orElse("");
    }

    private void range() {
        String prefix = workload.prefix();
        boolean reversed = random.nextBoolean();
        RangeQuery query = RangeQuery.prefix(prefix).limit(LIMIT);
        List<String> expected = ledger.present(prefix, reversed ? Integer.MAX_VALUE : LIMIT);
        List<String> keys = reversed ? expected.reversed().subList(0, Math.min(LIMIT, expected.size())) : expected;
        read("a range", () -> pairs(reversed ? query.reversed() : query)).ifPresent(pairs -> {
            complaints.expect(
                    pairs.stream().map(pair -> pair.key().text()).toList().equals(keys),
                    "a range has the keys that are there, in order",
                    () -> prefix + " has " + pairs.size() + " keys instead of " + keys);
            pairs.forEach(pair -> check(pair.key().text(), Optional.of(pair), "a range"));
        });
    }

    private List<KeyValue> pairs(RangeQuery query) {
        try (RangeCursor cursor = client.range(query)) {
            return cursor.stream().toList();
        }
    }

    /// Counts the keys alone, within a transaction, and by a range without their values.
    private void survey() {
        int there = ledger.present(workload.prefix(), Integer.MAX_VALUE).size();
        RangeQuery query = RangeQuery.prefix(workload.prefix()).withoutValues();
        read("a count", () -> client.count(query)).ifPresent(count -> counted(count, there));
        read("a transaction", () -> client.commit(Transaction.of(new Operation.Count(query.selector()))))
                .map(commit -> (OperationResult.Count) commit.results().getFirst())
                .ifPresent(count -> counted(count.keys(), there));
        read("a range", () -> pairs(query)).ifPresent(pairs -> {
            counted(pairs.size(), there);
            complaints.expect(
                    pairs.stream().noneMatch(pair -> pair.value().isLoaded()),
                    "a value that was left out is told as left out",
                    () -> "a range without values tells them as there, and empty");
        });
    }

    private void counted(long count, int there) {
        complaints.expect(count == there, "a count is right", () -> count + " instead of " + there);
    }

    private <T> Optional<T> read(String what, Supplier<T> read) {
        long started = System.nanoTime();
        try {
            T answer = read.get();
            clock.get().answered(System.nanoTime() - started);
            return Optional.of(answer);
        } catch (LongboatException e) {
            failed(started, what, e);
            return Optional.empty();
        }
    }

    private void failed(long started, String what, LongboatException why) {
        long nanos = System.nanoTime() - started;
        if (Answer.isMissing(why)) {
            clock.get().unanswered(nanos);
        } else {
            clock.get().refused(nanos, what + ": " + why.getMessage());
        }
    }

    // ---- Writes ----

    private void set(String key) {
        long number = ledger.nextNumber();
        Value value = workload.value(key, number);
        Operation.Put set = Operation.put(Key.of(key), value);
        boolean previous = random.nextBoolean();
        List<Ledger.Write> before = ledger.possible(key);
        write(number, List.of(Change.set(key, value)), () -> {
            if (!previous) {
                return client.put(set).written().revision();
            }
            Commit commit = client.commit(Transaction.of(set).keepingPrevious());
            OperationResult.Put done = (OperationResult.Put) commit.results().getFirst();
            previously(key, before, done.previous());
            return done.written().revision();
        });
    }

    private void delete(String key) {
        long number = ledger.nextNumber();
        List<Ledger.Write> before = ledger.possible(key);
        write(number, List.of(Change.delete(key)), () -> {
            if (number % 2 == 0) {
                boolean existed = client.delete(key);
                complaints.expect(
                        before.stream().anyMatch(write -> write.absent() != existed),
                        "a write tells what was there before it",
                        () -> key + (existed ? " existed" : " did not exist") + ", but held one of " + before);
                return 0;
            }
            Commit commit = client.commit(Transaction.of(Operation.delete(key)).keepingPrevious());
            OperationResult.Delete done =
                    (OperationResult.Delete) commit.results().getFirst();
            previously(key, before, done.previous().stream().findFirst());
            return commit.storeRevision();
        });
    }

    private void previously(String key, List<Ledger.Write> before, Optional<KeyValue> previous) {
        complaints.expect(
                previous.filter(pair -> !pair.value().isLoaded()).isPresent()
                        || before.stream().anyMatch(write -> isOf(key, previous, write)),
                "a write tells what was there before it",
                () -> key + " held " + describe(key, previous) + ", not one of " + before);
    }

    /// Writes a key on the condition that it has not changed since the last write. The condition
    /// holds, because no other client writes the key.
    private void compareAndSet(String key) {
        long number = ledger.nextNumber();
        long revision = revisions.getOrDefault(key, 0L);
        Condition untouched = Condition.on(key).revision(Condition.Is.EQUAL, revision);
        Value value = workload.value(key, number);
        Operation.Put set = Operation.put(Key.of(key), value);
        write(number, List.of(Change.set(key, value)), () -> {
            Commit result = client.commit(Transaction.when(untouched).then(set).keepingPrevious());
            complaints.expect(
                    result.succeeded(),
                    "a compare-and-set succeeds when nobody else writes the key",
                    () -> key + " is not as of revision " + revision);
            return result.storeRevision();
        });
    }

    /// Writes all small keys in one transaction.
    private void setAll() {
        long number = ledger.nextNumber();
        List<Change> changes = IntStream.range(0, SMALL_KEYS)
                .mapToObj(small -> workload.prefix() + "small/" + small)
                .map(key -> Change.set(key, workload.value(key, number)))
                .toList();
        Operation[] sets = changes.stream()
                .map(change ->
                        Operation.put(Key.of(change.key()), change.value().orElseThrow()))
                .toArray(Operation[]::new);
        write(number, changes, () -> client.commit(Transaction.of(sets)).revision());
    }

    /// @param write sends it, and returns its revision; 0 if the call does not tell that
    private void write(long number, List<Change> changes, LongSupplier write) {
        ledger.intend(number, changes);
        long started = System.nanoTime();
        Answer answer;
        try {
            answer = new Answer.Done(write.getAsLong());
            clock.get().answered(System.nanoTime() - started);
        } catch (LongboatException e) {
            answer = LongboatConnection.failed(e);
            failed(started, "a write", e);
        }
        switch (answer) {
            case Answer.Done done -> {
                ledger.acknowledge(number, changes);
                complaints.tally().acknowledged(changes.size());
                changes.forEach(change -> revisions.put(change.key(), change.isDelete() ? 0 : done.revision()));
            }
            case Answer.Refused refused -> refuse(number, changes, refused.why());
            case Answer.Unreached unreached -> refuse(number, changes, unreached.why());
            case Answer.Unknown _ -> {
                complaints.tally().doubted();
                move();
            }
        }
    }

    /// Enters a refused write. Its values must never be found, so the next step is to look for
    /// them.
    private void refuse(long number, List<Change> changes, String why) {
        ledger.refuse(number, changes);
        complaints.tally().refused();
        refusals.put(number, why);
        suspects.add(changes.getFirst().key());
    }

    private void move() {
        suspects.clear();
        workload = place(++places);
    }

    // ---- What is left ----

    @Override
    public void verify() {
        verify(client);
    }

    /// Checks everything at another server that has the same store.
    public void verify(String endpoint) {
        try (LongboatClient another = LongboatClient.connect(endpoint)) {
            verify(another);
        }
    }

    private void verify(LongboatClient asked) {
        for (String key : ledger.keys()) {
            Optional<KeyValue> found = asked.get(Key.of(key));
            List<Ledger.Write> possible = ledger.possible(key);
            complaints.expect(
                    ledger.found(key, write -> isOf(key, found, write)),
                    "a key holds what its only writer gave to it",
                    () -> key + " holds " + describe(key, found) + " afterwards, not one of " + possible);
        }
    }

    private boolean isOf(String key, Optional<KeyValue> found, Ledger.Write write) {
        return found.map(pair -> !write.absent()
                        && (!pair.value().isLoaded() || pair.value().equals(workload.value(key, write.number()))))
                .orElse(write.absent());
    }

    @Override
    public void close() {
        client.close();
    }
}
