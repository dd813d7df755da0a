package dev.longboat.calls;

import dev.longboat.backup.internal.BackupStatus;
import dev.longboat.disk.Clock;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/// Counts what all APIs together have done since the server started. Safe for concurrent use.
public final class CallStatistics {
    private final Clock clock;
    private final long startMillis;
    private final long startNanos;
    private final LongAdder sets = new LongAdder();
    private final LongAdder gets = new LongAdder();
    private final LongAdder prefixes = new LongAdder();
    private final LongAdder ranges = new LongAdder();
    private final LongAdder deletes = new LongAdder();
    private final LongAdder transactions = new LongAdder();
    private final LongAdder watches = new LongAdder();
    private final ProgressReports progressReports = new ProgressReports();
    private final LongAdder watchEvents = new LongAdder();
    private final LongAdder multiplexedCalls = new LongAdder();
    private final LongAdder errors = new LongAdder();
    private final LongAdder leaderChanges = new LongAdder();
    private final AtomicReference<String> leader = new AtomicReference<>("");
    private final AtomicLong ledTerm = new AtomicLong(-1);
    private final LongAdder elections = new LongAdder();
    private final Pulse pulse;
    private final SlowCalls slowCalls;
    private volatile CountedCall.Times times = (_, _, _) -> {};
    private volatile Optional<BackupStatus> backups = Optional.empty();
    private volatile Supplier<CompletableFuture<ConditionReport>> conditions =
            () -> CompletableFuture.completedFuture(ConditionReport.EMPTY);

    /// Statistics that start now.
    public CallStatistics(Clock clock) {
        this.clock = clock;
        this.startMillis = clock.wallMillis();
        this.startNanos = clock.monotonicNanos();
        this.pulse = new Pulse(clock);
        this.slowCalls = new SlowCalls(clock, pulse);
    }

    /// The clock by which calls are timed.
    public Clock clock() {
        return clock;
    }

    /// When the server started, in milliseconds since the epoch.
    public long startMillis() {
        return startMillis;
    }

    /// The milliseconds since the server started, by a clock that never jumps.
    public long uptimeMillis() {
        return (clock.monotonicNanos() - startNanos) / 1_000_000;
    }

    /// Finds out what needs a person. The future completes within seconds, and never fails.
    public CompletableFuture<ConditionReport> conditions() {
        return conditions.get();
    }

    public void reportConditionsBy(Supplier<CompletableFuture<ConditionReport>> monitor) {
        conditions = monitor;
    }

    /// How the backups go that the server takes by itself; empty if it takes none.
    public Optional<BackupStatus> backups() {
        return backups;
    }

    public void noteBackups(BackupStatus status) {
        backups = Optional.of(status);
    }

    /// The milliseconds since the last good one of these backups; empty while none is known.
    public OptionalLong backupAgeMillis() {
        return backups.orElse(BackupStatus.UNKNOWN).takenMillis().stream()
                .map(taken -> Math.max(0, clock.wallMillis() - taken))
                .findAny();
    }

    /// The number of values stored, including streamed ones.
    public LongAdder sets() {
        return sets;
    }

    /// The number of keys read, whether they were found or not, including streamed ones.
    public LongAdder gets() {
        return gets;
    }

    /// The number of ranges read by a prefix.
    public LongAdder prefixes() {
        return prefixes;
    }

    /// The number of ranges read between two keys.
    public LongAdder ranges() {
        return ranges;
    }

    /// The number of deletes of a single key.
    public LongAdder deletes() {
        return deletes;
    }

    public LongAdder transactions() {
        return transactions;
    }

    /// The number of watches that are open now.
    public LongAdder watches() {
        return watches;
    }

    /// The reports of progress that the open watches ask for.
    public ProgressReports progressReports() {
        return progressReports;
    }

    /// The number of events that watches were told.
    public LongAdder watchEvents() {
        return watchEvents;
    }

    /// The number of requests that were answered with an error.
    public LongAdder errors() {
        return errors;
    }

    /// The number of requests that came through multiplexed sessions.
    public LongAdder multiplexedCalls() {
        return multiplexedCalls;
    }

    /// Notes which node leads now.
    ///
    /// @param name empty while none is known
    public void noteLeader(String name) {
        String before = name.isEmpty() ? name : leader.getAndSet(name);
        if (!before.isEmpty() && !before.equals(name)) {
            leaderChanges.increment();
        }
    }

    /// Notes that this term has a leader.
    public void noteLedTerm(long term) {
        if (ledTerm.getAndAccumulate(term, Math::max) < term) {
            elections.increment();
        }
    }

    /// How many leaders this node has seen elected, also the first, and the same one again.
    public long elections() {
        return elections.sum();
    }

    /// How often the lead has gone to another node.
    public LongAdder leaderChanges() {
        return leaderChanges;
    }

    /// Begins to count a call that does not come by gRPC.
    ///
    /// @param method its name in metrics and among the slow calls, from a small fixed set
    public CountedCall begin(String method) {
        return new CountedCall(this, method);
    }

    /// Reports the time of each [CountedCall] from now on.
    public void measure(CountedCall.Times told) {
        times = told;
    }

    /// Takes the times of calls that no gRPC interceptor sees.
    public CountedCall.Times times() {
        return times;
    }

    /// What was done in each of the last seconds.
    Pulse pulse() {
        return pulse;
    }

    /// The newest calls that took long.
    SlowCalls slowCalls() {
        return slowCalls;
    }
}
