package dev.longboat.engine.internal.lsm;

import dev.longboat.api.Lease;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.rows.Change;
import dev.longboat.rows.DeadlineRows;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/// The leases that exist according to the committed entries, with their stored deadlines. When
/// exactly they end is known to the `Lessor` alone.
///
/// Safe for concurrent use; only the store-journal thread makes changes (during replay, the thread
/// that opens the store).
public final class Leases {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    /// The longest time to live of a short lease. Nothing is stored of its time, so it has the
    /// whole of it again after each start and election.
    public static final Duration SHORT_TTL_MAX = Duration.ofSeconds(10);

    private static final long DEADLINE_UNKNOWN = -1;
    private static final int UNCOUNTED = -1;

    /// Is told of changes.
    public interface Listener {
        /// A lease was granted that counts only the time for which the store runs.
        default void granted(Lease lease) {}

        /// An expiring lease was granted or renewed.
        ///
        /// @param deadlineMillis in the `RealTime`; empty if damage hides it
        default void expires(Lease lease, OptionalLong deadlineMillis) {}

        /// A reading of the `RealTime` was stored by the entry with an index.
        default void read(DeadlineRows.Reading time, long index) {}

        /// A lease has ended.
        default void ended(long id) {}

        /// Keys have left implicit leases, which may hold no others.
        default void mayBeEmpty(List<Lease> leases) {}
    }

    /// What is stored of a lease.
    ///
    /// @param deadlineMillis as in [DeadlineRows]; [#DEADLINE_UNKNOWN] if damage hides it
    /// @param attachments 0 or 1 while no other key can have been attached; otherwise [#UNCOUNTED]
    private record Terms(Lease lease, LeaseRows.Kind kind, long deadlineMillis, int attachments) {
        Terms until(long millis) {
            return new Terms(lease, kind, millis, attachments);
        }

        /// Only the key that comes with the grant counts as the first.
        Terms attachedAt(long revision) {
            int count = attachments == 0 && revision == lease.revision() ? 1 : UNCOUNTED;
            return count == attachments ? this : new Terms(lease, kind, deadlineMillis, count);
        }

        boolean expires() {
            return kind == LeaseRows.Kind.EXPIRING;
        }

        OptionalLong deadline() {
            return deadlineMillis == DEADLINE_UNKNOWN ? OptionalLong.empty() : OptionalLong.of(deadlineMillis);
        }
    }

    private final ConcurrentNavigableMap<Long, Terms> byId = new ConcurrentSkipListMap<>();
    private final Authors authors;
    private volatile Listener listener = new Listener() {};
    private volatile long uptimeMillis;
    private volatile DeadlineRows.Reading reading = DeadlineRows.Reading.NONE;

    /// Whether damage may have hidden leases at the start.
    private volatile boolean mayLackSome;

    /// The revision before the last draft.
    private volatile long uncountedUpTo;

    private Leases(Authors authors) {
        this.authors = authors;
    }

    /// Reads the leases from the rows of a table set. If rows are damaged, a lease is lost if its
    /// newest row may be among them. The keys that a lost lease held stay until they are deleted.
    ///
    /// @param features those that the store has
    static Leases of(TableSet set, Authors authors, Features features) throws IOException {
        Leases leases = new Leases(authors);
        try (RowCursor rows = set.cursor()) {
            try {
                UnreadableException.runUnlessDamaged(() -> leases.readUpwards(rows));
            } catch (UnreadableException e) {
                LOGGER.log(
                        System.Logger.Level.ERROR,
                        "some leases may be lost, and the keys that hang on those do not end by themselves any more: "
                                + e.getMessage());
                leases.mayLackSome = true;
                for (SortedRun run : set.runs()) {
                    leases.readAround(run, set);
                }
            }
        }
        if (features.containsAll(Features.LEASE_UPKEEP)) {
            leases.readDeadlines(set);
        }
        return leases;
    }

    /// Whether the time of a lease counts across starts and elections.
    public static boolean isLong(Lease lease) {
        return lease.ttl().compareTo(SHORT_TTL_MAX) > 0;
    }

    /// Reads the uptime and the deadlines. Damage may hide a renewal, so no deadline is known of
    /// the leases from there on.
    private void readDeadlines(TableSet set) throws IOException {
        AtomicLong last = new AtomicLong(-1);
        try (RowCursor rows = set.cursor()) {
            boolean isWhole = UnreadableException.succeeds(() -> {
                rows.seek(DeadlineRows.first(), Long.MAX_VALUE);
                for (; rows.valid() && DeadlineRows.isKey(rows.key()); rows.next()) {
                    long id = DeadlineRows.lease(rows.key());
                    if (id != last.get()) {
                        applyDeadline(rows.key(), VersionReader.changeAt(rows));
                        last.set(id);
                    }
                }
            });
            if (!isWhole) {
                byId.tailMap(last.get(), false).replaceAll((_, terms) -> terms.until(DEADLINE_UNKNOWN));
            }
        }
    }

    private void readUpwards(RowCursor rows) throws IOException {
        byte[] last = {};
        for (rows.seek(LeaseRows.first(), Long.MAX_VALUE); isAtLease(rows); rows.next()) {
            if (!Arrays.equals(rows.key(), last)) {
                last = rows.key().clone();
                apply(last, VersionReader.changeAt(rows));
            }
        }
    }

    /// Looks up each lease that a run names before and after its damage, if it has any. A lookup
    /// asks the filter of a table first, so it seldom meets a damaged block that lacks the lease.
    private void readAround(SortedRun run, TableSet set) throws IOException {
        try (RowCursor rows = run.cursor(Interest.ALL)) {
            boolean isWhole = UnreadableException.succeeds(() -> {
                for (rows.seek(LeaseRows.first(), Long.MAX_VALUE); isAtLease(rows); rows.next()) {
                    lookUp(rows.key().clone(), set);
                }
            });
            if (!isWhole) {
                UnreadableException.succeeds(() -> {
                    for (rows.seekBefore(LeaseRows.end(), Long.MAX_VALUE); isAtLease(rows); rows.previous()) {
                        lookUp(rows.key().clone(), set);
                    }
                });
            }
        }
    }

    private void lookUp(byte[] storedKey, TableSet set) throws IOException {
        UnreadableException.succeeds(() -> set.find(storedKey, Long.MAX_VALUE).ifPresent(row -> apply(storedKey, row)));
    }

    private static boolean isAtLease(RowCursor rows) {
        return rows.valid() && LeaseRows.isLease(rows.key());
    }

    /// Attaches the listener. It is told of the existing leases at once, and from now on of every
    /// change.
    public void attach(Listener told) {
        listener = told;
        told.read(reading, 0);
        for (Terms terms : byId.values()) {
            if (terms.expires()) {
                told.expires(terms.lease(), terms.deadline());
            } else {
                told.granted(terms.lease());
            }
        }
    }

    /// Applies the newest row of a lease. One for which no deadline follows was granted before the
    /// uptime began, or is short.
    void apply(byte[] storedKey, Change change) {
        long id = LeaseRows.lease(storedKey);
        if (change instanceof Change.Put put) {
            String author = authors.name(put.at().author());
            Lease lease = new Lease(id, Duration.ofMillis(put.lease()), put.createRevision(), author);
            Terms terms = new Terms(lease, LeaseRows.Kind.of(put), lease.ttl().toMillis(), 0);
            if (terms.expires()) {
                byId.put(id, terms.until(DEADLINE_UNKNOWN)); // The row of its deadline follows.
            } else {
                byId.put(id, terms);
                listener.granted(lease);
            }
        } else {
            byId.remove(id);
            listener.ended(id);
        }
    }

    /// Applies the newest of the [DeadlineRows] of a lease, or of the uptime.
    void applyDeadline(byte[] storedKey, Change change) {
        long id = DeadlineRows.lease(storedKey);
        long millis = DeadlineRows.millis(change);
        if (id == DeadlineRows.UPTIME) {
            uptimeMillis = millis;
            reading = DeadlineRows.Reading.of(change);
            listener.read(reading, DeadlineRows.index(storedKey));
        } else {
            Terms terms = byId.computeIfPresent(id, (_, old) -> old.until(millis));
            if (terms != null && terms.expires()) {
                listener.expires(terms.lease(), terms.deadline());
            }
        }
    }

    /// Applies the row of a leased key.
    void applyAttachment(byte[] storedKey, Change change) {
        long revision = change.at().revision();
        byId.computeIfPresent(LeaseRows.lease(storedKey), (_, old) -> old.attachedAt(revision));
    }

    /// Notes that a draft follows a revision. It may attach keys to any lease.
    void applyDraft(long revision) {
        uncountedUpTo = revision;
    }

    /// Whether it is known that a lease has never had another key than the one that was put with
    /// its grant. Nobody need then search for others.
    public boolean hasHadOneKey(long id) {
        Terms terms = byId.get(id);
        return terms != null && terms.attachments() == 1 && terms.lease().revision() > uncountedUpTo;
    }

    /// Tells the listener of implicit leases that keys have left.
    public void mayBeEmpty(List<Lease> left) {
        if (!left.isEmpty()) {
            listener.mayBeEmpty(left);
        }
    }

    public Optional<Lease> find(long id) {
        return Optional.ofNullable(byId.get(id)).map(Terms::lease);
    }

    /// Whether there is a lease with this id that ends with its last key.
    public boolean isImplicit(long id) {
        Terms terms = byId.get(id);
        return terms != null && terms.kind() != LeaseRows.Kind.GRANTED;
    }

    /// Whether there is a lease with this id whose deadline is in the `RealTime`.
    public boolean expires(long id) {
        Terms terms = byId.get(id);
        return terms != null && terms.expires();
    }

    /// The last stored reading of the `RealTime`.
    public DeadlineRows.Reading reading() {
        return reading;
    }

    /// Whether a lease exists, or may come back when a damaged medium recovers.
    public boolean mayExist(long id) {
        return mayLackSome || byId.containsKey(id);
    }

    /// The last stored reading of the `Uptime`.
    public long uptimeMillis() {
        return uptimeMillis;
    }

    /// The time before which a long or an expiring lease must not end; empty if that is not known.
    public OptionalLong deadlineMillis(long id) {
        Terms terms = byId.get(id);
        return terms == null ? OptionalLong.empty() : terms.deadline();
    }

    public int count() {
        return byId.size();
    }

    /// Returns leases in the order of their ids.
    ///
    /// @param after only leases with a higher id are returned
    public List<Lease> page(long after, int limit) {
        return byId.tailMap(after, false).values().stream()
                .limit(limit)
                .map(Terms::lease)
                .toList();
    }
}
