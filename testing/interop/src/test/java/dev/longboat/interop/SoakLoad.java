package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// The clients of the soak test, each in a thread. They keep a schedule that makes a day's changes
/// in 30 minutes, and catch up after an outage. Confined to one thread.
final class SoakLoad implements AutoCloseable {
    private static final Duration DAY = Duration.ofMinutes(30);
    private static final Duration RETRY = Duration.ofMillis(200);
    private static final int WRITERS_PER_SCENE = 4;
    private static final int LOCK_CLIENTS = 3;
    private static final String SESSIONS = "lock sessions";

    private interface Call {
        void make(Channel channel) throws IOException, InterruptedException;
    }

    private final SoakCluster cluster;
    private final Violations violations;
    private final List<ChainedWriter> writers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Map<String, Long> answered = new ConcurrentHashMap<>();
    private final Map<String, Long> errors = new ConcurrentSkipListMap<>();
    private final long startNanos = System.nanoTime();
    private volatile boolean stopping;

    /// Starts the clients.
    SoakLoad(SoakCluster cluster, SoakKubernetes kubernetes, Violations violations) {
        this.cluster = cluster;
        this.violations = violations;
        for (ChainedWriter.Scene scene : ChainedWriter.Scene.values()) {
            Duration period = DAY.multipliedBy(WRITERS_PER_SCENE * ChainedWriter.PUTS_PER_TXN)
                    .dividedBy(scene.putsPerDay());
            for (int id = 0; id < WRITERS_PER_SCENE; id++) {
                writers.add(new ChainedWriter(scene, id));
                start(scene.folder(), period, writers.getLast()::write);
            }
        }
        LockSessions sessions = new LockSessions();
        for (int i = 0; i < LOCK_CLIENTS; i++) {
            start(SESSIONS, Duration.ofSeconds(1), sessions::run);
        }
        start("Kubernetes", Duration.ofSeconds(1), _ -> kubernetes.write());
    }

    private void start(String name, Duration period, Call call) {
        threads.add(Thread.ofPlatform().daemon().name(name).start(() -> {
            long due = startNanos;
            for (int turn = 0; !stopping; turn++) {
                Server server = cluster.servers().get(turn % cluster.servers().size());
                if (succeeds(name, call, server)) {
                    answered.merge(name, 1L, Long::sum);
                    due += period.toNanos();
                    LockSupport.parkNanos(due - System.nanoTime());
                } else {
                    LockSupport.parkNanos(RETRY.toNanos());
                }
            }
        }));
    }

    private boolean succeeds(String name, Call call, Server server) {
        try {
            call.make(cluster.channel(server));
            return true;
        } catch (StatusRuntimeException e) {
            String kind = e.getStatus().getCode().toString();
            if (isOfOutage(e.getStatus())) {
                errors.merge(kind, 1L, Long::sum);
            } else if (errors.merge("unexpected " + kind, 1L, Long::sum) == 1) {
                violations.add(name + " at " + server + ": " + e);
            }
        } catch (IOException _) {
            errors.merge(name, 1L, Long::sum);
        } catch (InterruptedException | RuntimeException | AssertionError e) {
            violations.add(name + " at " + server + ": " + e);
        }
        return false;
    }

    /// A refusal for lack of space is not among these, because history must give way first.
    private static boolean isOfOutage(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE
                || status.getCode() == Status.Code.DEADLINE_EXCEEDED
                || status.getCause() instanceof IOException
                || String.valueOf(status.getDescription()).matches(LockSessions.LEASE_GONE);
    }

    /// Returns the acknowledged puts of all scenes.
    long puts() {
        return Stream.of(ChainedWriter.Scene.values()).mapToLong(this::puts).sum();
    }

    private long puts(ChainedWriter.Scene scene) {
        return answered.getOrDefault(scene.folder(), 0L) * ChainedWriter.PUTS_PER_TXN;
    }

    /// Prints the rates that the writers have reached, which must be near the planned ones.
    void judgeRates() {
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        for (ChainedWriter.Scene scene : ChainedWriter.Scene.values()) {
            System.out.printf(
                    Locale.ROOT,
                    "%s: %,d puts in %.0f s, %.0f a second of %.0f planned: %.2f days%n",
                    scene.folder(),
                    puts(scene),
                    seconds,
                    puts(scene) / seconds,
                    (double) scene.putsPerDay() / DAY.toSeconds(),
                    (double) puts(scene) / scene.putsPerDay());
            if (puts(scene) / seconds < 0.9 * scene.putsPerDay() / DAY.toSeconds()) {
                violations.add(scene.folder() + " has had less than nine tenths of its load");
            }
        }
    }

    /// Ends the clients, and prints their errors.
    void finish() {
        close();
        System.out.println(answered.getOrDefault(SESSIONS, 0L) + " " + SESSIONS
                + "; calls that failed and were repeated: " + errors);
        assertThat(answered).containsKey(SESSIONS);
    }

    /// Requires, after [#finish], that every writer can go on and every node has its keys.
    void verify() {
        for (ChainedWriter writer : writers) {
            await("an answer for " + writer.folder())
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> succeeds(
                            writer.folder(), writer::write, cluster.servers().getFirst()));
            cluster.servers().forEach(server -> writer.verify(cluster.list(server, writer.folder())));
        }
        await("the end of the sessions' keys")
                .atMost(Duration.ofMinutes(2))
                .until(() -> cluster.list(cluster.servers().getFirst(), LockSessions.FOLDER)
                        .isEmpty());
        System.out.println("Every node has the writers' last keys, and none of an ended lease.");
    }

    @Override
    public void close() {
        stopping = true;
        await("the end of the clients")
                .atMost(Duration.ofMinutes(5))
                .until(() -> threads.stream().noneMatch(Thread::isAlive));
    }
}
