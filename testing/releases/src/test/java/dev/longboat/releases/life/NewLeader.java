package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

/// The store becomes a cluster unless it is one, and its leader is killed and replaced. Immutable.
record NewLeader() implements Event {
    @Override
    public String name() {
        return "new-leader";
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        becomeCluster(store, uses);
        Server leader = leader(store);
        leader.close();
        uses.workElsewhere();
        eventually(() -> assertThat(leader(store)).isNotSameAs(leader));
        store.start(List.of(leader), "");
    }

    static void becomeCluster(Deployment store, Workload uses) throws Exception {
        if (!store.isCluster()) {
            store.stop();
            Path single = store.replaceDisks(true);
            store.start(store.servers(), "--found-from " + single);
            uses.work();
        }
    }

    private static Server leader(Deployment store) {
        String name = store.attempt("cluster status -o json")
                .exitedWith(0, 12)
                .json()
                .path("leader")
                .asString();
        return store.servers().stream()
                .filter(it -> it.name().equals(name))
                .findAny()
                .orElseThrow(() -> new AssertionError("no node leads"));
    }
}
