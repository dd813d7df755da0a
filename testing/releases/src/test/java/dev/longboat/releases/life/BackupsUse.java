package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

/// The schedule goes on, and its newest backup is sound and has what the store has. Immutable.
record BackupsUse() implements Use {
    @Override
    public String name() {
        return "scheduled backups";
    }

    @Override
    public void prepare(Deployment store) throws IOException {
        new Backups(store).schedule();
    }

    @Override
    public Check work(Deployment store, Round round) throws IOException {
        String key = round.prefix("saved") + "key";
        boolean wasInEtcd = store.follows(key);
        store.homeOf(key).put(key, "saved");
        return (cell, _) -> {
            boolean isLost = store.fate().isLost(round) && !wasInEtcd;
            eventually(() -> assertThat(store.get(key).isEmpty()).isEqualTo(isLost));
            Backups backups = new Backups(store);
            backups.take();
            store.run("verify --backup " + backups.place());
            Output read = store.attempt("get " + key + " --backup " + backups.place());
            if (isLost) {
                read.exitedWith(3);
                cell.refused(Reason.AFTER_THE_BACKUP);
            } else {
                assertThat(read.exitedWith(0).out()).isEqualTo("saved");
            }
        };
    }
}
