package dev.longboat.raft;

import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.repair.ReplicaDamage;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/// Checks doubtful files again, and counts what has been repaired. Confined to the store-journal
/// thread.
final class DamageUpkeep {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    /// How often lost values are asked for again, and damaged tables are read again.
    private static final long LOST_RETRY_MILLIS = 10_000;

    private static final long TABLE_RETRY_MILLIS = 60_000;

    private final Replica replica;
    private final ReplicaDamage damage;
    private final NodeContext context;
    private final Interval lostRetry;
    private final Interval tableRetry;
    private CompletableFuture<Void> checking = CompletableFuture.completedFuture(null);
    private long valuesCounted;
    private long filesCounted;
    private long scrubPasses;

    DamageUpkeep(NodeContext context, Replica replica) {
        this.replica = replica;
        this.damage = replica.unwrap(ReplicaDamage.class);
        this.context = context;
        this.lostRetry = new Interval(context.sender(), LOST_RETRY_MILLIS);
        this.tableRetry = new Interval(context.sender(), TABLE_RETRY_MILLIS);
    }

    void countRepairs() {

        long values = damage.valuesRepaired() - valuesCounted;
        if (values > 0) {
            valuesCounted += values;
            context.history().addValues(values);
        }
        long files = damage.filesRepaired() - filesCounted;
        if (files > 0) {
            filesCounted += files;
            context.history().addRepair(files, 0);
            LOGGER.log(System.Logger.Level.INFO, "damaged files that have been repaired: " + files);
        }
    }

    void checkAgain() throws IOException {
        if (lostRetry.tryRestart()) {
            damage.wanted().retryLost();
        }
        if (tableRetry.tryRestart()) {
            damage.tables().forEach(damage::suspect);
        }
        if (damage.hasSuspects() && checking.isDone()) {
            checking = CompletableFuture.runAsync(damage::checkSuspects, context.apart());
        }
        long passes = replica.store().core().scrub().status().passes();
        if (passes > scrubPasses) {
            scrubPasses = passes;
            if (context.directory().tryMendFile()) {
                LOGGER.log(System.Logger.Level.WARNING, NodeFile.NAME + " was damaged, and has been written anew");
                context.history().addRepair(1, 0);
            }
        }
    }
}
