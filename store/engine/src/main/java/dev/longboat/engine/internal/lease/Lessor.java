package dev.longboat.engine.internal.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.Commit;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Lease;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.base.Uptime;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.lsm.Leases;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.txn.LeaseUpkeep;
import dev.longboat.rows.DeadlineRows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/// Knows when leases are due, and revokes those that are. While it runs, it uses only the monotonic
/// clock, so a lease may end late, but never early.
///
/// [Expiries] has the leases of puts, whose time runs on while the store is stopped. Of the others,
/// a short one has its whole time to live again after a start or an election. A long one has what
/// is left until its stored deadline. For that, the lessor stores the [Uptime] now and then while
/// there are deadlines, and answers a renewal only when the stored deadline covers it.
///
/// Safe for concurrent use; [#step()] belongs to the store-leases thread.
///
/// A revocation skips keys whose rows are corrupt, deletes the others, and is then refused. The
/// lease stays, and is retried with exponential backoff, up to an hour.
///
/// A lease whose row is damaged is lost, because its time to live is unknown. Its holder learns
/// this from the next renewal. Its keys stay, so a lock is never given to two. An older lease is
/// lost too if the filter of the table says that the damaged block may have ended it. If the block
/// may name keys of a lease, a revocation deletes those that other runs of tables name, and is then
/// refused as above; if it lies amid the rows that name them, the revocation stops there. Leases in
/// newer tables are not affected.
public final class Lessor implements Leases.Listener {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long RETRY_NANOS = 500 * NANOS_PER_MILLI;
    private static final long RETRY_NANOS_MAX = 3_600_000 * NANOS_PER_MILLI;

    /// While no renewal can be taken, at most this much time counts against the leases. Some must
    /// count, or no lease would end while one long batch follows another.
    private static final long DEAF_NANOS_MAX = 500 * NANOS_PER_MILLI;

    /// After a restart, the holder of a long lease that had time left has at least this long to
    /// find the store again.
    private static final long GRACE_MILLIS = 5000;

    /// A shorter run is not worth a write when the store is closed.
    private static final long RUN_MILLIS_MIN = 100;

    /// The most leases that are revoked at once.
    private static final int BATCH = 256;

    /// The most leases that are looked at at once, because the thread that commits may do it.
    private static final int LOOKS_MAX = 4 * BATCH;

    private final Clock clock;
    private final Uptime uptime;
    private final Leases stored;
    private final Writer writer;
    private final EmptyLeases emptyLeases;
    private final Expiries expiries;
    private final LeaseEnds ends = new LeaseEnds();

    /// The time that a lease has left. Guarded by its lessor.
    private static final class Countdown {
        private final Lease lease;
        private long dueNanos;

        /// When the lease is looked at next. This may be before it is due, because a renewal does
        /// not change it.
        private long lookNanos;

        /// Whether the lease was found to be due. It can no longer be renewed.
        private boolean ending;

        /// How many restarts it knows of.
        private int restarts;

        Countdown(Lease lease) {
            this.lease = lease;
        }

        static int inOrder(Countdown one, Countdown other) {
            int order = Long.signum(one.lookNanos - other.lookNanos); // The numbers may wrap around.
            return order != 0 ? order : Long.compare(one.lease.id(), other.lease.id());
        }
    }

    @GuardedBy("this")
    private final NavigableMap<Long, Countdown> countdowns = new TreeMap<>();

    /// The countdowns in the order in which they are looked at, without those that are being
    /// revoked.
    @GuardedBy("this")
    private final NavigableSet<Countdown> looks = new TreeSet<>(Countdown::inOrder);

    /// Runs when there is something to do earlier than was known.
    private volatile Runnable signal = () -> {};

    /// How often the countdowns were begun anew.
    @GuardedBy("this")
    private int restarts;

    /// When that was last done, by [Uptime#nanos()].
    @GuardedBy("this")
    private long restartNanos;

    /// The uptime that was stored then.
    @GuardedBy("this")
    private long restartMillis;

    /// The id after which countdowns have not been looked at since then; empty when all have.
    @GuardedBy("this")
    private OptionalLong restartedUpTo = OptionalLong.empty();

    @GuardedBy("this")
    private int longLeases;

    /// When the uptime is stored next, if there are deadlines.
    @GuardedBy("this")
    private long saveNanos;

    @GuardedBy("this")
    private boolean closed;

    public Lessor(Clock clock, Uptime uptime, Leases stored, Writer writer) {
        this.clock = clock;
        this.uptime = uptime;
        this.stored = stored;
        this.writer = writer;
        this.expiries = new Expiries(uptime.real());
        this.emptyLeases = new EmptyLeases(writer, () -> signal.run());
    }

    /// The time by which leases are counted down.
    private long nanos() {
        return uptime.nanos();
    }

    /// Does work during which no lease can be renewed. If it takes long, the leases get most of
    /// that time back.
    public <T> T withoutRenewals(Supplier<T> work) {
        long begunNanos = clock.monotonicNanos();
        T result = work.get();
        uptime.excuse(clock.monotonicNanos() - begunNanos - DEAF_NANOS_MAX);
        return result;
    }

    /// Sets what runs when there is something to do earlier than was known.
    void onEarlier(Runnable called) {
        signal = called;
    }

    @Override
    public void granted(Lease lease) {
        if (add(lease)) {
            signal.run();
        }
    }

    /// @return whether there may be something to do earlier than before
    private synchronized boolean add(Lease lease) {
        ended(lease.id());
        Countdown countdown = new Countdown(lease);
        countdown.dueNanos = nanos() + lease.ttl().toNanos();
        countdown.restarts = restarts;
        countdowns.put(lease.id(), countdown);
        look(countdown, countdown.dueNanos);
        boolean isFirstDeadline = Leases.isLong(lease) && beginSaves();
        longLeases += Leases.isLong(lease) ? 1 : 0;
        return isFirstDeadline || looks.first() == countdown;
    }

    @Override
    public void expires(Lease lease, OptionalLong deadlineMillis) {
        boolean isFirstDeadline = beginSaves();
        if (expiries.set(lease, deadlineMillis) || isFirstDeadline) {
            signal.run();
        }
    }

    /// Prepares for a deadline, and returns whether there is no other.
    private synchronized boolean beginSaves() {
        if (hasDeadlines()) {
            return false;
        }
        scheduleSave();
        return true;
    }

    @GuardedBy("this")
    private boolean hasDeadlines() {
        return longLeases > 0 || !expiries.isEmpty();
    }

    @Override
    public void read(DeadlineRows.Reading time, long index) {
        uptime.real().take(time, index);
    }

    /// Does what `RealTime.caughtUp` says.
    public void caughtUp(long nanos) {
        uptime.real().caughtUp(nanos);
    }

    @Override
    public synchronized void ended(long id) {
        expiries.remove(id);
        Countdown countdown = countdowns.remove(id);
        if (countdown != null) {
            looks.remove(countdown);
            longLeases -= Leases.isLong(countdown.lease) ? 1 : 0;
        }
    }

    @Override
    public void mayBeEmpty(List<Lease> leases) {
        emptyLeases.add(leases);
    }

    /// Does what [EmptyLeases#endNow] says.
    public void endIfEmpty(List<Lease> leases) {
        emptyLeases.endNow(leases);
    }

    @GuardedBy("this")
    private void look(Countdown countdown, long nanos) {
        countdown.lookNanos = nanos;
        looks.add(countdown);
    }

    /// Begins every countdown anew from what is stored, also those that were found to be due. No
    /// revocation may be under way. This takes no longer for many leases than for one: each learns
    /// of it when it is next used, or in one of the next steps.
    public synchronized void restart() {
        restarts++;
        restartNanos = nanos();
        restartMillis = stored.uptimeMillis();
        restartedUpTo = countdowns.isEmpty() ? OptionalLong.empty() : OptionalLong.of(0);
        uptime.resume(restartMillis);
        expiries.restart();
        scheduleSave();
    }

    /// Whether keys are left whose deadline had passed at the last start or election. Callers must
    /// not read or write before they are gone.
    public boolean hasOverdue() {
        return expiries.hasOverdue();
    }

    /// Revokes until [#hasOverdue] is false. For a single store, before anybody uses it.
    public void endOverdue() {
        while (hasOverdue()) {
            var _ = step();
        }
    }

    /// Whether the time of a lease is up. If the countdown has missed a restart, it is first begun
    /// anew from that restart on.
    @GuardedBy("this")
    private boolean isUp(Countdown countdown, long now) {
        if (countdown.restarts != restarts) {
            countdown.restarts = restarts;
            countdown.dueNanos = restartNanos + millisLeftAtRestart(countdown.lease) * NANOS_PER_MILLI;
            countdown.ending = false;
        }
        return countdown.ending || countdown.dueNanos - now <= 0;
    }

    /// The grace does not move the deadline, so a lease ends even if every run is shorter than it.
    @GuardedBy("this")
    private long millisLeftAtRestart(Lease lease) {
        long ttlMillis = lease.ttl().toMillis();
        OptionalLong deadline = stored.deadlineMillis(lease.id());
        if (!Leases.isLong(lease) || deadline.isEmpty()) {
            return ttlMillis;
        }
        long left = deadline.getAsLong() - restartMillis;
        return left <= 0 ? 0 : Math.clamp(left, GRACE_MILLIS, ttlMillis);
    }

    /// Gives a lease its whole time to live again. Never blocks, unless the store has no threads.
    ///
    /// @return the time to live, once no restart can undo the renewal; empty when the lease has
    ///     ended or is due
    public CompletableFuture<Optional<Duration>> renew(long id) {
        Optional<Lease> expiring = expiries.extend(id);
        if (expiring.isPresent()) {
            return saveRenewal(expiring.get())
                    .thenApply(_ -> expiring.filter(expiries::goesOn).map(Lease::ttl));
        }
        Optional<Lease> renewed = extend(id);
        return renewed.isPresent() && outdatesDeadline(renewed.get())
                ? saveRenewal(renewed.get())
                        .thenApply(_ -> extend(id).filter(renewed.get()::equals).map(Lease::ttl))
                : CompletableFuture.completedFuture(renewed.map(Lease::ttl));
    }

    private CompletableFuture<?> saveRenewal(Lease lease) {
        return Proposal.Upkeep.propose(new LeaseUpkeep.Task.SaveRenewal(lease), writer);
    }

    private synchronized Optional<Lease> extend(long id) {
        Countdown countdown = countdowns.get(id);
        long now = nanos();
        if (countdown == null || isUp(countdown, now)) {
            return Optional.empty();
        }
        countdown.dueNanos = now + countdown.lease.ttl().toNanos();
        return Optional.of(countdown.lease);
    }

    /// Whether a lease that is renewed now would end early by its stored deadline.
    private boolean outdatesDeadline(Lease lease) {
        return Leases.isLong(lease)
                && stored.deadlineMillis(lease.id()).orElse(0)
                        < uptime.millis() + lease.ttl().toMillis();
    }

    /// How many milliseconds a lease has left; 0 when it is due.
    public synchronized long remainingMillis(Lease lease) {
        Countdown countdown = countdowns.get(lease.id());
        if (countdown == null) {
            return expiries.remainingMillis(lease.id());
        }
        long now = nanos();
        return isUp(countdown, now) ? 0 : (countdown.dueNanos - now) / NANOS_PER_MILLI;
    }

    /// How many nanoseconds are left until a step has something to do; empty when none will.
    public synchronized OptionalLong untilNextNanos() {
        if (restartedUpTo.isPresent() || emptyLeases.hasWork()) {
            return OptionalLong.of(0);
        }
        long now = nanos();
        LongStream moments = LongStream.concat(
                looks.isEmpty() ? LongStream.empty() : LongStream.of(looks.first().lookNanos),
                hasDeadlines() ? LongStream.of(saveNanos) : LongStream.empty());
        return LongStream.concat(moments.map(then -> Math.max(0, then - now)), expiries.untilNextNanos().stream())
                .min();
    }

    /// Revokes leases that are due, and begins the upkeep that is due.
    ///
    /// @return whether more may be due
    public boolean step() {
        beginUpkeep();
        List<Lease> due = takeDue();
        List<CompletableFuture<Commit>> revocations =
                due.stream().map(this::revoke).toList();
        for (int i = 0; i < due.size(); i++) {
            settle(due.get(i), revocations.get(i));
        }
        return !due.isEmpty() || mustLook();
    }

    private boolean mustLook() {
        return untilNextNanos().orElse(1) == 0;
    }

    /// Like [#step()], for the thread that commits, which cannot wait for the revocations.
    ///
    /// @return whether more leases must be looked at now
    public boolean stepWithoutWaiting() {
        beginUpkeep();
        for (Lease lease : takeDue()) {
            CompletableFuture<Commit> revocation = revoke(lease);
            var _ = revocation.whenComplete((_, _) -> settle(lease, revocation));
        }
        return mustLook();
    }

    private void beginUpkeep() {
        if (takeSave()) {
            saveUptime();
        }
        emptyLeases.step();
    }

    private synchronized boolean takeSave() {
        boolean isDue = hasDeadlines() && saveNanos - nanos() <= 0;
        if (isDue) {
            scheduleSave();
        }
        return isDue;
    }

    @GuardedBy("this")
    private void scheduleSave() {
        saveNanos = nanos() + uptime.resolutionMillis() * NANOS_PER_MILLI;
    }

    /// Nobody waits for this. If it fails, leases end later, unless the next save makes up for it.
    private void saveUptime() {
        var _ = Proposal.Upkeep.propose(new LeaseUpkeep.Task.SaveUptime(), writer);
    }

    /// The time by which the deadlines of puts are judged.
    public long realMillis() {
        return uptime.real().millis();
    }

    /// Stores the uptime for the last time. To be called before the writer is closed. Further
    /// calls do nothing.
    public void close() {
        if (takeLastSave() && uptime.runMillis() >= RUN_MILLIS_MIN) {
            saveUptime();
        }
    }

    private synchronized boolean takeLastSave() {
        boolean isDue = !closed && hasDeadlines();
        closed = true;
        return isDue;
    }

    private CompletableFuture<Commit> revoke(Lease lease) {
        CompletableFuture<Commit> done = new CompletableFuture<>();
        Transaction revocation = Transaction.of(
                        new Operation.Revoke(lease.id(), Operation.Revoke.KEYS_MAX, lease.revision()))
                .by(Lease.EXPIRY_AUTHOR);
        ends.expect(done);
        writer.proposeOwn(new Proposal.Transact(revocation, new Caller(), 0, done));
        return done;
    }

    public LeaseEnds ends() {
        return ends;
    }

    private synchronized List<Lease> takeDue() {
        List<Lease> due = new ArrayList<>(expiries.takeDue(BATCH));
        long now = nanos();
        int left = LOOKS_MAX - restartSome(now);
        int countMax = due.size() + BATCH;
        while (left > 0 && due.size() < countMax && !looks.isEmpty() && looks.first().lookNanos - now <= 0) {
            left--;
            Countdown countdown = looks.removeFirst();
            if (!isUp(countdown, now)) {
                look(countdown, countdown.dueNanos);
            } else {
                countdown.ending = true;
                due.add(countdown.lease);
            }
        }
        return due;
    }

    /// Begins the next countdowns anew, because a stored deadline may come before their next look.
    ///
    /// @return how many it has looked at
    @GuardedBy("this")
    private int restartSome(long now) {
        int count = 0;
        for (; restartedUpTo.isPresent() && count < LOOKS_MAX; count++) {
            Map.Entry<Long, Countdown> next = countdowns.higherEntry(restartedUpTo.getAsLong());
            restartedUpTo = next == null ? OptionalLong.empty() : OptionalLong.of(next.getKey());
            if (next != null && looks.remove(next.getValue())) {
                Countdown countdown = next.getValue();
                look(countdown, isUp(countdown, now) ? now : countdown.dueNanos);
            }
        }
        return count;
    }

    /// Waits for a revocation. If it failed, it is tried again after a pause. If keys are left, it
    /// goes on at once.
    private void settle(Lease lease, CompletableFuture<Commit> revocation) {
        try {
            if (!((OperationResult.Revoke) revocation.join().results().getFirst()).ended()) {
                retry(lease, _ -> 0);
            }
        } catch (CompletionException e) {
            // After damage the pause doubles, because it seldom passes and attempts cost the
            // writers.
            boolean isDamage = e.getCause() instanceof CorruptionException;
            retry(lease, dueNanos -> isDamage ? Math.clamp(dueNanos, RETRY_NANOS, RETRY_NANOS_MAX) : RETRY_NANOS);
        }
    }

    /// Does nothing if the lease has ended.
    ///
    /// @param pauseNanos is told for how long the lease has been due
    private synchronized void retry(Lease lease, LongUnaryOperator pauseNanos) {
        Countdown countdown = countdowns.get(lease.id());
        if (countdown == null) {
            expiries.retry(lease, pauseNanos);
        } else if (countdown.lease.equals(lease)) {
            look(countdown, nanos() + pauseNanos.applyAsLong(nanos() - countdown.dueNanos));
        }
    }
}
