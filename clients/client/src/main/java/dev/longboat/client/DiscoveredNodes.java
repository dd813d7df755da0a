package dev.longboat.client;

import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.ClusterStatusRequest;
import dev.longboat.proto.v1.NodeState;
import io.grpc.CallOptions;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/// The nodes that the client was not given, and has learned of from the status of the cluster. They
/// get nothing but reads. Confined to the monitor's thread, except for [#links].
///
/// An address may lead elsewhere from here than from the cluster. So it is trusted only when the
/// server there has the id that the status names (K16). With TLS, its certificate is checked as for
/// any node. Without TLS, a client with a token learns nothing, because the token would go to that
/// server before its id is known.
final class DiscoveredNodes {
    private static final long STATUS_PERIOD_MS = 5000;

    /// A node as the status names it.
    private record Card(String id, Endpoint endpoint) {}

    private final List<NodeLink> given;
    private final Function<Endpoint, NodeLink> connect;
    private final Runnable wakeMonitor;
    private final Map<Card, NodeLink> links = new ConcurrentHashMap<>();

    /// The answers to questions for the status, which the network's threads put here.
    private final Queue<ClusterStatus> news = new ConcurrentLinkedQueue<>();

    private List<Card> cards = List.of();
    private long nextQuestionMs;

    /// False once the client has been refused the status, because each refusal is audited.
    private volatile boolean mayAsk;

    DiscoveredNodes(
            List<NodeLink> given, Function<Endpoint, NodeLink> connect, Runnable wakeMonitor, ClientOptions options) {
        this.given = given;
        this.connect = connect;
        this.wakeMonitor = wakeMonitor;
        this.mayAsk = options.token().isEmpty() || options.tls().isEncrypted();
    }

    Stream<NodeLink> links() {
        return links.values().stream();
    }

    /// Returns the nodes that have shown to be those of the status.
    Stream<NodeLink> trusted() {
        return links.entrySet().stream()
                .filter(each -> each.getKey().id().equals(each.getValue().id()))
                .map(Map.Entry::getValue);
    }

    /// Asks for the status if that is due, follows it, and asks the nodes how they are.
    ///
    /// @param best    the given node in the best health
    /// @param isInUse whether the client has read lately
    void step(long nowMs, NodeLink best, boolean isInUse) {
        if (isInUse && mayAsk && best.isReadyMember() && nowMs >= nextQuestionMs) {
            nextQuestionMs = nowMs + STATUS_PERIOD_MS;
            ask(best);
        }
        for (ClusterStatus status = news.poll(); status != null; status = news.poll()) {
            cards = status.getNodesList().stream()
                    .flatMap(node -> card(node).stream())
                    .toList();
        }
        follow(cards.stream()
                .filter(card -> given.stream().noneMatch(link -> link.id().equals(card.id())))
                .toList());
        for (NodeLink link : links.values()) {
            link.review(nowMs);
            link.release(nowMs, best);
            if (isInUse || link.hasCalls()) {
                link.ask(nowMs, Nodes.CALM_PERIOD_MS);
            } else {
                link.forget();
            }
        }
    }

    /// Has a link to each of these nodes, and to no other. Reads at another one go on elsewhere.
    private void follow(List<Card> wanted) {
        wanted.forEach(this::meet);
        links.forEach((card, link) -> {
            if (!wanted.contains(card)) {
                links.remove(card);
                link.channel().shutdownNow();
            }
        });
    }

    private void meet(Card card) {
        try {
            links.computeIfAbsent(card, unused -> connect.apply(card.endpoint()));
        } catch (IllegalArgumentException e) {
            // gRPC does not take every name of a host. The other nodes get this one's reads.
        }
    }

    private static Optional<Card> card(NodeState node) {
        try {
            return Optional.of(new Card(node.getId(), Endpoint.parse(node.getClientAddress())))
                    .filter(card -> !card.id().isEmpty());
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // A node that does not answer has no address.
        }
    }

    private void ask(NodeLink node) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(STATUS_PERIOD_MS, TimeUnit.MILLISECONDS);
        var call = node.channel().newCall(ClusterGrpc.getStatusMethod(), options);
        var unused = UnaryReply.to(call, ClusterStatusRequest.getDefaultInstance())
                .whole()
                .whenComplete((status, thrown) -> {
                    if (thrown == null) {
                        news.add(status);
                        wakeMonitor.run();
                    } else if (Status.fromThrowable(thrown).getCode() == Status.Code.PERMISSION_DENIED) {
                        mayAsk = false;
                    }
                });
    }
}
