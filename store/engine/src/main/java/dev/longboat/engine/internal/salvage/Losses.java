package dev.longboat.engine.internal.salvage;

import dev.longboat.api.Finding;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.engine.SalvageLoss;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.PurgeMark;
import dev.longboat.rows.Change;
import dev.longboat.rows.StoredKeys;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/// Puts the losses of a salvage into words, and passes each on at once, because there may be
/// millions. Confined to one thread.
public final class Losses {
    /// A purge or an earlier salvage may have left these in a store that is no site.
    private static final Set<Key> MARKS = Set.of(SiteKeys.QUARANTINE, SiteKeys.DISOWNED, PurgeMark.KEY);

    private final Consumer<SalvageLoss> listener;
    private final ObjLongConsumer<Key> lostKeys;
    private final Map<String, Finding> damage = new TreeMap<>();
    private long count;

    private boolean mayLackUserRows;
    private boolean mayLackSiteRows;
    private boolean hasUsers;
    private boolean isSite;

    /// @param lostKeys is told of each lost key without a lease, and the revision that created it
    public Losses(Consumer<SalvageLoss> listener, ObjLongConsumer<Key> lostKeys) {
        this.lostKeys = lostKeys;
        this.listener = listener;
    }

    void damage(DamagedFileException fault) {
        damage(fault.file(), fault.offset(), fault.problem());
    }

    void damage(String file, long offset, String problem) {
        damage.putIfAbsent(file, new Finding(Finding.Kind.DAMAGE, file, offset, problem, "", ""));
    }

    /// Returns the first damage of each file.
    public List<Finding> damage() {
        return List.copyOf(damage.values());
    }

    /// Learns from a row whether the store has users, and whether it is a site.
    void see(byte[] key) {
        hasUsers |=
                key[0] == Keyspace.ACCESS.id() && Key.ofStored(key).startsWith(Key.of(Keyspace.ACCESS, "who/user/"));
        isSite |= key[0] == Keyspace.SITES.id() && !MARKS.contains(Key.ofStored(key));
    }

    /// Names a hole that nothing has filled.
    ///
    /// @param isOfPrograms whether it is known to have had only keys of programs
    void hole(Hole hole, boolean isOfPrograms) {
        Optional<KeyRange> keys = hole.keysIn(Keyspace.DATA.id());
        String changes = hole.revisions() + " " + hole.cause();
        if (keys.isPresent()) {
            String unless = hole.to() == Long.MAX_VALUE ? "" : ", unless written after revision " + hole.to();
            add(
                    SalvageLoss.Kind.UNCERTAIN,
                    keys,
                    shown(keys.get()) + " may be missing, outdated or back from a deletion" + unless + ": changes of "
                            + changes);
        }
        if (hole.keysIn(StoredKeys.SYSTEM).isPresent() && !hole.keys().equals(Hole.EVERYTHING)) {
            add(SalvageLoss.Kind.HISTORY, Optional.empty(), "times, authors or leases of " + changes);
        }
        for (Keyspace space : List.of(Keyspace.ACCESS, Keyspace.SITES)) {
            hole.keysIn(space.id()).filter(_ -> !isOfPrograms).ifPresent(_ -> touch(space.id()));
        }
    }

    /// Names one key.
    void key(SalvageLoss.Kind kind, byte[] key, String what) {
        if (StoredKeys.isData(key)) {
            add(kind, Optional.of(Hole.between(key, key)), StoredKeys.shownWhole(key) + ": " + what);
        } else {
            touch(key[0]);
        }
    }

    /// Names a key that the new store lacks.
    void lostKey(byte[] key, Change.Put newest, String what) {
        key(SalvageLoss.Kind.LOST, key, what);
        if (StoredKeys.isData(key) && newest.lease() == 0) {
            lostKeys.accept(Key.ofStored(key), newest.createRevision());
        }
    }

    private void touch(byte keyspace) {
        mayLackUserRows |= keyspace == Keyspace.ACCESS.id();
        mayLackSiteRows |= keyspace == Keyspace.SITES.id();
    }

    void add(SalvageLoss.Kind kind, Optional<KeyRange> keys, String description) {
        count++;
        listener.accept(new SalvageLoss(kind, keys, description));
    }

    /// Names the losses that depend on all rows.
    ///
    /// @param wasSecure whether the directory has certificates of its own
    /// @param wasSite whether the manifest has a feature that only sites use
    void end(boolean wasSecure, boolean wasSite) {
        hasUsers |= wasSecure;
        isSite |= wasSite;
        if (touchUsers()) {
            add(
                    SalvageLoss.Kind.USERS,
                    Optional.empty(),
                    hasUsers
                            ? "users, roles or tokens may be missing, outdated or back from a deletion"
                            : "no user was found, but users may have been among what is lost");
        }
        if (mayLackSiteRows && (isSite || count == 0)) {
            add(
                    SalvageLoss.Kind.SITE,
                    Optional.empty(),
                    "what a site knows of other sites and of conflicts may be missing or outdated");
        }
    }

    public long count() {
        return count;
    }

    /// Whether the losses could touch users. That none is left does not show that there were none.
    public boolean touchUsers() {
        return mayLackUserRows;
    }

    /// Whether there are losses, and the store is or may be that of a site.
    public boolean touchSite() {
        return count > 0 && (isSite || mayLackSiteRows);
    }

    /// Whether the store is known to be that of a site.
    boolean isSite() {
        return isSite;
    }

    private static String shown(KeyRange keys) {
        byte[] from = keys.storedFrom();
        byte[] to = keys.storedTo();
        String first = from.length == 1 ? "" : " from " + StoredKeys.shownWhole(from);
        if (!StoredKeys.isData(to)) {
            return "any key" + first + (first.isEmpty() ? "" : " on");
        }
        byte[] last = to[to.length - 1] == 0 ? Arrays.copyOf(to, to.length - 1) : to;
        return "any key" + first + " up to " + StoredKeys.shownWhole(last);
    }
}
