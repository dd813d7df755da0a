package dev.longboat.raft.internal;

import java.util.List;

/// The damage of which a node knows at one moment, and its repairs so far. Immutable.
///
/// @param files the damaged files of its store, as far as they are known
/// @param lostValues how many values or pieces have no good copy at any node that answers
/// @param failsCalls whether calls may fail here that a sound node would answer
/// @param description a clause to follow the node's name; empty if there is no damage
public record DamageReport(
        State state,
        List<String> files,
        long lostValues,
        boolean failsCalls,
        String description,
        long valuesRepaired,
        long filesRepaired,
        long storesRepaired) {
    /// What is being done.
    public enum State {
        /// No damage is known.
        NONE,
        /// Values are being fetched and moved. Reads only take longer.
        REPAIRING_VALUES,
        /// No node that answers has a good copy of some values. They are asked again and again.
        VALUES_LOST,
        /// The node hands over if it leads, and fetches a sound store.
        NEEDS_STORE,
        /// The leader's store is damaged too, so the node keeps its own.
        NO_SOUND_STORE,
        /// There have been so many repairs that no more are made.
        DISK_FAILING
    }
}
