package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.shared.Slip;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// The Raft log of a node, which is the journal of its store. It knows where the entries lie that
/// are not applied yet, and a *backlog* of applied ones for nodes that lag. Confined to the
/// store-journal thread.
final class RaftLog {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    /// By how many times the backlog may exceed its size while a node needs it.
    private static final int STRETCH = 8;

    private final Replica replica;
    private final long loadedWeightMax;
    private final NavigableMap<Long, ReplicaEntry> entries = new TreeMap<>();

    /// The last applied membership entry and those after it, by the index from which they are known
    /// to hold.
    private final NavigableMap<Long, MembershipEntry> notes = new TreeMap<>();

    private final SlipCache slips = new SlipCache();
    private final SyncTimes syncTimes;

    /// Whether an entry has been added since the last sync.
    private boolean hasUnsynced;

    /// The entry before the first one that is kept.
    private EntryId base;

    private long weight;

    /// The weight of the one heavy entry that may stay beyond the limit. When it is released, only
    /// an entry that is added later can take its place.
    private long heaviestWeight;

    /// The applied entries whose payloads are still in memory, the oldest first.
    private final Deque<ReplicaEntry> loaded = new ArrayDeque<>();

    private long loadedWeight;

    /// The index of the last applied entry that could not be read; 0 if there was none.
    private long unreadableIndex;

    /// Reads bytes of an entry.
    interface Reading {
        ByteBuffer from(ReplicaEntry entry) throws IOException;
    }

    /// @param loadedWeightMax how much of the newest applied entries stays in memory. A majority
    ///     has them, but another node is usually about to be sent them
    RaftLog(Replica replica, Cluster cluster, long loadedWeightMax, SyncTimes syncTimes) {
        this.syncTimes = syncTimes;
        this.loadedWeightMax = loadedWeightMax;
        this.replica = replica;
        MembershipEntry membership =
                replica.appliedNote().map(MembershipEntry::parse).orElseGet(() -> MembershipEntry.founding(cluster));
        this.base = new EntryId(membership.term(), replica.appliedIndex());
        notes.put(base.index(), membership);
        replica.takeFound().forEach(this::add);
        if (entries.containsKey(1L)) {
            base = EntryId.NONE;
        } else if (entries.containsKey(base.index())) {
            dropFirst(); // The term of the entry before it is not known.
        }
    }

    EntryId base() {
        return base;
    }

    EntryId applied() {
        return id(replica.appliedIndex());
    }

    EntryId last() {
        return entries.isEmpty() ? base : id(entries.lastKey());
    }

    /// Returns the id of an entry from the base on.
    EntryId id(long index) {
        return index == base.index() ? base : EntryId.of(find(index).orElseThrow());
    }

    Optional<ReplicaEntry> find(long index) {
        return Optional.ofNullable(entries.get(index));
    }

    /// Takes all slips of an entry.
    void keep(EntryId id, List<Slip> all) {
        slips.keep(id, all);
    }

    /// Returns all slips of an entry; empty if they are not known. A membership entry has none.
    Optional<List<Slip>> slipsOf(ReplicaEntry entry) {
        return entry.note().isPresent() ? Optional.of(List.of()) : slips.of(EntryId.of(entry));
    }

    /// Returns the entries above an index.
    Collection<ReplicaEntry> after(long index) {
        return entries.tailMap(index, false).values();
    }

    /// Returns the entries that are not applied.
    Collection<ReplicaEntry> uncommitted() {
        return after(replica.appliedIndex());
    }

    /// Reads bytes of an entry for another node.
    ///
    /// @return empty when the entry is applied and cannot be read. This node can do without it
    Optional<ByteBuffer> read(ReplicaEntry entry, Reading reading) throws IOException {
        try {
            return Optional.of(reading.from(entry));
        } catch (IOException e) {
            if (entry.index() > replica.appliedIndex()) {
                throw e;
            }
            if (entry.index() > unreadableIndex) {
                LOGGER.log(
                        System.Logger.Level.WARNING,
                        "entry " + entry.index() + " cannot be read for another node, which must get it elsewhere: "
                                + e.getMessage());
            }
            unreadableIndex = Math.max(unreadableIndex, entry.index());
            return Optional.empty();
        }
    }

    /// Reads every part of the uncommitted entries, as if they were sent, and returns whether all
    /// are whole (RA22).
    boolean isWhole() {
        try {
            for (ReplicaEntry entry : uncommitted()) {
                for (int part = 0; part < entry.partCount(); part++) {
                    var _ = entry.part(part);
                }
            }
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Whether the backlog has an entry that could not be read.
    boolean hasUnreadable() {
        return unreadableIndex > base.index();
    }

    /// Lets go of the entries up to the last one that could not be read.
    void dropUnreadable() {
        while (hasUnreadable()) {
            dropFirst();
        }
    }

    /// Whether this log has an entry of the present leader. Every leader has what is applied here.
    boolean holds(EntryId id) {
        return id.index() <= replica.appliedIndex()
                || find(id.index()).map(EntryId::of).equals(Optional.of(id));
    }

    MembershipEntry appliedNote() {
        return Objects.requireNonNull(notes.floorEntry(replica.appliedIndex())).getValue();
    }

    /// The last membership entry, whose members count even before it is committed.
    MembershipEntry lastMembership() {
        return notes.lastEntry().getValue();
    }

    /// The members of the last membership entry.
    Members members() {
        return lastMembership().members();
    }

    boolean isVoter(NodeId node) {
        return members().voters().contains(node);
    }

    /// Takes the entry that was appended to the journal last.
    void add(ReplicaEntry entry) {
        hasUnsynced = true;
        entries.put(entry.index(), entry);
        weight += entry.weight();
        heaviestWeight = Math.max(heaviestWeight, entry.weight());
        entry.note().ifPresent(text -> notes.put(entry.index(), MembershipEntry.parse(text)));
    }

    void append(MembershipEntry membership) throws IOException {
        add(replica.append(membership.term(), membership.text()));
    }

    /// Appends an entry of the leader.
    ///
    /// @param parts must be there if the entry has any
    void append(Message.Entry entry, Optional<ReplicaEntry.Parts> parts) throws IOException {
        add(
                entry.partCount() == 0
                        ? replica.append(entry.term(), entry.payload())
                        : replica.append(entry.term(), entry.payload(), parts.orElseThrow()));
        entry.slips().ifPresent(all -> keep(last(), all));
    }

    /// Takes back the entries above an index.
    void truncate(int term, long index) throws IOException {
        replica.truncate(term, index);
        after(index).forEach(this::release);
        after(index).clear();
        notes.tailMap(index, false).clear();
    }

    /// Makes room for a vote, which is written beside the log.
    void makeRoomForVote() throws IOException {
        replica.makeRoomFor(Disk.BLOCK_BYTES);
    }

    void sync() throws IOException {
        long begunMillis = hasUnsynced ? syncTimes.now() : 0;
        replica.sync();
        if (hasUnsynced) {
            hasUnsynced = false;
            syncTimes.noteSync(begunMillis);
        }
    }

    /// Applies an entry. This is called for each one in turn.
    void commit(long index) throws IOException {
        replica.commit(index);
        ReplicaEntry applied = find(index).orElseThrow();
        keepLoaded(applied);
        replica.errands().noteApplied(applied, slipsOf(applied));
        if (notes.containsKey(index)) {
            notes.headMap(index, false).clear();
        }
    }

    private void keepLoaded(ReplicaEntry applied) {
        loaded.addLast(applied);
        loadedWeight += applied.weight();
        while (loadedWeight > loadedWeightMax) {
            loadedWeight -= loaded.getFirst().weight();
            loaded.removeFirst().unload();
        }
    }

    /// Lets go of the oldest applied entries, until the rest is light enough.
    ///
    /// @param neededAfter the entries above this index are awaited by another node
    void shorten(long weightMax, long neededAfter) {
        while (base.index() < replica.appliedIndex()
                && (base.index() < neededAfter ? weight : awaitedWeight() / STRETCH) > weightMax) {
            dropFirst();
        }
    }

    /// One very heavy entry stays for a node that has yet to fetch it, unless its room is needed.
    private long awaitedWeight() {
        return replica.isPressed() ? weight : weight - heaviestWeight;
    }

    /// Lets go of the oldest applied entries while they keep too much garbage, such as a refused
    /// upload. An entry keeps a whole segment, however light it is.
    ///
    /// @param neededAfter the entries above this index stay, because another node awaits them
    void dropGarbage(long bytesMax, long neededAfter) {
        while (base.index() < Math.min(replica.appliedIndex(), neededAfter)
                && replica.bytesKeptByEntries() > bytesMax) {
            dropFirst();
        }
    }

    /// Lets go of the applied entries in files that the store wants to delete.
    ///
    /// @param neededAfter the entries above this index stay, because another node awaits them
    void dropUnwanted(long neededAfter) {
        while (base.index() < Math.min(replica.appliedIndex(), neededAfter) && replica.wantsEntriesClosed()) {
            dropFirst();
        }
    }

    private void dropFirst() {
        ReplicaEntry first = entries.pollFirstEntry().getValue();
        base = EntryId.of(first);
        release(first);
    }

    private void release(ReplicaEntry entry) {
        weight -= entry.weight();
        if (entry.weight() == heaviestWeight) {
            heaviestWeight = 0;
        }
        entry.close();
    }
}
