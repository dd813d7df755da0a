package dev.longboat.engine.internal.lsm;

import dev.longboat.disk.Clock;
import dev.longboat.journal.Journal;
import dev.longboat.journal.Position;
import java.io.IOException;
import java.util.function.LongConsumer;

/// Tells how long each sync of the journal takes that writes something. Immutable.
public record SyncTimer(Clock clock, LongConsumer nanos) {
    void sync(Journal journal) throws IOException {
        Position before = journal.durable();
        long begun = clock.monotonicNanos();
        journal.sync();
        if (!journal.durable().equals(before)) {
            nanos.accept(clock.monotonicNanos() - begun);
        }
    }
}
