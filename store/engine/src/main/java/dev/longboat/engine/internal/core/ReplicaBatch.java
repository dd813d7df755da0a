package dev.longboat.engine.internal.core;

import dev.longboat.engine.internal.shared.Slip;
import java.util.List;

/// What `Replica.propose` has made of the proposals that waited. Immutable.
public sealed interface ReplicaBatch {
    /// They are in this entry, the last of the log. They may be answered when it is applied.
    ///
    /// @param slips for the transactions in it that have come to a desk or have a [WriteId]
    record Changing(ReplicaEntry entry, List<Slip> slips) implements ReplicaBatch {}

    /// They change nothing. They may be answered when a majority has confirmed the lead.
    record Reading() implements ReplicaBatch {}
}
