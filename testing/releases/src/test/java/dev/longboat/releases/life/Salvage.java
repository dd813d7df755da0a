package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;

import java.nio.file.Files;
import java.nio.file.Path;

/// The manifest and the fragile values are damaged, and `lbserver recover` makes a new store. The
/// operator then runs what it advises. Immutable.
///
/// @param loses whether values are damaged that no backup has
record Salvage(boolean loses) implements Event {
    @Override
    public String name() {
        return loses ? "salvage-with-loss" : "salvage";
    }

    @Override
    public boolean fits(Deployment store) {
        return !store.isCluster();
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        Backups backups = new Backups(store);
        boolean wasDamaged = store.reportsDamage();
        long backedUp = Long.MAX_VALUE;
        if (loses && backups.areScheduled()) {
            backedUp = backups.take();
            uses.work();
        }
        store.stop();
        backups.dropAfter(backedUp);
        uses.workElsewhere();
        Path damaged = store.replaceDisks(false);
        BadDisk.damageManifest(damaged);
        if (loses || backups.areScheduled()) {
            BadDisk.damageValues(damaged, BadDisk.FRAGILE);
        }
        Output printed = store.recover(damaged, backups.option()).exitedWith(loses || wasDamaged ? 65 : 0);
        if (printed.exitCode() != 0) {
            store.fate().report(Files.readAllLines(store.first().data().resolve("LOSSES")));
        }
        store.start();
        if (backups.areScheduled()) {
            backups.take(); // The advice must hold although the newest backup now has the losses.
        }
        for (String advice : Output.adviceIn(printed.out())) {
            eventually(() -> store.attempt(advice).exitedWith(0, advice.endsWith("status") ? 12 : 0));
        }
    }
}
