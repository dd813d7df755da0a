package dev.longboat.engine.internal.salvage;

import dev.longboat.api.Finding;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Keyspace;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.engine.SalvageLoss;
import dev.longboat.rows.Change;
import dev.longboat.rows.StoredKeys;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Puts the losses of a salvage into words, and passes each on at once, because there may be
/// millions. Confined to one thread.
public final class Losses {
    private final Consumer<SalvageLoss> listener;
    private final Map<String, Finding> damage = new TreeMap<>();
    private long count;

    /// The newest revision at which a row about users or sites may be missing; 0 for none.
    private long usersUpTo;

    private long siteUpTo;
    private boolean hasUsers;
    private boolean isSite;

    /// The newest revision at which a key was put without an author, and so without a login.
    private long anonymousAt;

    public Losses(Consumer<SalvageLoss> listener) {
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
    void see(byte[] key, Change change) {
        hasUsers |= key[0] == Keyspace.ACCESS.id() && Key.ofStored(key).text().startsWith("who/user/");
        isSite |= key[0] == Keyspace.SITES.id();
        if (StoredKeys.isData(key)
                && change instanceof Change.Put
                && change.at().author() == 0) {
            anonymousAt = Math.max(anonymousAt, change.at().revision());
        }
    }

    /// Names a hole that nothing has filled.
    void hole(Hole hole) {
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
            hole.keysIn(space.id()).ifPresent(_ -> touch(space.id(), hole.to()));
        }
    }

    /// Names one key.
    void key(SalvageLoss.Kind kind, byte[] key, String what) {
        if (StoredKeys.isData(key)) {
            add(kind, Optional.of(Hole.between(key, key)), StoredKeys.shownWhole(key) + ": " + what);
        } else {
            touch(key[0], Long.MAX_VALUE);
        }
    }

    private void touch(byte keyspace, long revision) {
        if (keyspace == Keyspace.ACCESS.id()) {
            usersUpTo = Math.max(usersUpTo, revision);
        } else if (keyspace == Keyspace.SITES.id()) {
            siteUpTo = Math.max(siteUpTo, revision);
        }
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
        if (siteUpTo > 0 && (isSite || count == 0)) {
            add(
                    SalvageLoss.Kind.SITE,
                    Optional.empty(),
                    "what a site knows of other sites and of conflicts may be missing or outdated");
        }
    }

    public long count() {
        return count;
    }

    /// Whether the losses could touch users. They cannot if there is no trace of any, and the store
    /// took a put without a login after the last change that is lost.
    public boolean touchUsers() {
        return usersUpTo > 0 && (hasUsers || anonymousAt < usersUpTo);
    }

    /// Whether there are losses, and the store is or may be that of a site.
    public boolean touchSite() {
        return count > 0 && (isSite || siteUpTo > 0);
    }

    /// Whether the store is known to be that of a site.
    public boolean isSite() {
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
