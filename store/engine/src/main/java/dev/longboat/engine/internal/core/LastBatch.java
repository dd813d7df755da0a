package dev.longboat.engine.internal.core;

import dev.longboat.api.NotLeadingException;
import dev.longboat.disk.Clock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The last entry that this node has made as a leader. If the lead ends before it is committed, the
/// transactions of this node's own callers wait here until the log shows whether the next leader
/// has kept it. Then they are answered, or go to that leader. Confined to the store-journal thread.
final class LastBatch {
    private enum Fate {
        OPEN,
        COMMITTED,
        LOST
    }

    /// @param answer what the caller is told if the entry is committed; empty if the transaction
    ///     was refused, and so is not in it
    private record InDoubt(Errand errand, Optional<ByteBuffer> answer) {}

    private final Clock clock;
    private final List<InDoubt> waiting = new ArrayList<>();

    private Fate fate = Fate.LOST;
    private long term;
    private long index;
    private long doubtedNanos;

    LastBatch(Clock clock) {
        this.clock = clock;
    }

    void proposed(ReplicaEntry entry) {
        settle(0);
        term = entry.term();
        index = entry.index();
        fate = Fate.OPEN;
    }

    /// Takes the next applied entry.
    void applied(ReplicaEntry entry) {
        if (fate == Fate.OPEN && (entry.index() == index || entry.term() > term)) {
            fate = entry.term() == term ? Fate.COMMITTED : Fate.LOST;
        }
    }

    /// Keeps a transaction of the batch, whose lead has just ended.
    void await(Errand errand, Optional<ByteBuffer> answer) {
        doubtedNanos = clock.monotonicNanos();
        waiting.add(new InDoubt(errand, answer));
    }

    /// Ends the transactions if their outcome is known, or if they have waited for this long.
    void settle(long patienceNanos) {
        if (waiting.isEmpty() || (fate == Fate.OPEN && clock.monotonicNanos() - doubtedNanos < patienceNanos)) {
            return;
        }
        List<InDoubt> due = List.copyOf(waiting);
        waiting.clear();
        for (InDoubt each : due) {
            Errand errand = each.errand();
            switch (fate) {
                case OPEN -> errand.giveUp();
                case LOST -> errand.putBack();
                case COMMITTED ->
                    each.answer().ifPresentOrElse(errand::settle, () -> errand.fail(NotLeadingException.before()));
            }
        }
    }
}
