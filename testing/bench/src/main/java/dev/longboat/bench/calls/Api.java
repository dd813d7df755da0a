package dev.longboat.bench.calls;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An interface through which calls are made, with the peer beside which it is shown. Immutable.
enum Api {
    REDIS(null),
    ETCD(null),
    /// etcd's own gateway for JSON.
    ETCD_GATEWAY(null),
    EMBEDDED(REDIS),
    /// One `LongboatClient` for all callers.
    JAVA(REDIS),
    /// Plain stubs of `longboat.v1`, as in other languages.
    GRPC(ETCD),
    JSON(ETCD_GATEWAY),
    /// Longboat's port for the clients of etcd.
    ETCD_API(ETCD);

    private final @Nullable Api peer;

    Api(@Nullable Api peer) {
        this.peer = peer;
    }

    Optional<Api> peer() {
        return Optional.ofNullable(peer);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
