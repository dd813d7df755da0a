package dev.longboat.raft;

import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Changes the members at any moment, and replaces disks. It takes care of one thing only: the
/// voters whose disks are gone for good never become half of all. Confined to the test's thread.
final class Operator {
    private final Simulation simulation;
    private final World world;
    private final Set<NodeId> wiped = new HashSet<>();
    private boolean isWaiting;

    /// Whether a change of the members may still take effect.
    private boolean isInDoubt;

    /// The last change of the members that was made. The ledger does not know of it yet if the
    /// leader has crashed in the same step.
    private Optional<Reform> lastMade = Optional.empty();

    Operator(Simulation simulation, World world) {
        this.simulation = simulation;
        this.world = world;
    }

    boolean isAnswered() {
        return !isWaiting;
    }

    /// Whether the cluster can certainly do without any one of its machines.
    boolean canSpareOne() {
        Members members = simulation.ledger().members();
        boolean areKnown = !isWaiting && !isInDoubt && lastMade.stream().allMatch(made -> shows(members, made));
        return areKnown && members.voters().size() >= 3 && Collections.disjoint(members.all(), wiped);
    }

    private static boolean shows(Members members, Reform reform) {
        return switch (reform) {
            case Reform.Add(var node) -> members.learners().contains(node);
            case Reform.Promote(var node) -> members.voters().contains(node);
            case Reform.Remove(var node) -> !members.all().contains(node);
            case Reform.HandOver _ -> true;
        };
    }

    /// Notes that a node will not come back under this id.
    void lose(NodeId id) {
        wiped.add(id);
    }

    void replaceDisk(Machine machine) {
        if (canSpareOne() && !simulation.rot().isUnhealed()) {
            world.note("disks wiped", machine);
            wiped.add(machine.id());
            machine.wipe();
            simulation.network().connect(machine);
            machine.start();
        }
    }

    void reform(Node node) {
        if (isWaiting) {
            return;
        }
        Reform reform = draw(simulation.ledger().members());
        if (reform instanceof Reform.Remove && simulation.rot().isUnhealed() && !wiped.contains(reform.node())) {
            return;
        }
        begin(node, reform);
    }

    /// Takes a step towards three voters without a lost member. The leader must just have
    /// committed a write, so that the ledger has the true members.
    void mendMembers(Node leader) {
        if (isWaiting) {
            return;
        }
        isInDoubt = false;
        lastMade = Optional.empty();
        Members members = simulation.ledger().members();
        Stream<Reform> removals = members.all().stream().filter(wiped::contains).map(Reform.Remove::new);
        Stream<Reform> gains = simulation.machines().stream()
                .map(Machine::id)
                .filter(node -> members.voters().size() < 3
                        && !node.isFront()
                        && !members.voters().contains(node))
                .map(node -> members.learners().contains(node) ? new Reform.Promote(node) : new Reform.Add(node));
        Stream.concat(removals, gains).findFirst().ifPresent(reform -> begin(leader, reform));
    }

    private void begin(Node node, Reform reform) {
        boolean changesMembers = !(reform instanceof Reform.HandOver);
        isWaiting = true;
        var _ = node.reform(reform).thenAccept(outcome -> {
            isWaiting = false;
            switch (outcome) {
                case Reform.Outcome.Done _ -> {
                    world.note("reforms: " + reform.getClass().getSimpleName(), reform);
                    if (changesMembers) {
                        isInDoubt = false;
                        lastMade = Optional.of(reform);
                    }
                }
                case Reform.Outcome.Unknown _ -> isInDoubt |= changesMembers;
                case Reform.Outcome.Refused _ -> {}
            }
        });
    }

    private Reform draw(Members members) {
        Optional<NodeId> gone = members.all().stream().filter(wiped::contains).findFirst();
        NodeId node = world.anyOf(simulation.machines()).id();
        if (!members.all().contains(node)) {
            return new Reform.Add(node);
        }
        if (world.samples().oneIn(gone.isPresent() ? 2 : 5)) {
            return new Reform.Remove(gone.orElse(node));
        }
        return members.learners().contains(node) ? new Reform.Promote(node) : new Reform.HandOver(node);
    }
}
