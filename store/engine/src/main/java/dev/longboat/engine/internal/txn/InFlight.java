package dev.longboat.engine.internal.txn;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lease;
import dev.longboat.engine.internal.base.Uptime;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.rows.Author;
import dev.longboat.rows.DeadlineRows;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import dev.longboat.rows.Transacted;
import dev.longboat.rows.UpdateTags;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;

/// The transactions that will form the next entry. They have been evaluated but are not durable
/// yet, and later ones see what earlier ones do. Confined to the store-journal thread.
///
/// Lifetime: pins the segments in which uploaded values lie until it is closed; by then the entry
/// has been applied, and the memtable pins them.
public final class InFlight implements AutoCloseable {
    /// The most bytes that the payload of an entry takes besides its effects.
    static final int OVERHEAD_BYTES_MAX =
            EntryCodec.HEAD_BYTES + EntryCodec.Extension.HEAD_BYTES_MAX + EntryCodec.HORIZON_BYTES_MAX;

    private final long baseRevision;
    private long commitTime;
    private final long index;
    private final long uptimeMillis;
    private final long slackMillis;
    private final DeadlineRows.Reading time;
    private final boolean hasRealDeadlines;
    private final KeyStates states = new KeyStates();
    private final List<Transacted> transactions = new ArrayList<>();
    private final List<SegmentPins.Range> pins = new ArrayList<>();

    /// The uploads whose values the transactions put, by their ids.
    private final Map<Long, Stored.Uploaded> uploads = new HashMap<>();

    /// The leases that the transactions grant, by id. An empty value stands for a lease that ends.
    private final Map<Long, Optional<Lease>> leases = new HashMap<>();

    /// The authors that no applied entry knows, by their names.
    private final Map<String, Author> authors = new HashMap<>();

    /// How many more leases there are after the transactions than before. It may be negative.
    private int leasesAdded;

    /// The keys that the transactions attach to leases, by the id of the lease.
    private final Map<Long, List<Key>> attached = new HashMap<>();

    /// The leases that the transactions grant to end with their last key.
    private final Set<Lease> implicit = new HashSet<>();

    /// The deadlines of the expiring leases that are granted or renewed, by the id of the lease.
    private final Map<Long, Long> deadlines = new HashMap<>();

    /// The implicit leases that keys leave, and of which it is still open whether they hold others.
    private final List<Lease> mayBeEmpty = new ArrayList<>();

    /// The effects that belong to no transaction, by their stored keys.
    private final Map<ByteBuffer, Effect> ownEffects = new LinkedHashMap<>();

    /// The notes that the transactions write, by their revisions.
    private final Map<Long, NoteRow> notes = new HashMap<>();

    private Features features = Features.NONE;
    private boolean storesUptime;
    private long effectBytesMax;
    private long horizon;

    /// @param index the index that the entry will have
    /// @param hasRealDeadlines whether the entry may need [Features#REAL_DEADLINES]
    public InFlight(long baseRevision, long commitTime, long index, Uptime uptime, boolean hasRealDeadlines) {
        this.time = uptime.real().read();
        this.hasRealDeadlines = hasRealDeadlines;
        this.baseRevision = baseRevision;
        this.commitTime = commitTime;
        this.index = index;
        this.uptimeMillis = uptime.millis();
        this.slackMillis = uptime.resolutionMillis();
    }

    long index() {
        return index;
    }

    /// The [Uptime] of the entry.
    long uptimeMillis() {
        return uptimeMillis;
    }

    /// The `RealTime` of the entry.
    long realMillis() {
        return time.realMillis();
    }

    /// Returns the effect that stores both times.
    Effect times(Moment at) {
        return DeadlineRows.uptime(uptimeMillis, hasRealDeadlines ? time : DeadlineRows.Reading.NONE, index, at);
    }

    /// Whether the entry may have notes, which share the feature of deadlines.
    boolean keepsNotes() {
        return hasRealDeadlines;
    }

    /// Whether the lease of a put gets a deadline in real time.
    boolean hasRealDeadlines() {
        return hasRealDeadlines;
    }

    Map<Long, Long> deadlines() {
        return deadlines;
    }

    /// How much later than necessary the deadline of a renewed lease is.
    long slackMillis() {
        return slackMillis;
    }

    /// Whether one of the transactions stores the uptime.
    boolean storesUptime() {
        return storesUptime;
    }

    public long baseRevision() {
        return baseRevision;
    }

    public long commitTime() {
        return commitTime;
    }

    /// Gives the entry a time that may be before that of the last one.
    void correctTime(long millis) {
        commitTime = millis;
        features = features.union(Features.CLOCK_CORRECTIONS);
    }

    /// The revision that the store will have when all these transactions are applied.
    long revision() {
        return baseRevision + transactions.size();
    }

    public List<Transacted> transactions() {
        return transactions;
    }

    public Collection<Stored.Uploaded> uploads() {
        return uploads.values();
    }

    /// The most bytes that the effects of the transactions take in the entry.
    long effectBytesMax() {
        return effectBytesMax;
    }

    /// The most bytes that the payload of the entry can have.
    public long payloadBytesMax() {
        return OVERHEAD_BYTES_MAX + effectBytesMax;
    }

    public boolean isEmpty() {
        return transactions.isEmpty() && ownEffects.isEmpty() && horizon == 0;
    }

    public EntryCodec.Extension extension() {
        return new EntryCodec.Extension(features.bits(), List.copyOf(ownEffects.values()));
    }

    /// Adds an effect of [LeaseUpkeep], in place of an earlier one on the same row. It is applied
    /// before all transactions.
    void addOwn(Effect effect) {
        addOwn(effect, Features.LEASE_UPKEEP);
    }

    void addOwn(Effect effect, Features needed) {
        if (ownEffects.put(ByteBuffer.wrap(effect.storedKey()), effect) == null) {
            effectBytesMax += EntryCodec.bytesMax(effect);
        }
        features = features.union(needed);
    }

    /// Notes that an effect which belongs to no transaction ends a lease.
    void end(long lease) {
        leases.put(lease, Optional.empty());
        deadlines.remove(lease);
        leasesAdded--;
    }

    /// The revision that becomes the horizon; 0 for none.
    public long horizon() {
        return horizon;
    }

    void trimTo(long revision) {
        horizon = revision;
    }

    /// Keeps segments pinned until the entry has been applied.
    void keep(SegmentPins.Range range) {
        pins.add(range);
    }

    @Override
    public void close() {
        pins.forEach(SegmentPins.Range::close);
    }

    Optional<KeyState> state(Key key) {
        return Optional.ofNullable(states.get(key));
    }

    boolean changesAny(KeyRange range) {
        return !LiveKeys.within(range, states()).isEmpty();
    }

    NavigableMap<Key, KeyState> states() {
        return states.sorted();
    }

    Map<String, Author> authors() {
        return authors;
    }

    Map<Long, Optional<Lease>> leases() {
        return leases;
    }

    int leasesAdded() {
        return leasesAdded;
    }

    /// Whether a transaction grants or ends the lease, or attaches a key to it.
    boolean touches(long lease) {
        return leases.containsKey(lease) || attached.containsKey(lease);
    }

    /// The keys that the transactions attach to a lease. Later ones may take them away again.
    List<Key> attached(long lease) {
        return attached.getOrDefault(lease, List.of());
    }

    /// Whether a transaction grants this lease to end with its last key.
    boolean isImplicit(Lease lease) {
        return implicit.contains(lease);
    }

    public List<Lease> mayBeEmpty() {
        return mayBeEmpty;
    }

    Map<Long, NoteRow> notes() {
        return notes;
    }

    /// Adds an evaluated transaction that changes something.
    void add(Evaluation evaluation) {
        if (evaluation.hasPrelude()) {
            transactions.add(new Transacted(Author.NOBODY, evaluation.effects().prelude()));
        }
        transactions.add(
                new Transacted(evaluation.author(), evaluation.effects().all()));
        if (evaluation.author().isNew()) {
            authors.put(evaluation.author().name(), evaluation.author());
        }
        states.addAll(evaluation.changed());
        KeyState epoch = evaluation.changed().get(SiteKeys.SELF);
        if (epoch != null
                && epoch.live()
                        .filter(it -> SiteKeyHistory.Epoch.of(it).number() >= UpdateTags.TRACKING_EPOCH_MIN)
                        .isPresent()) {
            features = features.union(Features.LAST_WRITES);
        }
        for (NoteRow note : evaluation.noteRows()) {
            notes.put(note.revision(), note);
            features = features.union(Features.NOTES);
        }
        add(evaluation.leases());
        evaluation.uploads().forEach((_, value) -> uploads.put(value.stored().upload(), value.stored()));
        effectBytesMax += evaluation.effects().bytes();
    }

    private void add(LeaseEvaluation done) {
        leases.putAll(done.changed());
        done.changed().keySet().forEach(deadlines::remove);
        if (!done.deadlines().isEmpty()) {
            deadlines.putAll(done.deadlines());
            features = features.union(Features.REAL_DEADLINES);
        }
        leasesAdded += done.added();
        done.attached()
                .forEach((lease, keys) ->
                        attached.computeIfAbsent(lease, _ -> new ArrayList<>()).addAll(keys));
        implicit.addAll(done.implicit());
        mayBeEmpty.addAll(done.mayBeEmpty());
        storesUptime |= done.storesUptime();
        if (done.storesUptime() || !done.implicit().isEmpty()) {
            features = features.union(Features.LEASE_UPKEEP);
        }
    }
}
