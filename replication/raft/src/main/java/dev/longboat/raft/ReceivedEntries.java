package dev.longboat.raft;

import dev.longboat.engine.internal.core.ReplicaEntry;
import java.util.Optional;

/// Entries of the leader that can be appended as they are. Confined to the store-journal thread.
///
/// @param parts all parts of the last entry, if they are needed
record ReceivedEntries(Message.AppendEntries append, Optional<ReplicaEntry.Parts> parts) {
    Message.Entry entry(long index) {
        return append.entries().get(Math.toIntExact(index - append.previous().index() - 1));
    }
}
