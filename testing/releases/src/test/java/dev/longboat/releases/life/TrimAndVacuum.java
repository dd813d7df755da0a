package dev.longboat.releases.life;

/// The whole past is given up, and all files are written anew. Immutable.
record TrimAndVacuum() implements Event {
    @Override
    public String name() {
        return "trim";
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        store.run("trim --all");
        long revision = store.revision();
        store.run("horizon " + revision);
        store.fate().trimTo(revision);
        vacuum(store);
    }

    /// A vacuum fails at a damaged file.
    static void vacuum(Deployment store) {
        Output vacuum = store.attempt("vacuum");
        if (store.reportsDamage()) {
            vacuum.exitedWith(11, 12);
        } else {
            vacuum.exitedWith(0);
        }
    }
}
