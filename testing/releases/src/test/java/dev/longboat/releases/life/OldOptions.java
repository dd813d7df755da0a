package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/// A cluster gets a longer retention at one node, and the other two restart with old options. One
/// remembers its last start. The other does not, as after an upgrade, and its option would erase
/// the history of all uses in seconds. Immutable.
record OldOptions() implements Event {
    @Override
    public String name() {
        return "old-options";
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        NewLeader.becomeCluster(store, uses);
        List<Server> nodes = store.servers();
        // An option counts only if it has changed, so a life never gives the same age twice.
        String shorter = (2 + store.starts()) + "d";
        String longer = (200 + store.starts()) + "d";
        store.run("retention " + shorter);
        change(store, nodes.get(2), shorter);
        change(store, nodes.get(0), longer);

        nodes.get(2).close();
        startInVain(store, nodes.get(2), shorter, longer);

        nodes.get(1).stop();
        Files.deleteIfExists(nodes.get(1).data().resolve("OPTIONS"));
        startInVain(store, nodes.get(1), "1s", longer);
    }

    private static void change(Deployment store, Server node, String retention) throws IOException {
        node.stop();
        store.start(List.of(node), "--retention " + retention);
        eventually(() -> assertThat(retention(store)).isEqualTo(retention));
    }

    /// The node has dealt with its option once `health` warns of it, or the setting has changed.
    private static void startInVain(Deployment store, Server node, String old, String kept) throws IOException {
        store.start(List.of(node), "--retention " + old);
        eventually(() -> assertThat(!retention(store).equals(kept)
                        || store.attempt("health").out().contains("options_differ (" + node.name() + ")"))
                .as("a warning of %s", node.name())
                .isTrue());
        assertThat(retention(store)).as("the retention of the cluster").isEqualTo(kept);
    }

    private static String retention(Deployment store) {
        return store.run("stat -o json").json().path("retention").asString();
    }
}
