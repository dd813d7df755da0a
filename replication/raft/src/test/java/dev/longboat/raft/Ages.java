package dev.longboat.raft;

import dev.longboat.api.Freshness;
import dev.longboat.api.View;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.WeakHashMap;

/// Checks that no node takes itself for fresher than it is (RA11). After each step, a node is asked
/// for the greatest age and the lowest revision that it must not answer. This draws nothing and
/// sends nothing, so it does not change the story of a seed. Confined to the test's thread.
final class Ages {
    private final World world;
    private final List<Machine> machines;

    /// For each running node: what its own clock showed when each revision was first applied
    /// anywhere.
    private final Map<Node, NavigableMap<Long, Long>> appliedMillis = new WeakHashMap<>();

    private long newest;

    Ages(World world, List<Machine> machines) {
        this.world = world;
        this.machines = machines;
    }

    /// Checks a node after a step.
    void check(Machine machine, Node node) {
        long revision = node.store().revision();
        if (revision > newest) {
            newest = revision;
            machines.forEach(each -> each.node().ifPresent(up -> times(up).put(revision, each.monotonicMillis())));
        }
        requireBarrier(machine, node, Freshness.NEWEST);
        requireBarrier(machine, node, new Freshness.AtLeast(revision + 1));
        Map.Entry<Long, Long> lacking = times(node).higherEntry(revision);
        if (lacking != null) {
            Duration age = Duration.ofMillis(machine.monotonicMillis() - lacking.getValue());
            requireBarrier(machine, node, new Freshness.Within(age));
        }
    }

    private NavigableMap<Long, Long> times(Node node) {
        return appliedMillis.computeIfAbsent(node, _ -> new TreeMap<>());
    }

    private void requireBarrier(Machine machine, Node node, Freshness wanted) {
        world.require(
                !node.store().core().canAnswer(View.NEWEST, wanted),
                () -> machine + " answers " + wanted + " at revision "
                        + node.store().revision() + " of " + newest);
    }
}
