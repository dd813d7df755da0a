package dev.longboat.peers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Clock;
import dev.longboat.peers.internal.NodeFaults;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Notices that nodes of another cluster keep calling this one. They do so when a founder has
/// started empty while they were away, and has founded a second cluster. Safe for concurrent use.
///
/// With TLS, such a node rejects the founder's new certificate before it has said its name. Any
/// program may do that once, so only calls that go on for a while count.
final class FormerMembers {
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long INSISTING_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int INSISTING_CALLS = 5;
    private static final int CALLERS_MAX = 64;

    private final Clock clock;

    @GuardedBy("this")
    private final Map<String, Calls> nodes = new TreeMap<>();

    @GuardedBy("this")
    private final Map<String, Calls> hosts = new TreeMap<>();

    private record Calls(long firstNanos, long lastNanos, long count) {
        boolean areInsistent() {
            return count >= INSISTING_CALLS && lastNanos - firstNanos >= INSISTING_NANOS;
        }
    }

    FormerMembers(Clock clock) {
        this.clock = clock;
    }

    /// Notes the hello of a node that has another cluster.
    synchronized void noteNode(Contact caller) {
        note(nodes, caller.name() + " at " + caller.address());
    }

    /// Notes that a caller has rejected this node's certificate.
    synchronized void noteDistrust(String host) {
        note(hosts, host);
    }

    private void note(Map<String, Calls> callers, String caller) {
        long now = clock.monotonicNanos();
        if (recent(callers).size() < CALLERS_MAX || callers.containsKey(caller)) {
            callers.merge(
                    caller, new Calls(now, now, 1), (old, _) -> new Calls(old.firstNanos(), now, old.count() + 1));
        }
    }

    private Map<String, Calls> recent(Map<String, Calls> callers) {
        callers.values().removeIf(calls -> clock.monotonicNanos() - calls.lastNanos() > RECENT_NANOS);
        return callers;
    }

    /// Returns the warning for the node of this name; empty if nobody calls.
    synchronized Optional<String> warning(String self) {
        Optional<String> anonymous = recent(hosts).entrySet().stream()
                .filter(each -> each.getValue().areInsistent())
                .findFirst()
                .map(each -> self + " is called again and again by something at " + each.getKey()
                        + " that rejects its certificate (a node, or a client at the wrong port)");
        return recent(nodes).keySet().stream()
                .findFirst()
                .map(caller -> self + " is called by " + caller + ", which belongs to another cluster")
                .or(() -> anonymous)
                .map(NodeFaults::formerMemberWarning);
    }
}
