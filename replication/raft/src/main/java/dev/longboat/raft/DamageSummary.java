package dev.longboat.raft;

import dev.longboat.engine.internal.repair.ReplicaDamage;
import dev.longboat.raft.RepairState.Fault;
import dev.longboat.raft.internal.DamageReport;
import java.util.List;
import java.util.Optional;

/// Says for people what is damaged at a node, and what is being done. Safe for concurrent use.
///
/// @param openFailure why its store does not open
/// @param isMarked whether it may lack entries that it has confirmed
/// @param lackingBytes how much more free space it needs for a sound store
record DamageSummary(
        ReplicaDamage damage,
        RepairState repairState,
        Optional<String> openFailure,
        boolean isMarked,
        boolean isLeaderUnsound,
        boolean hasLeader,
        long lackingBytes) {
    private static final int FILES_NAMED_MAX = 3;

    DamageReport report(RepairHistory history) {
        List<String> files = damage.files();
        boolean failsCalls = isMarked || files.stream().anyMatch(ReplicaDamage::isTable);
        long lost = files.isEmpty() ? 0 : damage.wanted().lostCount();
        DamageReport.State state;
        if (files.isEmpty() && !isMarked) {
            state = DamageReport.State.NONE;
        } else if (repairState.has(Fault.DISK_FAILING)) {
            state = DamageReport.State.DISK_FAILING;
        } else if (failsCalls) {
            state = isLeaderUnsound && !isMarked ? DamageReport.State.NO_SOUND_STORE : DamageReport.State.NEEDS_STORE;
        } else {
            state = lost > 0 && !damage.wanted().arePending()
                    ? DamageReport.State.VALUES_LOST
                    : DamageReport.State.REPAIRING_VALUES;
        }
        RepairHistory.Counts counts = history.counts();
        String description = describe(state, files);
        return new DamageReport(
                state, files, lost, failsCalls, description, counts.values(), counts.files(), counts.stores());
    }

    private String describe(DamageReport.State state, List<String> files) {
        return switch (state) {
            case NONE -> "";
            case REPAIRING_VALUES -> fault(files) + ", and is repairing it from the other nodes";
            case VALUES_LOST ->
                fault(files) + ", and no node that answers has a good copy of "
                        + damage.wanted().lostKeys();
            case NEEDS_STORE -> fault(files) + ", and " + remedy();
            case NO_SOUND_STORE ->
                fault(files) + ", and keeps its store because no intact node can lead (keys concerned: "
                        + damage.keysOfTables() + ")";
            case DISK_FAILING ->
                fault(files) + " after " + RepairHistory.SERIES_MAX
                        + " repairs, so its disk keeps failing and must be replaced";
        };
    }

    private String fault(List<String> files) {
        if (openFailure.isPresent()) {
            return "cannot open its damaged store (" + openFailure.get() + ")";
        }
        if (isMarked) {
            return "may have lost entries through damage";
        }
        int more = files.size() - FILES_NAMED_MAX;
        return "has damage in " + String.join(", ", files.subList(0, Math.min(files.size(), FILES_NAMED_MAX)))
                + (more > 0 ? " and " + more + " more files" : "");
    }

    private String remedy() {
        if (isMarked) {
            return "does not vote until it has fetched an intact store"
                    + (hasLeader ? "" : ", for which it needs a leader or all other voters");
        }
        if (!hasLeader) {
            return "waits for a leader with an intact store";
        }
        return lackingBytes == 0
                ? "is fetching an intact store from another node"
                : "needs " + Math.ceilDiv(lackingBytes, 1 << 20) + " MiB more free space to fetch an intact store";
    }
}
