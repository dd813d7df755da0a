package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// What the keys of a live copy's state say, whichever process follows. Immutable.
///
/// @param stored the key of the [Checkpoint]
/// @param heartbeat is put at an interval while the copy has all that etcd had a moment ago
/// @param note why the server did not follow, as `waiting: ...` or `stopped: ...`
/// @param jump says which of the store's [Jumps] are dealt with
public record CopyStatus(
        Optional<StoredKey> stored,
        Optional<StoredKey> lock,
        Optional<StoredKey> heartbeat,
        Optional<StoredKey> note,
        Optional<StoredKey> jump) {
    /// What the keys of all checkpoints begin with.
    public static final ByteString CHECKPOINTS = Sides.stateKey("checkpoint", ByteString.EMPTY);

    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(10);
    static final String HEARTBEAT = "heartbeat";
    static final String TROUBLE = "trouble";
    static final String STOPPED = "stopped: ";

    /// Reads the state of the copy of a prefix.
    public static CopyStatus read(Function<ByteString, Optional<StoredKey>> keys, ByteString prefix) {
        Function<String, Optional<StoredKey>> part = name -> keys.apply(Sides.stateKey(name, prefix));
        return new CopyStatus(
                part.apply("checkpoint"),
                part.apply("lock"),
                part.apply(HEARTBEAT),
                part.apply(TROUBLE),
                part.apply(Jumps.KEY));
    }

    static CopyStatus read(Sides sides) {
        return read(sides.server()::get, sides.prefix());
    }

    /// Returns the prefix that the key of a checkpoint belongs to.
    public static ByteString prefixOf(ByteString checkpoint) {
        return checkpoint.substring(Math.min(checkpoint.size(), CHECKPOINTS.size() + 1));
    }

    public Optional<Checkpoint> checkpoint() {
        return stored.flatMap(Checkpoint::decode);
    }

    public boolean isAt(Checkpoint.Stage stage) {
        return checkpoint().filter(it -> it.stage() == stage).isPresent();
    }

    /// Whether the copy has diverged from etcd, and no import has written it since.
    public boolean isStopped() {
        return note.filter(it -> it.text().startsWith(STOPPED) && it.revision() > revision(stored))
                .isPresent();
    }

    /// Returns why the server does not follow, unless the copy has been current since.
    public Optional<String> trouble() {
        return note.filter(it -> it.text().startsWith(STOPPED) ? isStopped() : it.revision() > revision(heartbeat))
                .map(StoredKey::text);
    }

    /// Returns when the copy was last known to be current, in milliseconds since 1970. A write long
    /// after the last heartbeat proves nothing, because a copy that lags is written too.
    public long currentAtMs() {
        long written = stored.map(StoredKey::stampMs).orElse(0L);
        long beat = heartbeat.map(StoredKey::stampMs).orElse(written);
        return written <= beat + HEARTBEAT_INTERVAL.toMillis() ? Math.max(beat, written) : beat;
    }

    /// Whether the first heartbeat is still due. Every attempt to follow puts the checkpoint, so
    /// until then its time proves nothing.
    public boolean lacksHeartbeat() {
        return heartbeat.isEmpty() && lock.isPresent();
    }

    static long revision(Optional<StoredKey> key) {
        return key.map(StoredKey::revision).orElse(0L);
    }
}
