package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;

import java.nio.file.Path;

/// A cluster loses all disks but one, and `lbserver recover` makes a single store of that.
/// Immutable.
record NodeRecovery() implements Event {
    @Override
    public String name() {
        return "node-recovery";
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        NewLeader.becomeCluster(store, uses);
        boolean isDamaged = store.reportsDamage();
        Server survivor =
                store.servers().get(store.random().nextInt(store.servers().size()));
        // A read makes it catch up, so that it lacks no acknowledged write.
        eventually(() ->
                store.attempt("get absent --endpoint " + survivor.address()).exitedWith(3));
        store.kill();
        uses.workElsewhere();
        Path node = survivor.data();
        store.replaceDisks(false);
        store.offline("recover --data " + node + " --to " + store.first().data() + store.drawJump())
                .exitedWith(isDamaged ? 65 : 0);
        store.start();
    }
}
