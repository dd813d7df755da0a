package dev.longboat.engine.internal.commit;

import dev.longboat.engine.internal.lsm.EntryLog;
import java.io.Closeable;
import java.io.IOException;
import java.util.OptionalLong;

/// The replicator of a store that runs alone: an entry is committed as soon as it is durable.
/// Immutable.
public record SoloReplicator() implements Replicator {
    private static final OptionalLong TERM = OptionalLong.of(1);

    @Override
    public OptionalLong term() {
        return TERM;
    }

    @Override
    public void commit(EntryLog log) throws IOException {
        try (Closeable _ = log.prepareLast()) {
            log.sync();
            log.commit(log.lastIndex());
        }
    }

    @Override
    public void found(EntryLog log) {
        log.commit(log.lastIndex());
    }

    @Override
    public boolean isCurrent() {
        return true;
    }

    @Override
    public void awaitCurrent() {}
}
