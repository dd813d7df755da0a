package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.Value;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A live copy that `lbclient import --follow` of [the last release][Build#lastRelease] has made of
/// a real etcd goes on under `lbserver --follow`.
@Tag("long")
final class LiveCopyUpgradeTest {
    private static final String SERVER = "/lbserver --data data --port 50051 --etcd-port 50052";
    private static final String COUNTER = "app/counter";

    private final Map<String, String> expected = new HashMap<>();
    private int changes;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void server_takesOverTheCopy_withEachChangeOnce(boolean importOutlivesUpgrade, @TempDir Path directory)
            throws IOException {
        try (ServerProcess etcd = Processes.startEtcd(directory);
                Connection source = etcd.connect("", 1);
                RecipeShell shell = new RecipeShell(directory);
                LongboatClient copy = LongboatClient.connect(shell.localized("localhost:50051"))) {
            shell.install("old", Build.lastRelease());
            Files.writeString(directory.resolve("url"), "etcd://127.0.0.1:" + etcd.port());
            shell.run("old" + SERVER + " & server=$!");
            awaitEqual(copy);
            write(source, "app/first");
            shell.run("old/lbclient import $(cat url) --follow & import=$!");
            awaitEqual(copy);
            change(source);
            awaitEqual(copy);

            change(source);
            shell.run(
                    importOutlivesUpgrade
                            ? "kill -KILL $server; wait $server; true"
                            : "kill $import; wait $import; kill $server; wait $server");
            change(source);
            shell.run("bin" + SERVER + " --follow $(cat url) & server=$!");
            if (importOutlivesUpgrade) {
                awaitEqual(copy);
                shell.run("kill -KILL $import; wait $import; true");
            }
            change(source);
            awaitEqual(copy);

            assertThat(copy.history(HistoryQuery.of(Key.of(COUNTER)).limit(2 * changes))
                            .events())
                    .hasSize(changes);
            assertThat(pairs(copy, ".longboat/import/").keySet()).isNotEmpty().noneMatch(key -> key.contains("gap/"));
            shell.run("bin/lbclient import $(cat url) --finish");
            assertThat(pairs(copy, "app/")).isEqualTo(expected);
            shell.run("kill $server; wait $server; bin/lbserver verify --data data", "verdict sound");
        }
    }

    /// Makes, overwrites and deletes keys at etcd.
    private void change(Connection etcd) {
        for (int i = 0; i < 20; i++) {
            changes++;
            write(etcd, "app/" + changes);
            write(etcd, COUNTER);
            String older = "app/" + changes / 2;
            assertThat(etcd.write(List.of(Change.delete(older))).join()).isInstanceOf(Answer.Done.class);
            expected.remove(older);
        }
    }

    private void write(Connection etcd, String key) {
        String value = (changes + " ").repeat(changes % 10 == 0 ? 1000 : 1);
        assertThat(etcd.write(List.of(Change.set(key, Value.of(value)))).join()).isInstanceOf(Answer.Done.class);
        expected.put(key, value);
    }

    private void awaitEqual(LongboatClient copy) {
        await().atMost(Processes.PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(pairs(copy, "app/")).isEqualTo(expected));
    }

    private static Map<String, String> pairs(LongboatClient client, String prefix) {
        Map<String, String> pairs = new HashMap<>();
        try (RangeCursor cursor = client.prefix(prefix)) {
            cursor.forEachRemaining(
                    pair -> pairs.put(pair.key().text(), pair.value().text()));
        }
        return pairs;
    }
}
