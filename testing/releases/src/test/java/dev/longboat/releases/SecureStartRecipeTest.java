package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows the manual's recipe for a secure cluster from one file.
@Tag("long")
final class SecureStartRecipeTest {
    @Test
    void clusterFromOneFile_keepsItsKeysLoginsAndAuthority_whenEachNodeIsWipedInTurn(@TempDir Path directory)
            throws IOException {
        try (RecipeShell shell = new RecipeShell(directory)) {
            shell.follow("A cluster with TLS");
            for (int node = 2; node <= 3; node++) {
                shell.run("kill $n%1$d; wait $n%1$d; rm -r data/n%1$d".formatted(node));
                shell.run("bin/lbserver --config node.yaml --node n%1$d --port 5005%1$d &".formatted(node));
                shell.run(
                        "bin/lbclient cluster status   # repeat until it is healthy",
                        "Healthy. One more node may fail.");
            }
            shell.run("bin/lbclient get greeting", "hello");

            for (String node : new String[] {"n1", "n2", "n3"}) {
                assertThat(directory.resolve("data/" + node + "/tls/authority.crt"))
                        .hasSameTextualContentAs(directory.resolve("ca.crt"));
            }
            assertThat(shell.transcript())
                    .doesNotContain(Files.readString(directory.resolve("cluster.secret"))
                            .strip())
                    .doesNotContain(
                            Files.readString(directory.resolve("root.password")).strip())
                    .doesNotContain("--ticket");
        }
    }
}
