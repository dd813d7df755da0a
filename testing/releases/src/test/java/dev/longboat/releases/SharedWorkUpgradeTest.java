package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.rig.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A client of the last release and one of this build share locks and a queue, at a server of
/// either. The witness is a file outside the store, to which both append.
@Tag("ci")
final class SharedWorkUpgradeTest {
    /// Each job takes a lock of its own and a common one. A worker's first job waits for the other
    /// program's, so both take part.
    private static final String WORKER = """
            import dev.longboat.client.LongboatClient;
            import dev.longboat.concurrent.*;

            void main(String[] arguments) throws Exception {
                String name = arguments[1];
                try (LongboatClient store = LongboatClient.connect(arguments[0])) {
                    JobQueue<String> queue = store.queue("work/", Codec.TEXT);
                    StoreMap<String, String> began = store.map("began/", Codec.TEXT, Codec.TEXT);
                    try (var producers = Executors.newFixedThreadPool(8)) {
                        IntStream.range(0, 60).forEach(i -> producers.submit(() -> queue.add(name + i)));
                    }
                    try (JobWorkers _ = queue.startWorkers(8, job -> {
                        began.put(name, "");
                        while (began.size() < 2) Thread.sleep(10); // Until both programs have a job.
                        try (FencedLock _ = store.lock("lock/" + job.value());
                                FencedLock lock = store.lock("lock/all")) {
                            String line = name + " " + lock.token() + " " + job.value() + "\\n";
                            Files.writeString(Path.of("witness"), line, StandardOpenOption.APPEND);
                            lock.requireHeld();
                            Files.writeString(Path.of("witness"), line, StandardOpenOption.APPEND);
                        }
                    })) {
                        while (queue.size() > 0) Thread.sleep(50); // As in the guide.
                    }
                }
            }
            """;

    @ParameterizedTest
    @ValueSource(strings = {"old", "new"})
    void lockHasOneHolder_andEachJobRunsOnce(String server, @TempDir Path directory) throws Exception {
        Map<String, Build> builds = Map.of("old", Build.lastRelease(), "new", Build.present());
        Path source = Files.writeString(directory.resolve("Worker.java"), WORKER);
        Path witness = Files.createFile(directory.resolve("witness"));
        Path log = directory.resolve("workers.log");
        List<Process> workers = new ArrayList<>();
        try (Processes processes = new Processes(directory, builds.getOrDefault(server, Build.present()))) {
            int port = Ports.free();
            processes.launch("data", port);
            processes.awaitReady("data");
            for (Map.Entry<String, Build> each : builds.entrySet()) {
                workers.add(each.getValue()
                        .withProgram(source, directory.resolve(each.getKey()))
                        .program(directory, "Worker", List.of("127.0.0.1:" + port, each.getKey()))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start());
            }
            for (Process worker : workers) {
                assertThat(worker.waitFor()).as("%s", Files.readString(log)).isZero();
            }
        } finally {
            workers.forEach(Process::destroyForcibly);
        }
        List<String> lines = Files.readAllLines(witness);
        List<String[]> turns = new ArrayList<>();
        for (int i = 0; i < lines.size(); i += 2) {
            assertThat(lines.get(i + 1))
                    .as("nobody enters before the holder leaves")
                    .isEqualTo(lines.get(i));
            turns.add(lines.get(i).split(" ", -1));
        }
        assertThat(turns).map(turn -> turn[0]).contains("old", "new");
        assertThat(turns).map(turn -> Long.valueOf(turn[1])).isSorted().doesNotHaveDuplicates();
        assertThat(turns).map(turn -> turn[2]).hasSize(120).doesNotHaveDuplicates();
    }
}
