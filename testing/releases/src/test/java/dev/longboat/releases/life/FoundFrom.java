package dev.longboat.releases.life;

/// The store moves: it stops, and empty servers begin from its last backup. Immutable.
record FoundFrom() implements Event {
    @Override
    public String name() {
        return "found-from";
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        Backups backups = new Backups(store);
        String place = backups.place();
        if (!backups.areScheduled()) {
            backups.take(); // Otherwise the stop takes it.
        }
        store.stop();
        uses.workElsewhere();
        store.replaceDisks(store.isCluster());
        store.start(store.servers(), "--found-from " + place);
    }
}
