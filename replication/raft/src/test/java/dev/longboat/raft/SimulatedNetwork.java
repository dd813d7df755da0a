package dev.longboat.raft;

import dev.longboat.testkit.Samples;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// The simulated network. Each direction between two machines can be cut. Messages overtake each
/// other, and in a storm they are lost, repeated, garbled, or held back for seconds. A machine
/// keeps its address when it is wiped. Confined to the test's thread.
final class SimulatedNetwork {
    private final World world;
    private final Samples samples;
    private final Auditor auditor;
    private final StateAudit stateAudit;
    private final int delayMillisMax;
    private final Map<NodeId, Machine> addresses = new HashMap<>();
    private final Set<List<Machine>> cut = new HashSet<>();

    private Optional<Twins> twins = Optional.empty();

    /// One message in so many meets with each kind of accident; 0 when none does.
    private int odds;

    SimulatedNetwork(World world, Auditor auditor, StateAudit stateAudit) {
        this.world = world;
        this.samples = world.samples();
        this.auditor = auditor;
        this.stateAudit = stateAudit;
        this.delayMillisMax = samples.oneOf(4, 15, 40);
    }

    void connect(Machine machine) {
        addresses.put(machine.id(), machine);
    }

    /// Lets the others decide which of two machines with one id they speak to; empty for no twins.
    void routeBy(Optional<Twins> next) {
        twins = next;
    }

    int delayMillisMax() {
        return delayMillisMax;
    }

    void cut(Machine from, Machine to) {
        cut.add(List.of(from, to));
    }

    boolean isCutEitherWay(Machine one, Machine other) {
        return cut.contains(List.of(one, other)) || cut.contains(List.of(other, one));
    }

    void storm(int oneIn) {
        odds = oneIn;
    }

    void mend() {
        cut.clear();
        odds = 0;
    }

    /// Mends all but the links of these machines.
    void mendBut(List<Machine> machines) {
        cut.removeIf(link -> Collections.disjoint(link, machines));
        odds = 0;
    }

    void send(Machine from, NodeId id, byte[] bytes) {
        Machine meant = Objects.requireNonNull(addresses.get(id));
        if (!from.disk().crashed()) {
            (twins.isPresent() ? twins.get().route(from, meant) : Optional.of(meant))
                    .ifPresent(to -> carry(from, to, bytes));
        }
    }

    private void carry(Machine from, Machine to, byte[] bytes) {
        Envelope envelope = MessageCodec.decode(bytes).orElseThrow();
        world.note("letters", envelope);
        world.trace(bytes);
        auditor.sent(from, envelope);
        from.node().ifPresent(node -> stateAudit.sent(node, envelope.message()));
        if (cut.contains(List.of(from, to)) || hasAccident()) {
            return;
        }
        do {
            byte[] carried = hasAccident() && samples.oneIn(4) ? garbled(bytes) : bytes;
            int delay = 1 + samples.below(hasAccident() ? samples.oneOf(200, 4000) : delayMillisMax);
            world.after(delay, () -> arrive(to, envelope, carried));
        } while (hasAccident());
    }

    private boolean hasAccident() {
        return odds > 0 && samples.oneIn(odds);
    }

    private byte[] garbled(byte[] bytes) {
        byte[] copy = Arrays.copyOf(bytes, samples.oneIn(2) ? bytes.length : 1 + samples.below(bytes.length));
        copy[samples.below(copy.length)] ^= (byte) (1 << samples.below(8));
        return copy;
    }

    private void arrive(Machine to, Envelope envelope, byte[] bytes) {
        if (to.pauseMillis() > 0) {
            world.after(to.pauseMillis() + samples.below(delayMillisMax), () -> arrive(to, envelope, bytes));
        } else {
            auditor.arrived(to, envelope);
            to.node().ifPresent(node -> node.receive(bytes));
        }
    }
}
