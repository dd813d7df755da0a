package dev.longboat.raft;

import dev.longboat.engine.internal.core.Errand;
import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.Slip;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/// Reads from the log what has become of the requests that a [ForwardClient] has sent. A
/// transaction that was done has a [Slip] in an entry of the leader's term. If an entry of a later
/// term is applied and there was no such slip, it was not done, and never will be. Confined to the
/// store-journal thread.
final class ForwardOutcomes {
    private final RaftLog log;
    private final int term;

    /// The last request of each caller that has been done, or may have been without a slip.
    private final Map<Caller, Long> lastDone = new WeakHashMap<>();

    /// The index of the last entry that has been looked at.
    private long seenIndex;

    /// The requests below this number may be in an entry whose slips are not known.
    private long doubtfulBelow;

    private boolean isTermOver;

    /// Begins with the entries that are not applied yet.
    ForwardOutcomes(RaftLog log, int term) {
        this.log = log;
        this.term = term;
        this.seenIndex = log.applied().index();
    }

    /// Returns the slips of the entries that have been applied since the last call, of all
    /// sessions.
    ///
    /// @param sent how many items have been sent so far
    List<Slip> news(long sent) {
        List<Slip> news = new ArrayList<>();
        while (!isTermOver && seenIndex < log.applied().index()) {
            Optional<ReplicaEntry> entry = log.find(++seenIndex);
            isTermOver = entry.filter(it -> it.term() > term).isPresent();
            if (!isTermOver) {
                entry.flatMap(log::slipsOf).ifPresentOrElse(news::addAll, () -> doubtfulBelow = sent);
            }
        }
        return news;
    }

    /// Whether an entry of a later term has been applied.
    boolean isTermOver() {
        return isTermOver;
    }

    /// Notes a request that has been done, or of which no slip will tell.
    void noteDone(long itemNumber, Errand errand) {
        lastDone.merge(errand.caller(), itemNumber, Math::max);
    }

    /// Whether a request for which no slip has come may go to the next leader. It may not if a
    /// later one of its caller has been done, because it would be done out of order.
    boolean mayGoAgain(long itemNumber, Errand errand) {
        return isTermOver && itemNumber >= doubtfulBelow && itemNumber > lastDone.getOrDefault(errand.caller(), -1L);
    }
}
