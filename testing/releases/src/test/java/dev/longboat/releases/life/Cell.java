package dev.longboat.releases.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.client.LongboatException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// How one use has passed one event. Confined to one thread at a time.
final class Cell {
    /// From the best to the worst.
    enum Verdict {
        RIGHT,
        REFUSED,
        IMPOSSIBLE,
        WRONG
    }

    private final String use;
    private final String event;
    private final Set<Reason> reasons = new TreeSet<>();
    private final List<Throwable> failures = new ArrayList<>();
    private boolean isPossible = true;

    Cell(String use, String event) {
        this.use = use;
        this.event = event;
    }

    static Cell impossible(String use, Event event, Reason why) {
        Cell cell = new Cell(use, event.name());
        cell.isPossible = false;
        cell.reasons.add(why);
        return cell;
    }

    /// Notes that the store has refused something, or has reported a loss.
    void refused(Reason why) {
        reasons.add(why);
    }

    /// Fails unless a call is refused with an error's reason, such as `REVISION_LOST`.
    void refused(Reason why, String error, Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        LongboatException.class,
                        e -> assertThat(e.reason()).as("%s", e).isEqualTo(error));
        refused(why);
    }

    void fail(Throwable failure) {
        failures.add(failure);
    }

    String use() {
        return use;
    }

    String event() {
        return event;
    }

    Set<Reason> reasons() {
        return reasons;
    }

    List<Throwable> failures() {
        return failures;
    }

    Verdict verdict() {
        if (!failures.isEmpty()) {
            return Verdict.WRONG;
        } else if (!isPossible) {
            return Verdict.IMPOSSIBLE;
        }
        return reasons.isEmpty() ? Verdict.RIGHT : Verdict.REFUSED;
    }
}
