package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Creates, changes and deletes ConfigMaps in a thread, also while the API server is down, and
/// checks after each round that a list shows all that was acknowledged. Safe for concurrent use.
final class ListedLoad implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration WAIT_MAX = Duration.ofMinutes(4);
    private static final String DELETED = "deleted";

    private final KubernetesClient api;
    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicInteger lists = new AtomicInteger();
    private final FutureTask<Boolean> writer = new FutureTask<>(this::run);
    private volatile boolean stopping;

    /// The text of each ConfigMap whose last write was acknowledged. Only the thread uses it.
    private final Map<String, String> expected = new HashMap<>();

    /// The highest resource version that was seen. Only the thread changes it.
    private volatile long newest;

    ListedLoad(KubernetesClient api) {
        this.api = api;
        Thread.ofVirtual().start(writer);
    }

    private boolean run() throws InterruptedException {
        for (int round = 0; !stopping; round++) {
            try {
                write("POST", "map-" + round, "new");
                String older = "map-" + round / 2;
                if (!expected.getOrDefault(older, DELETED).equals(DELETED)) {
                    write(round % 5 == 0 ? "DELETE" : "PATCH", older, "round " + round);
                }
                checkList();
            } catch (IOException _) {
                // The API server is down, or not ready.
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return true;
    }

    private void write(String method, String name, String text) throws IOException, InterruptedException {
        boolean deletes = method.equals("DELETE");
        expected.remove(name);
        var response = api.send(
                method,
                ConfigMapLoad.PATH + (method.equals("POST") ? "" : "/" + name),
                deletes ? "" : """
                {"metadata": {"name": "%s", "labels": {"load": "yes"}}, "data": {"text": "%s"}}
                """.formatted(name, text));
        if (!method.equals("POST")) {
            assertThat(response.statusCode()).as("the status for %s", name).isNotEqualTo(404);
        }
        if (response.statusCode() >= 300) {
            throw new IOException(response.body());
        }
        expected.put(name, deletes ? DELETED : text);
        writes.incrementAndGet();
        if (!deletes) {
            see(JsonMapper.shared().readTree(response.body()));
        }
    }

    private void checkList() throws IOException, InterruptedException {
        JsonNode list = api.get(ConfigMapLoad.PATH + ConfigMapLoad.OURS);
        see(list);
        Map<String, String> listed = new HashMap<>();
        list.path("items")
                .forEach(map ->
                        listed.put(ConfigMapLoad.name(map), map.at("/data/text").asString()));
        assertThat(expected.entrySet().stream()
                        .filter(map ->
                                !listed.getOrDefault(map.getKey(), DELETED).equals(map.getValue())))
                .as("what a list does not show")
                .isEmpty();
        lists.incrementAndGet();
    }

    private void see(JsonNode object) {
        long version = Long.parseLong(ConfigMapLoad.version(object));
        assertThat(version).as("a resource version").isGreaterThanOrEqualTo(newest);
        newest = version;
    }

    long resourceVersion() {
        return newest;
    }

    /// Waits until so many more lists are checked, and fails if one was wrong.
    void awaitRounds(int count) {
        int goal = lists.get() + count;
        await("checked lists").atMost(WAIT_MAX).until(() -> (writer.isDone() && writer.get()) || lists.get() >= goal);
    }

    @Override
    public String toString() {
        return writes + " acknowledged writes, " + lists + " checked lists";
    }

    @Override
    public void close() {
        stopping = true;
        await("the end of the load").atMost(WAIT_MAX).until(writer::get);
    }
}
