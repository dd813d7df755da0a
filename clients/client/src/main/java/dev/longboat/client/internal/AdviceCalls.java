package dev.longboat.client.internal;

import dev.longboat.client.ClusterCalls;
import dev.longboat.client.HealthCondition;
import dev.longboat.proto.internal.WaitingRule;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/// The calls with which `lbclient` learns what is worth knowing although a server is healthy. Safe
/// for concurrent use.
public interface AdviceCalls {
    /// Is set when [ClusterCalls] is initialized, which so needs no public method for these calls.
    AtomicReference<Function<ClusterCalls, AdviceCalls>> ACCESSOR = new AtomicReference<>();

    /// Returns the calls over the same connection.
    static AdviceCalls of(ClusterCalls cluster) {
        return Objects.requireNonNull(ACCESSOR.get()).apply(cluster);
    }

    /// Returns what [ClusterCalls#health] does, and the conditions that are only advice.
    List<HealthCondition> conditions();

    /// Returns the rules for prefixes that wait. A server of an earlier release tells of none.
    List<WaitingRule> waitingRules();
}
