package dev.longboat.raft;

import java.util.Arrays;
import java.util.List;

/// What is wrong with the data of a node at one moment, and what the node may therefore do. Faults
/// can come together, and an action is allowed only if each of them allows it. Immutable.
///
/// @param bits has a bit for each [Fault], because every read and message asks for the state
record RepairState(int bits) {
    static final RepairState SOUND = new RepairState(0);

    /// What a fault may forbid.
    enum Action {
        /// To vote, to stand for election, and to confirm entries.
        VOTE,
        /// To keep the lead although a sound voter could take over.
        LEAD,
        /// To follow a leader, and take a snapshot when entries will not do.
        FOLLOW,
        /// To write good copies in place of damaged files.
        REPAIR,
        /// To send snapshots.
        LEND,
        /// To answer reads and watches of keys, and to be backed up.
        READ
    }

    /// The table: each fault, with the actions that it allows.
    enum Fault {
        /// The disk has needed too many repairs.
        DISK_FAILING(Action.VOTE, Action.LEAD, Action.FOLLOW, Action.LEND, Action.READ),
        /// A table is damaged. Checksums keep that out of reads and snapshots.
        TABLE_DAMAGED(Action.VOTE, Action.FOLLOW, Action.REPAIR, Action.LEND, Action.READ),
        /// A majority has another hash of the keys. The log is whole.
        DIFFERS(Action.VOTE, Action.FOLLOW, Action.REPAIR),
        /// The node lacks entries that it has confirmed, or damage may have cost it some.
        SET_BACK(Action.FOLLOW, Action.REPAIR, Action.LEND, Action.READ),
        /// The store does not open, and the node runs on an empty one.
        STAND_IN(Action.FOLLOW, Action.REPAIR),
        /// The node has committed entries that a leader lacks, and may be their last copy.
        DIVERGED;

        private final int allowed;

        Fault(Action... actions) {
            this.allowed = Arrays.stream(actions).mapToInt(RepairState::bit).sum();
        }
    }

    @SuppressWarnings("EnumOrdinal") // The bits are neither stored nor sent.
    private static int bit(Enum<?> constant) {
        return 1 << constant.ordinal();
    }

    /// Returns this state with one more fault, if the node has that.
    RepairState with(Fault fault, boolean isSo) {
        return isSo ? new RepairState(bits | bit(fault)) : this;
    }

    boolean has(Fault fault) {
        return (bits & bit(fault)) != 0;
    }

    boolean may(Action action) {
        return bits == 0 || faults().stream().allMatch(fault -> (fault.allowed & bit(action)) != 0);
    }

    /// Whether the store itself is worse than that of other nodes, which they are told.
    boolean isUnsound() {
        return has(Fault.TABLE_DAMAGED) || has(Fault.DIFFERS);
    }

    List<Fault> faults() {
        return Arrays.stream(Fault.values()).filter(this::has).toList();
    }

    @Override
    public String toString() {
        return faults().toString();
    }
}
