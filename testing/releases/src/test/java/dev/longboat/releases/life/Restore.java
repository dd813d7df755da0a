package dev.longboat.releases.life;

/// All disks are lost some time after a backup, and `lbclient restore` makes a new store.
/// Immutable.
record Restore() implements Event {
    @Override
    public String name() {
        return "restore";
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        Backups backups = new Backups(store);
        String place = backups.place();
        boolean isDamaged = store.reportsDamage();
        long revision = backups.take();
        store.fate().lose(uses.work());
        store.kill();
        backups.dropAfter(revision);
        uses.workElsewhere();
        store.replaceDisks(false);
        store.attempt("restore --from " + place + " --data " + store.first().data() + store.drawJump())
                .exitedWith(isDamaged ? 11 : 0);
        store.start();
        if (backups.areScheduled()) {
            backups.take(); // The lease of the killed owner must expire first.
        }
    }
}
