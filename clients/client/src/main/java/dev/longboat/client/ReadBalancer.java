package dev.longboat.client;

import io.grpc.CallOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// Spreads reads over the nodes that are ready: those that the client was given, and its
/// [DiscoveredNodes]. A node is drawn at random, weighted by its [NodeLoad]. Confined to the
/// monitor's thread, except for [#draw].
final class ReadBalancer {
    /// Marks a read that is not spread, because its first answer may rightly take long.
    static final CallOptions.Key<Boolean> IS_LONG = CallOptions.Key.createWithDefault("long", false);

    /// For how long after the last read all nodes are still asked how they are.
    private static final long INTEREST_MS = 60_000;

    /// How long a read waits for a node before it moves. When the node to which it would move is
    /// slow too, it waits for several of that node's answers, so as not to add to its load.
    private static final long PATIENCE_NANOS_MIN = 500_000_000;

    private static final int PATIENCE_ANSWERS = 10;

    /// How long a node gets no reads after one has waited there in vain.
    private static final long REST_MS = 5000;

    private final List<NodeLink> given;
    private final DiscoveredNodes discovered;
    private final Map<NodeLink, Long> restsUntilMs = new HashMap<>();
    private long interestEndsMs;

    /// Whether there has been a read since the monitor last looked.
    private volatile boolean isWanted;

    private volatile List<NodeLink> ready = List.of();

    ReadBalancer(List<NodeLink> given, DiscoveredNodes discovered) {
        this.given = given;
        this.discovered = discovered;
    }

    /// Returns the node for a new read; empty if none is known to be ready.
    Optional<NodeLink> draw() {
        if (!isWanted) {
            isWanted = true;
        }
        return draw(ready, link -> link.takesCalls() ? link.load().weight() : 0, NodeMonitorDriver::random);
    }

    /// Draws one of the choices, each with a chance in proportion to its weight. It looks at each
    /// weight once, because they change all the time.
    ///
    /// @param random gives numbers from 0, inclusive, to 1, exclusive
    static <T> Optional<T> draw(List<T> choices, ToDoubleFunction<T> weights, DoubleSupplier random) {
        T drawn = null;
        double total = 0;
        for (T choice : choices) {
            double weight = weights.applyAsDouble(choice);
            total += weight;
            if (random.getAsDouble() * total < weight) {
                drawn = choice;
            }
        }
        return Optional.ofNullable(drawn);
    }

    /// Returns whether the client has read lately, so that it must know how all nodes are.
    boolean isInUse(long nowMs) {
        if (isWanted) {
            isWanted = false;
            interestEndsMs = nowMs + INTEREST_MS;
        }
        return nowMs < interestEndsMs;
    }

    /// Moves the reads that wait in vain, and finds the nodes for new ones.
    ///
    /// @param best the given node in the best health
    void step(long nowMs, NodeLink best) {
        discovered.step(nowMs, best, isInUse(nowMs));
        List<NodeLink> all = Stream.concat(given.stream(), discovered.trusted()).toList();
        long patienceNanos = Math.max(
                PATIENCE_NANOS_MIN, (long) (PATIENCE_ANSWERS * best.load().latencyNanos()));
        for (NodeLink link : all) {
            for (BalancedRead<?, ?> read : link.load().waiting()) {
                if (read.moveAfter(patienceNanos)) {
                    restsUntilMs.put(link, nowMs + REST_MS);
                }
            }
        }
        restsUntilMs.values().removeIf(untilMs -> untilMs <= nowMs);
        ready = all.stream()
                .filter(link -> link.isReadyMember() && !link.hasSlowDisk() && !restsUntilMs.containsKey(link))
                .toList();
    }
}
