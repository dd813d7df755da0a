package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import dev.longboat.etcdproto.internal.copy.Checkpoint.Stage;
import dev.longboat.etcdproto.internal.copy.CopyStore.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The server's copy of an etcd, open for writing. Confined to one thread.
///
/// Many transactions are in flight at once. Each requires the [ImportLock] and the [Checkpoint] of
/// the one before it, so none counts after one that has failed. After any failure the copy is
/// closed, and opened again at the stored checkpoint.
public final class LiveCopy implements AutoCloseable {
    /// With the conditions and the checkpoint, a transaction may have 128 steps.
    private static final int CHANGES_MAX = 124;

    private static final int BYTES_MAX = 2 << 20;

    private static final int IN_FLIGHT_MAX = 256;
    private static final int IN_FLIGHT_BYTES_MAX = 8 << 20;
    private static final String OPEN = "open ";
    private static final String CLOSED = "closed ";
    private static final String REPAIR = " repair=";

    /// How often a comparison commits, so that a server does not take the import for gone.
    private static final Duration SIGN_OF_LIFE_INTERVAL = Duration.ofSeconds(3);

    /// How long a process that leaves waits for its last record.
    private static final Duration LEAVE_MAX = Duration.ofSeconds(1);

    /// Stands for the earliest time of writes that are no changes of etcd.
    private static final long UNDATED = Long.MAX_VALUE;

    private record Answer(Commit commit, long atMs) {}

    /// @param earliestMs when etcd can have made its changes at the earliest
    private record Sent(CompletableFuture<Answer> answer, long bytes, long earliestMs) {}

    /// How a process has got the copy.
    ///
    /// @param before the state that the last process has left
    /// @param locked the revision at which it took the lock
    private record Takeover(CopyStatus before, long locked, long skewMs, boolean hasJumped) {}

    private final Sides sides;
    private final ImportLock lock;
    private final CopyGuard guard;
    private final CopyStore.Writer session;
    private final OutageLog outages;
    private final LeaseRecords leases;
    private final ByteString checkpointKey;
    private final Queue<Sent> inFlight = new ArrayDeque<>();
    private final Map<ByteString, Write> changes = new LinkedHashMap<>();
    private long changedBytes;
    private long inFlightBytes;
    private Checkpoint checkpoint;
    private long serverRevision;
    private long committedNanos;
    private boolean isProven;
    private long earliestMs = UNDATED;
    private boolean hasCopiedKeys;

    /// The checkpoint of the last transaction; null before the first.
    private @Nullable String sent;

    /// When the copy was last known to be current; empty once the store knows better.
    private OptionalLong currentAtMs = OptionalLong.empty();

    private LiveCopy(Sides sides, ImportLock lock, Checkpoint checkpoint, Takeover takeover) {
        this.sides = sides;
        this.lock = lock;
        this.outages = new OutageLog(sides, takeover.before(), takeover.locked(), takeover.skewMs());
        this.leases = new LeaseRecords(sides);
        this.guard = CopyGuard.open(sides, checkpoint.checked());
        this.session = sides.server().writer();
        this.checkpointKey = Checkpoint.key(sides);
        this.checkpoint = checkpoint;
    }

    /// Takes the lock, and resumes the copy or begins one. After a jump, it repairs the copy.
    ///
    /// @param replace whether to begin anew, whatever the server has
    public static LiveCopy open(Sides sides, ImportLock lock, boolean replace) {
        long revision = sides.etcdRevision();
        sides.running().requireReadable(sides.prefix(), 0);
        // A wrong command is refused before it takes the lock from a running import.
        CopyStatus status = CopyStatus.read(sides);
        boolean hasJumped = Jumps.of(sides).needRepair(status);
        Function<Optional<StoredKey>, Optional<Checkpoint>> resumable = stored -> hasJumped && !replace
                ? new JumpAudit(sides, status.lock()).resumable(stored)
                : resumable(sides, stored, replace);
        Optional<Checkpoint> before = resumable.apply(status.stored()).flatMap(_ -> status.checkpoint());
        sides.advanceServerPast(revision);
        before.ifPresent(found -> sides.server().compact(found.checked())); // A full store needs this first.

        if (hasJumped || status.lock().filter(ImportLock::keepsRecords).isEmpty()) {
            // Under the new lock, stale records of leases would count as complete.
            sides.server()
                    .get(sides.stateKey(LeaseRecords.COMPLETE))
                    .ifPresent(it -> sides.commit(List.of(), Write.delete(it.key())));
        }
        long askedMs = Instant.now().toEpochMilli();
        long locked = lock.take();
        Takeover takeover =
                new Takeover(status, locked, lock.skewMs(askedMs, Instant.now().toEpochMilli()), hasJumped);
        Optional<StoredKey> stored = sides.server().get(Checkpoint.key(sides));
        long version = stored.map(StoredKey::version).orElse(0L);
        Checkpoint anew = new Checkpoint(Stage.COPYING, 0, 0, sides.running().cluster(), locked, version);
        Checkpoint start = resumable.apply(stored).orElse(anew);
        try {
            return openAt(sides, lock, start, takeover);
        } catch (RuntimeException e) {
            if (stored.isEmpty() || !sides.server().lacksHistory(e)) {
                throw e;
            }
            sides.writtenAtServerAfter(stored.get().revision()).ifPresent(key -> {
                throw CopyGuard.changed(key);
            });
            sides.log().say("the server has forgotten what happened since the last import; comparing all keys");
            // If the keys are etcd's at the checkpoint, its later changes can be copied one by one,
            // so a prefix with a short history costs the others none of theirs.
            boolean goesOn =
                    start.stage() == Stage.FOLLOWING && (hasJumped || Comparison.isEqualAt(sides, start.revision()));
            Stage stage = goesOn ? Stage.FOLLOWING : Stage.COPYING;
            return openAt(sides, lock, anew.at(stage, start.revision(), 0), takeover);
        }
    }

    private static LiveCopy openAt(Sides sides, ImportLock lock, Checkpoint start, Takeover takeover) {
        CopyStatus before = takeover.before();
        long locked = takeover.locked();
        boolean hasJumped = takeover.hasJumped();
        LiveCopy copy = new LiveCopy(sides, lock, start, takeover);
        try {
            copy.guard.await(locked);
            copy.currentAtMs = OptionalLong.of(before.currentAtMs());
            boolean wasComplete = before.checkpoint()
                    .map(it -> it.revision() != 0)
                    .orElse(before.stored().isPresent() || hasJumped);
            boolean hasFallenBack = start.stage() == Stage.COPYING && before.isAt(Stage.FOLLOWING);
            if ((start.revision() == 0 && wasComplete) || hasFallenBack) {
                copy.openGap();
            } else if (start.stage() == Stage.FOLLOWING) {
                copy.closeGap(); // An import of an earlier release may have filled it.
            }
            if (hasJumped) {
                Optional<Long> rewound = before.stored()
                        .filter(_ -> before.checkpoint().isEmpty())
                        .flatMap(Jumps.of(sides)::beforeRewind)
                        .map(StoredKey::revision);
                rewound.map(copy.outages::takenBack).ifPresent(records -> records.forEach(copy::add));
                new JumpRepair(sides, copy).run(rewound.orElse(locked));
            }
            copy.sync();
            return copy;
        } catch (RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    /// Returns the checkpoint to resume from, or nothing to begin anew. Fails if neither is safe.
    private static Optional<Checkpoint> resumable(Sides sides, Optional<StoredKey> stored, boolean replace) {
        Optional<Checkpoint> found = stored.flatMap(Checkpoint::decode);
        found.ifPresent(checkpoint -> checkpoint.requireUnfinished(sides));
        if (replace) {
            return Optional.empty();
        } else if (stored.isPresent()) {
            found.orElseThrow(() -> CopyGuard.changed(Checkpoint.key(sides))).requireSource(sides);
        } else {
            sides.writtenAtServerAfter(0).ifPresent(key -> {
                throw EtcdException.refused(Sentence.of(
                        "the server already has keys, such as '%s'. Import into an empty store or --prefix,"
                                + " or give --replace",
                        key));
            });
        }
        return found;
    }

    /// Returns where the copy is once all changes so far are committed.
    public Checkpoint checkpoint() {
        return checkpoint;
    }

    /// Says where the changes so far bring the copy. The next commit stores it.
    public void moveTo(Stage stage, long revision, long events) {
        checkpoint = checkpoint.at(stage, revision, events);
    }

    /// Whether the keys are known to be those that this etcd had at the checkpoint's revision.
    boolean isProven() {
        return isProven;
    }

    void noteProven() {
        isProven = true;
    }

    /// Compares the committed keys with those of a revision of etcd.
    Comparison compare(long revision) {
        return Comparison.of(sides, revision, 0, () -> {
            if (Follower.since(committedNanos).compareTo(SIGN_OF_LIFE_INTERVAL) >= 0) {
                commit();
            }
        });
    }

    /// Records that the next changes are only the net result of etcd's, unless that is recorded.
    /// `CopyGap` in the module `kube` reads the record, and describes it.
    void openGap() {
        if (openGaps(false).isEmpty()) {
            addGap("");
        }
    }

    /// Records with the next commit that the net result is complete.
    void closeGap() {
        closeGaps(false);
    }

    /// Records that the changes after a revision of the server are those of a [JumpRepair].
    void openRepair(long after) {
        add(Write.put(sides.stateKey(Jumps.KEY), Jumps.REPAIRING));
        if (openGaps(true).isEmpty()) {
            addGap(REPAIR + after);
        }
    }

    /// Records with the next commit that the repair is complete.
    void closeRepair() {
        closeGaps(true);
        add(Write.put(sides.stateKey(Jumps.KEY), Jumps.REPAIRED + guard.checked()));
    }

    private void addGap(String suffix) {
        long since = currentAtMs.orElseGet(() -> CopyStatus.read(sides).currentAtMs());
        add(Write.put(sides.stateKey("gap/" + guard.checked()), OPEN + "since=" + since + suffix));
        sync();
    }

    private void closeGaps(boolean ofRepair) {
        openGaps(ofRepair).forEach(gap -> add(Write.put(gap.key(), gap.text().replace(OPEN, CLOSED))));
    }

    private List<StoredKey> openGaps(boolean ofRepair) {
        return gaps(OPEN).stream()
                .filter(gap -> gap.text().contains(REPAIR) == ofRepair)
                .toList();
    }

    /// Deletes the records of gaps and outages that lie before all history.
    void forgetOldRecords() {
        long oldest = sides.server().oldestRevision();
        Stream.concat(
                        gaps(CLOSED).stream()
                                .filter(it -> it.revision() < oldest)
                                .map(StoredKey::key),
                        outages.stored(0).stream()
                                .filter(it -> it.until() < oldest)
                                .map(Outage::key))
                .forEach(key -> sides.commit(List.of(), Write.delete(key)));
    }

    private List<StoredKey> gaps(String state) {
        ByteString folder = Sides.stateKey("gap/", ByteString.EMPTY);
        try (Stream<StoredKey> gaps = sides.server().range(folder, 0, true)) {
            return gaps.filter(gap -> gap.text().startsWith(state))
                    .filter(gap -> gap.key()
                            .substring(folder.size())
                            .toStringUtf8()
                            .replaceFirst("^\\d+:?", "")
                            .equals(sides.prefix().toStringUtf8()))
                    .toList();
        }
    }

    /// Returns etcd's newest revision like [Checkpoint#requireSource], and notes when it had that.
    long sightEtcd() {
        long askedMs = outages.nowMs();
        long newest = checkpoint.requireSource(sides);
        outages.note(newest, askedMs);
        return newest;
    }

    /// Says that the next changes are of this revision of etcd, or a later one. If they are late,
    /// an [Outage] is recorded before them.
    void date(long etcdRevision) {
        earliestMs = outages.earliestMs(etcdRevision);
        outages.expect(earliestMs, serverRevision);
        outages.unsaved().ifPresent(this::commitAlone);
    }

    /// Dates the next changes if they are the net result of a gap.
    void dateGap() {
        if (!openGaps(false).isEmpty()) {
            date(checkpoint.revision() + 1);
        }
    }

    /// Records what the commits so far have shown of an outage. They must all be confirmed.
    ///
    /// @param etcdRevision up to which the copy has all changes
    void recordOutage(long etcdRevision) {
        if (!changes.isEmpty()) {
            return;
        }
        outages.unsaved().ifPresent(this::commitAlone);
        if (outages.keepsUp(etcdRevision)) {
            outages.close().ifPresent(closed -> {
                add(outages.current(etcdRevision));
                commitAlone(closed);
            });
        }
    }

    /// Records up to when the copy was current, so that the next outage begins no earlier than it
    /// must. It works on an interrupted thread too.
    void leave(long etcdRevision) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            send(List.of(lock.isHeld()), List.of(outages.current(etcdRevision)))
                    .get(LEAVE_MAX.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | RuntimeException _) {
            // The outage then begins at the last heartbeat.
        } catch (InterruptedException _) {
            wasInterrupted = true;
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// Whether the lease of every key is recorded.
    boolean hasAllLeases() {
        return leases.isComplete();
    }

    /// Records with the next commit the leases that a comparison has found.
    void recordLeases(Comparison comparison) {
        leases.complete(comparison).forEach(this::add);
    }

    /// Records with the next commit the lease of a key whose change is already copied.
    void recordLease(KeyValue original) {
        leases.set(original.getKey(), original.getLease()).ifPresent(this::add);
    }

    /// Deletes the records of leases, because the keys get real ones.
    public void dropLeaseRecords() {
        leases.end().forEach(this::add);
    }

    /// Records with the next commit that an outage has ended, because nobody writes to etcd now.
    public void endOutage() {
        sync();
        outages.close().ifPresent(this::add);
        earliestMs = UNDATED;
    }

    /// Records that the copy is current.
    ///
    /// @param etcdRevision up to which the copy has all changes
    /// @return false if that has to wait for the rest of a revision
    boolean beat(long etcdRevision) {
        if (!changes.isEmpty()) {
            return false;
        } else if (Jumps.of(sides).needRepair(CopyStatus.read(sides))) {
            throw new EtcdException.Fenced(); // The client has moved on to a restored server.
        }
        add(Write.put(sides.stateKey(CopyStatus.HEARTBEAT), ""));
        add(outages.current(etcdRevision));
        commit();
        currentAtMs = OptionalLong.empty();
        return true;
    }

    /// @param lease the one that the key gets at the server
    void put(KeyValue original, long lease) {
        addCopied(new Write(original.getKey(), Optional.of(original.getValue()), lease), original.getLease());
    }

    public void delete(ByteString key) {
        addCopied(Write.delete(key), 0);
    }

    private void addCopied(Write change, long leaseInEtcd) {
        add(Stream.concat(Stream.of(change), leases.set(change.key(), leaseInEtcd).stream())
                .toList());
        hasCopiedKeys = true;
    }

    private void commitAlone(Write record) {
        add(record);
        commit();
    }

    private void add(Write change) {
        add(List.of(change));
    }

    /// Adds writes that must be in one transaction.
    private void add(List<Write> writes) {
        int bytes = writes.stream()
                .mapToInt(
                        it -> it.key().size() + it.value().map(ByteString::size).orElse(0))
                .sum();
        if (changes.size() + writes.size() > CHANGES_MAX
                || writes.stream().anyMatch(it -> changes.containsKey(it.key()))
                || (!changes.isEmpty() && changedBytes + bytes > BYTES_MAX)) {
            commit();
        }
        writes.forEach(it -> changes.put(it.key(), it));
        changedBytes += bytes;
    }

    /// Sends the changes since the last commit as one revision, and does not wait for it.
    void commit() {
        List<Condition> conditions = conditions();
        checkpoint = checkpoint.next(guard.checked());
        String encoded = checkpoint.encode();
        changes.put(checkpointKey, Write.put(checkpointKey, encoded));
        inFlight.add(new Sent(
                send(conditions, List.copyOf(changes.values())), changedBytes, hasCopiedKeys ? earliestMs : UNDATED));
        hasCopiedKeys = false;
        inFlightBytes += changedBytes;
        sent = encoded;
        committedNanos = System.nanoTime();
        changes.clear();
        changedBytes = 0;
        while (inFlight.size() > IN_FLIGHT_MAX
                || inFlightBytes > IN_FLIGHT_BYTES_MAX
                || (!inFlight.isEmpty() && inFlight.element().answer().isDone())) {
            awaitFirst();
        }
    }

    private CompletableFuture<Answer> send(List<Condition> conditions, List<Write> writes) {
        return session.commit(sides.server().transaction(conditions, writes))
                .thenApply(commit -> new Answer(commit, outages.nowMs()));
    }

    private List<Condition> conditions() {
        Condition.Subject stored = Condition.on(sides.server().key(checkpointKey));
        Condition version = stored.version(Condition.Is.EQUAL, checkpoint.version());
        return sent == null
                ? List.of(lock.isHeld(), version)
                : List.of(lock.isHeld(), version, stored.text(Condition.Is.EQUAL, sent));
    }

    /// Waits for all commits, and makes sure that the copy is still this process's. Writes nothing.
    void confirm() {
        awaitAll(); // A transaction without writes need not wait its turn.
        inFlight.add(new Sent(send(conditions(), List.of()), 0, UNDATED));
        awaitAll();
        guard.checked();
    }

    /// Commits, and waits until that is durable and known to follow no change of somebody else.
    ///
    /// @return the server's revision of the commit
    public long sync() {
        commit();
        awaitAll();
        guard.await(serverRevision);
        return serverRevision;
    }

    private void awaitAll() {
        while (!inFlight.isEmpty()) {
            awaitFirst();
        }
    }

    private void awaitFirst() {
        Sent first = inFlight.remove();
        inFlightBytes -= first.bytes();
        Answer answer = Sides.await(first.answer());
        long revision = ImportLock.revisionOf(answer.commit());
        outages.committed(first.earliestMs(), serverRevision, revision, answer.atMs());
        serverRevision = revision;
    }

    @Override
    public void close() {
        guard.close();
        session.close();
    }
}
