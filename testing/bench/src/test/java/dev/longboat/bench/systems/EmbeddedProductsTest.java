package dev.longboat.bench.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.Launcher;
import dev.longboat.bench.load.Clients;
import dev.longboat.bench.load.LiveLine;
import dev.longboat.bench.load.Pair;
import dev.longboat.bench.load.Workload;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Target;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that every library in the comparison, and the secure server, keeps what several clients
/// put, and still has it when it is opened again.
final class EmbeddedProductsTest {
    @ParameterizedTest
    @ValueSource(strings = {"store", "store-newest", "rocksdb", "rocksdb-blob", "longboat-secure"})
    @Tag("ci")
    void pairs_areThereAgainAfterReopening(String name, @TempDir Path directory) throws Exception {
        try (var _ = new Launcher(directory)) {
            loadAndReopen(Product.named(name), directory);
        }
    }

    private static void loadAndReopen(Product product, Path directory) throws Exception {
        Workload workload = Workload.of(200, 700);
        assertThat(product.missing().get()).isEmpty();
        assertThat(product.settings().get()).isNotBlank();
        try (Target target = product.starter().start(directory.resolve("data"), workload);
                Clients clients = new Clients(target, "", workload.loading(4))) {
            clients.run(Duration.ofMinutes(2), new LiveLine(System.err, false));
        }
        try (Target target = product.starter().start(directory.resolve("data"), workload);
                Connection connection = target.connect("", 1)) {
            for (int i = 0; i < 200; i++) {
                Pair pair = workload.dataset().pair(i);
                pair.check(connection.read(pair.key()).join());
            }
            assertThat(connection.read(workload.dataset().key(200)).join()).isEmpty();
        }
    }
}
