package dev.longboat.engine.internal.txn;

import dev.longboat.api.KeyValue;
import dev.longboat.api.Lease;
import dev.longboat.rows.Moment;
import java.util.Optional;

/// The state of a key when a transaction looks at it. Immutable.
///
/// @param live the newest version, if the key exists
/// @param last the moment of the newest change of any kind; [Moment#NEVER] when there was none
record KeyState(Optional<KeyValue> live, Moment last) {
    static final KeyState NEVER_SEEN = new KeyState(Optional.empty(), Moment.NEVER);

    int count() {
        return live.isPresent() ? 1 : 0;
    }

    boolean isHeldBy(Lease lease) {
        return live.isPresent() && lease.holds(live.get().version());
    }
}
