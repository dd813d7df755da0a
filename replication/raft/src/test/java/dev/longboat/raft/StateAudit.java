package dev.longboat.raft;

import dev.longboat.api.Freshness;
import dev.longboat.api.Key;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.View;
import dev.longboat.engine.Store;
import dev.longboat.raft.RepairState.Action;
import dev.longboat.raft.RepairState.Fault;
import java.util.Optional;

/// Holds each node to its [RepairState] after every step and with every message (RA20, RA21). It
/// draws nothing and reads no file, so it does not change the story of a seed. Confined to the
/// test's thread.
final class StateAudit {
    private static final Key KEY = Key.of("audit");
    private static final Freshness ANY = new Freshness.AtLeast(1);

    private final World world;

    private Optional<Machine> outvoted = Optional.empty();

    StateAudit(World world) {
        this.world = world;
    }

    /// Lets a comparison find that this machine differs, and no other one.
    void outvote(Optional<Machine> machine) {
        outvoted = machine;
        machine.ifPresent(it -> world.note("nodes outvoted", it));
    }

    Optional<Machine> outvoted() {
        return outvoted;
    }

    void stepped(Machine machine, Node node) {
        boolean differs = outvoted.equals(Optional.of(machine));
        node.noteDiffers(differs);
        RepairState state = node.repairState();
        require(!state.has(Fault.DIVERGED), node, "blames a leader that has all entries");
        require(state.has(Fault.DIFFERS) == differs, node, "ignores a comparison");
        require(state.may(Action.VOTE) != node.isSetBack(), node, "is wrong about its vote");
        if (node.store().core().canAnswer(View.NEWEST, ANY)) {
            require(answers(node.store()) == state.may(Action.READ), node, "is wrong about reads");
        }
    }

    private static boolean answers(Store store) {
        try {
            var _ = store.core().tryGet(KEY, View.at(store.revision()), ANY);
            return true;
        } catch (NotLeadingException _) {
            return false;
        }
    }

    void sent(Node node, Message message) {
        RepairState state = node.repairState();
        boolean isAllowed = switch (message) {
            case Message.RequestVote _, Message.VoteReply _ -> state.may(Action.VOTE);
            case Message.AppendReply reply -> state.may(Action.VOTE) || reply.capacity() == WriteCapacity.NOTHING;
            case Message.SnapshotRequest _ -> state.may(Action.FOLLOW);
            case Message.SnapshotReply _ -> state.may(Action.LEND);
            default -> true;
        };
        world.require(isAllowed, () -> node.id() + " sends " + message + " in the state " + state);
    }

    private void require(boolean holds, Node node, String otherwise) {
        world.require(holds, () -> node.id() + " " + otherwise + " in the state " + node.repairState());
    }
}
