package dev.longboat.raft;

import dev.longboat.api.StoreException;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Backs a node up while the faults strike, and restores the backup. It must have all that was
/// applied anywhere before, and nothing that is not committed. Confined to the test's thread.
record Backups(Simulation simulation, World world) {
    void takeAndRestore(Store store) {
        Ledger ledger = simulation.ledger();
        long before = ledger.revision();
        SimDisk backup = new SimDisk();
        try (BackupDirectory directory = BackupDirectory.open(backup, new SimClock());
                BackupSource sent = new BackupSource(store.core().image(), directory.held())) {
            world.pass(world.samples().below(300)); // The store goes on while its image is read.
            BackupCatalogue taken = directory.acceptAll(sent);
            world.require(taken.revision() >= before, () -> "a backup lacks revision " + before);
            world.require(taken.damaged().isEmpty() || simulation.rot().hasStruck(), () -> "a backup is damaged");
            if (taken.damaged().isEmpty()) {
                restore(backup, taken.revision());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restore(SimDisk backup, long revision) {
        SimDisk founder = new SimDisk();
        try {
            ClusterSeed.make(backup, IdleHost.ports(founder), _ -> {});
            try (Replica restored = IdleHost.open(
                    founder, NodeDirectory.SEED, simulation.options().store())) {
                simulation.ledger().checkContents(restored.store(), revision);
            }
            world.note("backups restored", revision);
        } catch (IOException | StoreException e) {
            world.violate("the backup of revision " + revision + " cannot be restored: " + e, e);
        }
    }
}
