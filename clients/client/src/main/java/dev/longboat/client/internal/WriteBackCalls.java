package dev.longboat.client.internal;

import dev.longboat.client.ClusterCalls;
import dev.longboat.proto.internal.RecordingState;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/// The calls with which `lbclient` writes to the etcd that a server follows. All but the first two
/// need a login with the right `ADMIN` on all keys. Safe for concurrent use.
public interface WriteBackCalls {
    /// Is set when [ClusterCalls] is initialized, which so needs no public method for these calls.
    AtomicReference<Function<ClusterCalls, WriteBackCalls>> ACCESSOR = new AtomicReference<>();

    /// Returns the calls over the same connection.
    static WriteBackCalls of(ClusterCalls cluster) {
        return Objects.requireNonNull(ACCESSOR.get()).apply(cluster);
    }

    /// Whether the server runs with `--follow-write`.
    boolean isWritable();

    /// Tells whether a write has ended a live copy. It is asked once and briefly, and the answer of
    /// a server that does not tell is [RecordingState#NONE].
    RecordingState recording();

    /// Returns the prefix of the copied keys; empty unless the server can revert them in etcd.
    Optional<byte[]> prefix();

    /// Fails unless the copy has all that etcd has below a prefix, within a few seconds.
    void requireCurrent(byte[] prefix);

    /// Passes an encoded `TxnRequest` on to etcd, and returns the encoded `TxnResponse`. It may
    /// compare, put and delete copied keys, and read up to 32 of them.
    byte[] transact(byte[] request);
}
