package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.client.LongboatClient;
import dev.longboat.testkit.SeaweedFs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The recipe of `docs/recovery.md` brings a large folder back from an encrypted bucket into a
/// cluster, while others write.
final class FolderRecipeTest {
    private static final int KEYS = 100_000;

    /// These sort right before and right after the folder.
    private static final List<String> NEIGHBOURS = List.of("shop.", "shop0");

    private volatile boolean isDone;

    @Test
    @Tag("long")
    void purgedFolder_comesBack_andOtherWritersLoseNothing(@TempDir Path directory) throws Exception {
        try (SeaweedFs service = SeaweedFs.start(directory.resolve("seaweedfs"));
                RecipeShell shell = new RecipeShell(directory);
                LongboatClient client =
                        LongboatClient.connect(shell.localized("localhost:50051,localhost:50052,localhost:50053"));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            shell.export(service.variables());
            shell.run("mkdir scratch; export TMPDIR=$PWD/scratch");
            shell.follow("docs/recovery.md", "Before anything is lost");
            IntStream.range(0, KEYS)
                    .mapToObj(i -> Operation.put(key("shop/", i), value(i)))
                    .gather(Gatherers.windowFixed(5000))
                    .forEach(client::putAll);
            awaitBackup(shell, client);
            shell.run("sleep 1; WHEN=$(date -u +%FT%TZ); bin/lbclient purge --prefix shop/");
            awaitBackup(shell, client);

            List<Future<Integer>> writers = NEIGHBOURS.stream()
                    .map(prefix -> threads.submit(() -> write(client, prefix)))
                    .toList();
            try {
                shell.follow("docs/recovery.md", "One folder from a backup");
            } finally {
                isDone = true;
            }
            check(client, "shop/", KEYS);
            for (int i = 0; i < writers.size(); i++) {
                check(client, NEIGHBOURS.get(i), writers.get(i).get());
            }
            assertThat(directory.resolve("scratch")).isEmptyDirectory();
        }
    }

    private static void awaitBackup(RecipeShell shell, LongboatClient client) throws IOException {
        shell.run("bin/lbclient backups $PLACE --backup-key-file backup.key -o ndjson | grep '\"revision\":"
                + client.stat().revision() + ",'   # repeat until it is there");
    }

    /// Returns how many puts were acknowledged. One that fails ends the test.
    private int write(LongboatClient client, String prefix) {
        int count = 0;
        for (; !isDone; count++) {
            client.put(key(prefix, count), value(count));
        }
        return count;
    }

    private static void check(LongboatClient client, String prefix, int count) {
        int found = 0;
        try (RangeCursor pairs = client.prefix(prefix)) {
            for (; pairs.hasNext(); found++) {
                KeyValue pair = pairs.next();
                assertThat(pair.key().text()).isEqualTo(key(prefix, found));
                assertThat(pair.value().text()).isEqualTo(value(found));
            }
        }
        assertThat(found).as(prefix).isPositive().isEqualTo(count);
    }

    private static String key(String prefix, int number) {
        return prefix + (10_000_000 + number);
    }

    private static String value(int number) {
        return (number + ";").repeat(30);
    }
}
