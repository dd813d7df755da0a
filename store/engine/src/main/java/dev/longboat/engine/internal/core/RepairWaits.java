package dev.longboat.engine.internal.core;

import dev.longboat.engine.internal.repair.ReplicaDamage;
import dev.longboat.engine.internal.repair.WantedPieces;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Lets the calls of a `Replica` wait when they have met damage. A reader's thread blocks until the
/// good copy has come. The store-journal thread must fetch that copy, so it holds all transactions
/// back instead, which keeps their order. Safe for concurrent use by readers; the rest belongs to
/// the store-journal thread.
public final class RepairWaits implements WantedPieces.Waiting {
    /// An attempt ends well before this, unless the store-journal thread hangs.
    private static final long SECONDS_MAX = 15;

    private final ReplicaHost host;
    private final boolean hasThreads;
    private volatile @Nullable ReplicaDamage damage;

    /// The last attempt that the store-journal thread would have waited for.
    private CompletableFuture<Boolean> awaited = CompletableFuture.completedFuture(false);

    private boolean isHolding;

    RepairWaits(ReplicaHost host, boolean hasThreads) {
        this.host = host;
        this.hasThreads = hasThreads;
    }

    public void attach(ReplicaDamage known) {
        damage = known;
    }

    public ReplicaDamage damage() {
        return Objects.requireNonNull(damage, "the store is not open yet");
    }

    @Override
    public void wake() {
        host.wake();
    }

    @Override
    public boolean awaitCopy(CompletableFuture<Boolean> attempt) {
        if (host.isRunningHere()) {
            awaited = attempt;
            return false;
        }
        host.await(hasThreads ? attempt.copy().completeOnTimeout(false, SECONDS_MAX, TimeUnit.SECONDS) : attempt);
        return attempt.getNow(false);
    }

    /// Begins to hold transactions back, if a copy or another leader is on its way.
    boolean tryHold() {
        isHolding = !awaited.isDone() || damage().holdsWrites();
        return isHolding;
    }

    /// Whether transactions are held back now.
    boolean isHolding() {
        return isHolding ? tryHold() : damage().holdsWrites();
    }
}
