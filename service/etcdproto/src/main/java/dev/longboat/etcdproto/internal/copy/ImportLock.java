package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// Says which process may write a live copy. A new import just takes it, so none waits for one that
/// was killed. The revision of the lock's key is a fencing token: whatever an earlier holder still
/// has in flight fails. Confined to one thread.
public final class ImportLock {
    /// What a process takes the lock for.
    public enum Purpose {
        /// An import follows.
        FOLLOW,
        /// An import finishes.
        FINISH,
        /// The server follows. Everybody may take the lock from it.
        SERVER;

        static Purpose of(StoredKey lock) {
            return Stream.of(values())
                    .filter(it -> lock.text().startsWith(it.name()))
                    .findFirst()
                    .orElse(FOLLOW);
        }
    }

    /// Ends the name of every holder. Release 1.5.0 takes a holder without it for one that puts no
    /// heartbeats.
    private static final String BEATS = " heartbeat";

    /// Is in the name of a holder that records outages and leases. Stored history may lack them.
    private static final String RECORDS = " records";

    private final Sides sides;
    private final ByteString key;
    private final Purpose purpose;
    private final ByteString name;
    private final long lease;
    private long token;

    /// @param lease that with which the lock ends; 0 for none
    public ImportLock(Sides sides, Purpose purpose, long lease) {
        this.sides = sides;
        this.key = sides.stateKey("lock");
        this.purpose = purpose;
        this.name = ByteString.copyFromUtf8(purpose + " " + UUID.randomUUID() + RECORDS + BEATS);
        this.lease = lease;
    }

    /// Takes the lock, and returns the revision of that. Only the first call of an import takes it
    /// from another import.
    long take() {
        if (token == 0 && purpose != Purpose.SERVER) {
            return put(List.of());
        }
        Optional<StoredKey> holder = sides.server().get(key);
        if (holder.filter(this::isRival).isPresent()) {
            throw new EtcdException.Fenced();
        }
        return takeFrom(holder.map(StoredKey::revision).orElse(0L));
    }

    /// Takes the lock from whoever took it at a revision.
    long takeFrom(long revision) {
        return put(List.of(wasTakenAt(revision)));
    }

    private long put(List<Condition> conditions) {
        token = revisionOf(sides.commit(conditions, new CopyStore.Write(key, Optional.of(name), lease)));
        return token;
    }

    /// Returns the revision of a commit of the holder, which is fenced if a condition has not held.
    static long revisionOf(Commit commit) {
        if (!commit.succeeded()) {
            throw new EtcdException.Fenced();
        }
        return commit.storeRevision();
    }

    static boolean keepsRecords(StoredKey holder) {
        return holder.text().contains(RECORDS);
    }

    /// Returns how far the store's clock is ahead, if the lock was taken between two times.
    long skewMs(long beforeMs, long afterMs) {
        long stampMs = sides.server().get(key).map(StoredKey::stampMs).orElse(beforeMs);
        return stampMs - Math.clamp(stampMs, beforeMs, Math.max(beforeMs, afterMs));
    }

    Condition isHeld() {
        return wasTakenAt(token);
    }

    private Condition wasTakenAt(long revision) {
        return Condition.on(sides.server().key(key)).revision(Condition.Is.EQUAL, revision);
    }

    /// Returns what another import holds the lock for; empty if none does.
    public Optional<Purpose> rival() {
        return sides.server().get(key).filter(this::isRival).map(Purpose::of);
    }

    boolean isRival(StoredKey holder) {
        return !holder.value().equals(name) && Purpose.of(holder) != Purpose.SERVER;
    }
}
