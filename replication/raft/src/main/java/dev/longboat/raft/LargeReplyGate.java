package dev.longboat.raft;

import dev.longboat.engine.internal.core.Errand;
import dev.longboat.engine.internal.core.Errands;
import dev.longboat.engine.internal.shared.Caller;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Lets only one errand with a possibly long answer be under way at a time, because the leader must
/// keep that answer. Others of the kind wait here, with the later errands of their callers, and
/// everybody else passes them. Confined to the store-journal thread.
final class LargeReplyGate {
    private final List<Errand> waiting = new ArrayList<>();
    private final Set<Caller> heldUp = new HashSet<>();
    private boolean isTaken;

    /// Takes the first errand that may go now.
    Optional<Errand> next(Errands errands) {
        Optional<Errand> next = errands.take();
        while (next.filter(this::mustWait).isPresent()) {
            waiting.add(next.get());
            heldUp.add(next.get().caller());
            next = errands.take();
        }
        return next;
    }

    private boolean mustWait(Errand errand) {
        return isTaken && (errand.mayAnswerLong() || heldUp.contains(errand.caller()));
    }

    /// Notes that such an errand has been sent.
    void enter() {
        isTaken = true;
    }

    /// Notes that it has ended, and puts those that have waited back at their places.
    void leave() {
        isTaken = false;
        putBackWaiting();
    }

    /// Puts those that wait here back at their places.
    void putBackWaiting() {
        waiting.forEach(Errand::putBack);
        waiting.clear();
        heldUp.clear();
    }
}
