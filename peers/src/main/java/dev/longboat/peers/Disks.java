package dev.longboat.peers;

import dev.longboat.raft.NodeId;
import java.util.Map;
import java.util.Optional;

/// Compares the free space of disks. A leader refuses puts when its own disk is full, so it should
/// hand over if the others can go on without it. Immutable.
///
/// @param ballastBytes the measure of what is little room and what is clearly more
record Disks(long ballastBytes) {
    /// Whether there is too little room to make a ballast again.
    ///
    /// @param freeBytes -1 when that is not known
    boolean isNearlyFull(long freeBytes) {
        return freeBytes >= 0 && freeBytes < ballastBytes + ballastBytes / 2;
    }

    /// Returns the voter with the most room, if the leader's disk is nearly full and a majority has
    /// clearly more. Equal disks that fill up together differ by less.
    ///
    /// @param othersFreeBytes the free space of the other voters that are ready
    Optional<NodeId> successor(long freeBytes, Map<NodeId, Long> othersFreeBytes, int majority) {
        long roomy = othersFreeBytes.values().stream()
                .filter(other -> other >= freeBytes + 2 * ballastBytes)
                .count();
        if (!isNearlyFull(freeBytes) || roomy < majority) {
            return Optional.empty();
        }
        return othersFreeBytes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }
}
