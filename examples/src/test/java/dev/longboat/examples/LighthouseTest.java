package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the three processes of the example (X1), and kills each of them in turn (X2).
final class LighthouseTest {
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int ENDED_BY_SIGTERM = 143;

    private final Path directory;
    private final String members;
    private final Map<String, Child> running = new HashMap<>();
    private final Map<String, Path> lastLogs = new HashMap<>();
    private final List<Path> logs = new ArrayList<>();

    LighthouseTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.members = "a=127.0.0.1:%d,b=127.0.0.1:%d,c=127.0.0.1:%d"
                .formatted(Ports.free(NAMES.size()).toArray());
    }

    @AfterEach
    void killAll() {
        running.values().forEach(Child::close);
    }

    @Test
    @Tag("long")
    void eachProcessIsKilledInTurn_theCountGoesOn_andAllSeeEveryFlashOnce() throws IOException {
        for (String name : NAMES) {
            start(name);
        }
        awaitFlashSeenByAll();
        for (String name : NAMES) {
            Objects.requireNonNull(running.remove(name)).kill();
            awaitFlashSeenByAll();
            start(name);
            awaitFlashSeenByAll();
        }
        killAll();

        assertThat(made()).doesNotHaveDuplicates();
        for (Path log : logs) {
            List<Integer> seen = flashes(log, "seen");
            assertThat(seen)
                    .isEqualTo(IntStream.rangeClosed(1, seen.size()).boxed().toList());
        }
    }

    @Test
    @Tag("ci")
    void keeperThatIsStopped_givesUpTheLight_andAnotherGoesOn() throws IOException {
        for (String name : NAMES) {
            start(name);
        }
        awaitFlashSeenByAll();
        String keeper = keeper();

        Objects.requireNonNull(running.remove(keeper)).stop(ENDED_BY_SIGTERM);

        assertThat(lastLogs.get(keeper)).content().endsWith("stopped\n");
        awaitFlashSeenByAll();
    }

    @Test
    void processWithAnUnknownName_endsWithOneLine() throws IOException, InterruptedException {
        start("d");

        assertThat(Objects.requireNonNull(running.get("d")).awaitEnd(Duration.ofMinutes(2)))
                .hasValue(1);
        assertThat(logs.getFirst()).content().endsWith("lighthouse: \"d\" is not in the list, which has a, b and c\n");
    }

    private String keeper() throws IOException {
        for (Map.Entry<String, Path> log : lastLogs.entrySet()) {
            if (!flashes(log.getValue(), "made").isEmpty()) {
                return log.getKey();
            }
        }
        throw new AssertionError("nobody has made a flash");
    }

    private void start(String name) throws IOException {
        Path log = directory.resolve(logs.size() + ".log");
        List<String> command = List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Lighthouse.class.getName(),
                name,
                members,
                directory.toString());
        running.put(name, new Child(command, Map.of(), log));
        lastLogs.put(name, log);
        logs.add(log);
    }

    /// Waits until a flash has been made after this call, and all running processes have seen it.
    /// One more may have been under way.
    private void awaitFlashSeenByAll() throws IOException {
        int next = made().stream().max(Integer::compare).orElse(0) + 2;
        await(() -> made().stream().anyMatch(number -> number >= next));
        for (String name : running.keySet()) {
            await(() ->
                    flashes(Objects.requireNonNull(lastLogs.get(name)), "seen").contains(next));
        }
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().pollInSameThread().atMost(HangTimeout.DURATION).until(condition);
    }

    /// Returns the flashes that were acknowledged to any keeper.
    private List<Integer> made() throws IOException {
        List<Integer> all = new ArrayList<>();
        for (Path log : logs) {
            all.addAll(flashes(log, "made"));
        }
        return all;
    }

    private static List<Integer> flashes(Path log, String verb) throws IOException {
        String text = Files.readString(log);
        String beginning = verb + ": flash ";
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(beginning))
                .map(line -> Integer.valueOf(line.substring(beginning.length())))
                .toList();
    }
}
