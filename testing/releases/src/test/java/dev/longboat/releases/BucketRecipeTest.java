package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.SeaweedFs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The recipe of `docs/recovery.md` that rebuilds a cluster from a bucket works with processes,
/// and the verbs of `lbclient` work on the same bucket.
final class BucketRecipeTest {
    @Test
    @Tag("long")
    void allMachinesAreLost_andRebuiltFromTheBucket(@TempDir Path directory) throws IOException, InterruptedException {
        try (SeaweedFs service = SeaweedFs.start(directory.resolve("seaweedfs"));
                RecipeShell shell = new RecipeShell(directory)) {
            shell.export(service.variables());

            shell.follow("docs/recovery.md", "Before anything is lost");
            shell.run("bin/lbclient set greeting hello");
            shell.run(
                    "bin/lbclient verify --backup $PLACE --backup-key-file backup.key | grep '^revision *[2-9]'   # repeat until it is there");
            shell.run("kill -9 $n1 $n2 $n3; wait; rm -r data");

            shell.follow("docs/recovery.md", "When all machines are lost");

            shell.run("bin/lbclient get greeting", "hello");

            shell.run("bin/lbclient backup --to s3://backups/by-hand; kill -9 $n1 $n2 $n3");
            assertThat(shell.run("bin/lbclient restore --from s3://backups/by-hand --data restored"))
                    .contains("s3://backups/by-hand/backups/0000000001")
                    .doesNotContain("SLF4J");
        }
    }
}
