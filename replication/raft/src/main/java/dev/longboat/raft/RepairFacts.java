package dev.longboat.raft;

import dev.longboat.raft.RepairState.Action;
import dev.longboat.raft.RepairState.Fault;
import java.util.Optional;

/// Derives the [RepairState] of a node from the places that record its faults, for as long as it
/// has one store. Safe for concurrent use.
final class RepairFacts {
    private final NodeContext context;
    private final Optional<String> openFailure;
    private volatile boolean hasDamagedTable;

    /// @param openFailure why the node's store does not open, if it runs on a stand-in
    RepairFacts(NodeContext context, Optional<String> openFailure) {
        this.context = context;
        this.openFailure = openFailure;
    }

    Optional<String> openFailure() {
        return openFailure;
    }

    /// Takes the result of a look at the damaged files, which costs too much for every question.
    void noteDamagedTable(boolean isSo) {
        hasDamagedTable = isSo;
    }

    RepairState state() {
        return RepairState.SOUND
                .with(Fault.DISK_FAILING, context.history().isDiskFailing())
                .with(Fault.TABLE_DAMAGED, hasDamagedTable)
                .with(Fault.DIFFERS, context.differs().get())
                .with(Fault.SET_BACK, context.directory().isSetBack())
                .with(Fault.STAND_IN, openFailure.isPresent())
                .with(Fault.DIVERGED, context.directory().hasDiverged());
    }

    boolean may(Action action) {
        return state().may(action);
    }

    /// Returns what a reader is told; empty if the node may answer.
    Optional<String> readRefusal() {
        return may(Action.READ)
                ? Optional.empty()
                : Optional.of(
                        "this node serves no keys, because its data differs from the cluster's: ask another node");
    }
}
