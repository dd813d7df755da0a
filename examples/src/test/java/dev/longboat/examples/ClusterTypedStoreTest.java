package dev.longboat.examples;

import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// The contract on a client of three real nodes.
@Tag("ci")
final class ClusterTypedStoreTest extends ClientContract {
    private final Cluster cluster;
    private final LongboatClient store;

    ClusterTypedStoreTest(@TempDir Path directory) throws IOException {
        cluster = Cluster.found(directory, SerializableClusterTest.launcher(directory, "dev.longboat.server.LbServer"));
        store = LongboatClient.connect(cluster.endpoints(), PATIENT);
    }

    @AfterAll
    void close() {
        store.close();
        cluster.close();
    }

    @Override
    LongboatClient store() {
        return store;
    }

    @Override
    String endpoints() {
        return cluster.endpoints();
    }
}
