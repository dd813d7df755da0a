package dev.longboat.client;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The nodes of a cluster as one channel. Each call goes to the chosen node: the leader, or else
/// any node that is ready. While there is none, calls wait here, where they certainly change
/// nothing (K12). Safe for concurrent use; only the monitor's thread runs [#step].
///
/// Reads of keys go where the [ReadBalancer] says, and from there at most once to the chosen node.
/// No other call is sent twice by this channel. That is decided above it, as for a single server.
final class Nodes extends ManagedChannel {
    /// How often nodes are asked how they are: while all is well, and while calls wait for one.
    static final long CALM_PERIOD_MS = 500;

    private static final long URGENT_PERIOD_MS = 50;

    /// The usual value of [#ENDPOINT], which stands for the chosen node.
    static final int CHOSEN = -1;

    /// Sends a call to the endpoint at this place in the list, however that node is.
    static final CallOptions.Key<Integer> ENDPOINT = CallOptions.Key.createWithDefault("endpoint", CHOSEN);

    private record Waiting(RoutedCall<?, ?> call, Deadline patience, long sinceNanos) {}

    private final NodeMonitorDriver monitor = new NodeMonitorDriver(this);
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
    private final WriteIdDriver writeIds = new WriteIdDriver(this::doubtChosen);
    private final List<NodeLink> links;
    private final DiscoveredNodes discovered;
    private final ReadBalancer spread;
    private final boolean spreads;
    private final String authority;

    /// How long a call waits for a node at most.
    private final Duration patience;

    private volatile @Nullable NodeLink chosen;
    private volatile boolean closed;

    /// @param channels opens a channel to one of the nodes
    Nodes(List<Endpoint> endpoints, Function<Endpoint, ManagedChannel> channels, ClientOptions options) {
        Function<Endpoint, NodeLink> connect =
                endpoint -> new NodeLink(endpoint, () -> channels.apply(endpoint), monitor::wake, options.deadline());
        this.links = endpoints.stream().map(connect).toList();
        this.discovered = new DiscoveredNodes(links, connect, monitor::wake, options);
        this.spread = new ReadBalancer(links, discovered);
        this.spreads = options.spreading() != Spreading.NEVER;
        this.authority = endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(","));
        // The wait ends just before a stream would be given up, so that its reader learns the
        // reason.
        Duration still = options.idleDeadline().minus(options.idleDeadline().dividedBy(50));
        this.patience = options.deadline().compareTo(still) < 0 ? options.deadline() : still;
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        boolean isSpread = spreads && Bookmark.readsKeys(method) && !options.getOption(ReadBalancer.IS_LONG);
        Optional<NodeLink> drawn = isSpread ? spread.draw() : Optional.empty();
        return drawn.isPresent()
                ? new BalancedRead<>(this, drawn.get(), method, options)
                : new RoutedCall<>(this, method, options);
    }

    WriteIdDriver writeIds() {
        return writeIds;
    }

    /// Returns how many endpoints the client was given.
    int count() {
        return links.size();
    }

    private void doubtChosen() {
        NodeLink node = chosen;
        if (node != null) {
            node.doubt();
        }
    }

    /// Sends a call to an [#ENDPOINT], or lets it wait until a node is chosen.
    void place(RoutedCall<?, ?> call, int endpoint) {
        NodeLink node = endpoint == CHOSEN ? chosen : links.get(endpoint);
        if (node != null && (endpoint != CHOSEN || node.takesCalls())) {
            call.sendTo(node);
            return;
        }
        waiting.add(new Waiting(
                call,
                call.patience(Deadline.after(patience.toNanos(), TimeUnit.NANOSECONDS)),
                NodeMonitorDriver.nanos()));
        monitor.wake();
        if (closed) {
            failWaiting();
        }
    }

    /// Returns whether new calls go to this node.
    boolean prefers(NodeLink node) {
        return node.equals(chosen) && node.takesCalls();
    }

    /// Takes in what the nodes have said, chooses one, and asks again those whose turn it is.
    ///
    /// @return the milliseconds after which the next step is due
    long step(long nowMs) {
        links.forEach(link -> link.review(nowMs));
        NodeLink best = best();
        boolean leads = best.health() == NodeHealth.LEADS;
        boolean willDo = best.health().takesCalls()
                && (leads || best.equals(chosen) || links.stream().noneMatch(link -> link.mayLead(nowMs)));
        if (willDo) {
            best.takeNews().ifPresent(writeIds::note);
        }
        chosen = willDo ? best : null;
        waiting.removeIf(each -> settle(each, best, willDo));

        boolean urgent = !waiting.isEmpty() || links.stream().anyMatch(link -> link.hasCalls() && !link.takesCalls());
        long periodMs = urgent ? URGENT_PERIOD_MS : CALM_PERIOD_MS;
        for (NodeLink link : links) {
            link.release(nowMs, best);
            if (!leads || link.health() == NodeHealth.LEADS || link.hasCalls() || spread.isInUse(nowMs)) {
                link.ask(
                        nowMs,
                        waiting.stream().anyMatch(each -> link.hasFailedBefore(each.sinceNanos())) ? 0 : periodMs);
            } else {
                link.forget();
            }
        }
        spread.step(nowMs, best);
        return periodMs;
    }

    /// Returns the node in the best health. Of two leaders, the one with the older term has been
    /// deposed. Among equals the chosen one stays, and otherwise the first that has not failed.
    private NodeLink best() {
        Comparator<NodeLink> order = Comparator.comparing(NodeLink::health)
                .thenComparingLong(link -> link.health() == NodeHealth.LEADS ? link.term() : 0)
                .thenComparing(link -> link.equals(chosen))
                .thenComparingLong(link -> -link.failedMs());
        return links.stream()
                .reduce((first, second) -> order.compare(first, second) >= 0 ? first : second)
                .orElseThrow();
    }

    /// Sends a waiting call or ends it, and returns false if it must go on waiting.
    private boolean settle(Waiting each, NodeLink best, boolean willDo) {
        if (each.patience().isExpired()) {
            each.call().fail(noNode(each.sinceNanos()));
        } else if (willDo || (each.call().needsNoLeader() && best.health().answers() && !isAnyUnknown())) {
            each.call().sendTo(best);
        } else if (best.health() == NodeHealth.UNREACHABLE
                && links.stream().noneMatch(link -> link.hasFailedBefore(each.sinceNanos()))) {
            each.call().fail(noNode(each.sinceNanos()));
        } else {
            return false;
        }
        return true;
    }

    private boolean isAnyUnknown() {
        return links.stream().anyMatch(link -> link.health() == NodeHealth.UNKNOWN);
    }

    private Status noNode(long sinceNanos) {
        String troubles = links.stream().map(link -> link.trouble(sinceNanos)).collect(Collectors.joining("; "));
        boolean anyAnswers = links.stream().anyMatch(link -> link.health().answers());
        Optional<LongboatException> unsafe =
                links.stream().flatMap(link -> link.encryptionFault().stream()).findFirst();
        return Status.UNAVAILABLE.withCause(
                anyAnswers ? Failures.noLeader(troubles) : unsafe.orElseGet(() -> Failures.noNode(troubles)));
    }

    private void failWaiting() {
        for (Waiting each = waiting.poll(); each != null; each = waiting.poll()) {
            each.call().fail(Status.UNAVAILABLE);
        }
    }

    private List<ManagedChannel> channels() {
        return Stream.concat(links.stream(), discovered.links())
                .map(NodeLink::channel)
                .toList();
    }

    @Override
    public String authority() {
        return authority;
    }

    @Override
    public ManagedChannel shutdown() {
        return shutdownNow();
    }

    @Override
    public ManagedChannel shutdownNow() {
        closed = true;
        monitor.wake();
        channels().forEach(ManagedChannel::shutdownNow);
        failWaiting();
        return this;
    }

    @Override
    public boolean isShutdown() {
        return closed;
    }

    @Override
    public boolean isTerminated() {
        return monitor.hasEnded() && channels().stream().allMatch(ManagedChannel::isTerminated);
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        Deadline deadline = Deadline.after(timeout, unit);
        boolean ended = monitor.awaitEnd(timeout, unit);
        for (ManagedChannel channel : channels()) {
            ended = ended
                    && channel.awaitTermination(deadline.timeRemaining(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS);
        }
        return ended;
    }
}
