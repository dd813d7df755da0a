package dev.longboat.engine.internal.compaction;

import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.base.Pace;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.commit.Background;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/// Flushes and compacts on the calling thread as soon as there is work. Confined to the
/// store-journal thread, which is the caller's.
public final class InlineBackground implements Background {
    private final Flush flush;
    private final Compactor compactor;
    private final StoreHealth health;

    /// Whether work is under way. A compaction appends moved values to the journal, which may call
    /// [#wake()] again.
    private boolean working;

    private boolean merges = true;

    public InlineBackground(Flush flush, Compactor compactor, StoreHealth health) {
        this.flush = flush;
        this.compactor = compactor;
        this.health = health;
    }

    @Override
    public void wake() {
        if (working) {
            return;
        }
        working = true;
        try {
            while (!health.hasFailed() && (flush.step(Pace.FREE) || (merges && compactor.step(Pace.FREE)))) {
                // Each step does one piece of work.
            }
        } catch (ExhaustedException | UnreadableException _) {
            // The work is tried again the next time that it is due.
        } catch (IOException | RuntimeException e) {
            health.fail(e);
        } finally {
            working = false;
        }
    }

    @Override
    public void await(BooleanSupplier reached) throws DiskFullException {
        if (!reached.getAsBoolean()) {
            wake();
        }
        if (!reached.getAsBoolean() && !health.hasFailed()) {
            throw new DiskFullException("memtables cannot be flushed");
        }
    }

    @Override
    public void stopCompacting() {}

    @Override
    public void postponeMerges() {
        merges = false;
    }

    @Override
    public void close() {
        try {
            if (!health.hasFailed()) {
                flush.end();
            }
        } catch (IOException | RuntimeException e) {
            health.fail(e);
        }
    }
}
