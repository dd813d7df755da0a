package dev.longboat.server.node;

import dev.longboat.engine.Store;
import java.util.Optional;

/// Says why watches of a store may miss changes. Immutable; holds no state.
public final class WatchWarning {
    /// Lua writes numbers with 14 digits.
    private static final long ROUNDED_REVISION_MIN = 100_000_000_000_000L;

    private WatchWarning() {}

    /// Returns the sentence for the log of a start; empty if they miss nothing.
    public static Optional<String> of(Store store, boolean servesEtcd) {
        return servesEtcd && store.revision() >= ROUNDED_REVISION_MIN
                ? Optional.of(
                        "revisions have more than 14 digits, as after a restore. etcd clients in Lua, such as APISIX, round them and miss changes; for those, recover or restore with --revision-bump 1000000000")
                : Optional.empty();
    }
}
