package dev.longboat.bench.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/// A kind of fault that a [ClusterNemesis] injects into a cluster. Immutable.
enum FaultKind {
    /// A node is killed with SIGKILL, and started again.
    KILL("kills", 6),
    /// A node is stopped with SIGSTOP, and later goes on.
    PAUSE("pauses", 2),
    /// A node and the two others cannot reach each other.
    CUT("partitions of one node from both others", 3),
    /// A node cannot connect to the others, or they cannot connect to it.
    ONE_WAY("partitions in one direction", 2),
    /// Two nodes cannot reach each other, and both reach the third.
    BRIDGE("partitions with a bridge", 1),
    /// The disk of a node takes no writes, for several short times or a long one.
    SLOW_DISK("slow disks", 1),
    /// An operator has the lead handed over.
    HAND_OVER("planned hand-overs", 1),
    /// An operator stops a node, and starts it again.
    STOP("planned stops", 1),
    /// A node is killed, and started again with an empty disk.
    WIPE("wiped disks", 1),
    /// All nodes lose their power at once.
    POWER_CUT("power cuts of all nodes", 2);

    private final String plural;
    private final int share;

    /// @param share how many of this kind are in the usual mixture
    FaultKind(String plural, int share) {
        this.plural = plural;
        this.share = share;
    }

    /// Returns faults in a random order.
    ///
    /// @param counts how many there are of each kind; empty for `rounds` of the usual mixture
    static List<FaultKind> draw(Map<String, Integer> counts, int rounds, Random random) {
        List<String> names = Arrays.stream(values()).map(FaultKind::toString).toList();
        if (!names.containsAll(counts.keySet())) {
            throw new IllegalArgumentException("--faults takes " + names);
        }
        List<FaultKind> drawn = new ArrayList<>();
        do {
            List<FaultKind> more = new ArrayList<>();
            for (FaultKind kind : values()) {
                more.addAll(Collections.nCopies(
                        counts.isEmpty() ? kind.share : counts.getOrDefault(kind.toString(), 0), kind));
            }
            Collections.shuffle(more, random);
            drawn.addAll(more);
        } while (counts.isEmpty() && drawn.size() < rounds);
        return counts.isEmpty() ? drawn.stream().limit(rounds).toList() : drawn;
    }

    /// Returns the title under which faults of this kind are counted.
    String plural() {
        return plural;
    }

    /// Returns its name in options, such as `one-way`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
