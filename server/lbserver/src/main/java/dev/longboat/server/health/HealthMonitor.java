package dev.longboat.server.health;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.calls.ConditionReport;
import dev.longboat.calls.ConditionType;
import dev.longboat.calls.Membership;
import dev.longboat.disk.Clock;
import dev.longboat.disk.FileErrors;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.ReportedCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the checks of a server on the thread `lb-health`, once a second and whenever somebody asks.
/// Nodes pass on what they have found in their hellos, so each has the list of the whole cluster.
/// Safe for concurrent use.
public final class HealthMonitor implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.Health");

    /// How long a caller waits for a new round, before it gets the last one.
    private static final long WAIT_SECONDS = 3;

    /// An older round no longer shows that all is well.
    private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final int MESSAGE_CHARS_MAX = 1000;

    /// A hello must fit into a frame of 64 KiB.
    private static final int SHARED_BYTES_MAX = 16 << 10;

    private static final HealthFinding HUNG = new HealthFinding(
            ConditionType.CHECK_FAILED,
            "The server's checks do not finish, so this list may be out of date.",
            "Look for a disk or a mount that hangs.");

    private final List<HealthCheck> checks = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("lb-health").factory());
    private final Clock clock;
    private final Membership membership;
    private final Consumer<List<ReportedCondition>> peers;
    private final ConditionLog log;

    /// The round that callers have asked for, until it begins.
    @GuardedBy("this")
    private @Nullable CompletableFuture<?> requested;

    private volatile Round last;
    private volatile Supplier<String> afterDamage = () -> "Check the disk.";

    private record Round(long nanos, ClusterStatus cluster, List<HealthFinding> findings) {}

    /// @param peers is told what the other nodes should know
    public HealthMonitor(Clock clock, Membership membership, Consumer<List<ReportedCondition>> peers) {
        this.clock = clock;
        this.membership = membership;
        this.peers = peers;
        this.log = new ConditionLog(clock, LOGGER::log);
        this.last = new Round(clock.monotonicNanos() - STALE_NANOS, ClusterStatus.getDefaultInstance(), List.of());
    }

    /// Runs a check from now on.
    public void add(HealthCheck check) {
        checks.add(check);
    }

    /// Sets what gives the next step for a single server with damage.
    public void adviseOnDamageBy(Supplier<String> nextStep) {
        afterDamage = nextStep;
    }

    /// Begins to run the checks unasked.
    public void start() {
        var _ = thread.scheduleWithFixedDelay(this::round, 1, 1, TimeUnit.SECONDS);
    }

    /// Returns what a round finds that begins after this call. The future never fails.
    public CompletableFuture<ConditionReport> report() {
        return nextRound().copy().orTimeout(WAIT_SECONDS, TimeUnit.SECONDS).handle((_, _) -> reportOf(last));
    }

    private synchronized CompletableFuture<?> nextRound() {
        if (requested == null) {
            requested = thread.isShutdown()
                    ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.runAsync(this::requestedRound, thread);
        }
        return requested;
    }

    private void requestedRound() {
        synchronized (this) {
            requested = null;
        }
        round();
    }

    /// The executor would silently end the rounds after one that throws.
    private void round() {
        try {
            runChecks();
        } catch (RuntimeException | Error e) {
            List<HealthFinding> findings = new ArrayList<>(last.findings());
            findings.removeIf(it -> it.type() == ConditionType.CHECK_FAILED);
            findings.add(failed("a round of checks", e));
            last = new Round(clock.monotonicNanos(), last.cluster(), findings);
            log.note(last.findings());
        }
    }

    private void runChecks() {
        CompletableFuture<ClusterStatus> asked = membership.status();
        List<HealthFinding> findings = Stream.concat(
                        checks.stream(), Stream.of(new ClusterCheck(asked::join, afterDamage)))
                .flatMap(check -> run(check).stream())
                .toList();
        ClusterStatus cluster =
                asked.exceptionally(_ -> ClusterStatus.getDefaultInstance()).join();
        if (!thread.isShutdown()) { // A stop is no trouble.
            last = new Round(clock.monotonicNanos(), cluster, findings);
            peers.accept(shared(findings, cluster));
            log.note(findings);
        }
    }

    private static List<HealthFinding> run(HealthCheck check) {
        try {
            return check.check();
        } catch (RuntimeException | Error e) {
            return List.of(failed(check.getClass().getSimpleName(), e));
        }
    }

    private static HealthFinding failed(String name, Throwable e) {
        LOGGER.log(System.Logger.Level.DEBUG, name + " has failed", e);
        return new HealthFinding(
                ConditionType.CHECK_FAILED,
                name,
                "This list may be incomplete, because " + name + " has failed: " + FileErrors.describe(e) + ".",
                "Remove that cause. With --log-level debug, the log has the details.");
    }

    /// If not all fit, the first of each type is preferred.
    private static List<ReportedCondition> shared(List<HealthFinding> findings, ClusterStatus cluster) {
        List<ReportedCondition> shared = new ArrayList<>();
        Set<ConditionType> types = EnumSet.noneOf(ConditionType.class);
        for (HealthFinding finding : findings) {
            if (!finding.type().is(ConditionType.Trait.OBSERVED)) {
                shared.add(types.add(finding.type()) ? 0 : shared.size(), message(finding, cluster));
            }
        }
        int bytes =
                shared.stream().mapToInt(ReportedCondition::getSerializedSize).sum();
        while (bytes > SHARED_BYTES_MAX) {
            bytes -= shared.removeLast().getSerializedSize();
        }
        return List.copyOf(shared);
    }

    private ConditionReport reportOf(Round round) {
        List<HealthFinding> own = new ArrayList<>(round.findings());
        if (clock.monotonicNanos() - round.nanos() >= STALE_NANOS) {
            own.add(HUNG);
        }
        Stream<ReportedCondition> others = round.cluster().getNodesList().stream()
                .filter(node -> !node.getName().equals(round.cluster().getAnsweredBy()))
                .flatMap(node -> node.getConditionsList().stream());
        return new ConditionReport(
                Stream.concat(own.stream().map(finding -> message(finding, round.cluster())), others)
                        .sorted(Comparator.comparing(ReportedCondition::getCritical)
                                .reversed()
                                .thenComparing(ReportedCondition::getName)
                                .thenComparing(ReportedCondition::getNode))
                        .toList(),
                own.stream().map(HealthFinding::type).collect(Collectors.toUnmodifiableSet()));
    }

    private static ReportedCondition message(HealthFinding finding, ClusterStatus cluster) {
        boolean isAlone = cluster.getNodesList().stream().anyMatch(node -> node.getRole() == NodeState.Role.ALONE);
        String here = isAlone ? "" : cluster.getAnsweredBy();
        String text = finding.message();
        return ReportedCondition.newBuilder()
                .setName(finding.type().id())
                .setCritical(finding.type().is(ConditionType.Trait.CRITICAL))
                .setNode(finding.type().is(ConditionType.Trait.OBSERVED) ? finding.subject() : here)
                .setMessage(text.length() > MESSAGE_CHARS_MAX ? text.substring(0, MESSAGE_CHARS_MAX) + "…" : text)
                .setNextStep(finding.nextStep())
                .build();
    }

    @Override
    public synchronized void close() {
        thread.shutdown();
    }
}
