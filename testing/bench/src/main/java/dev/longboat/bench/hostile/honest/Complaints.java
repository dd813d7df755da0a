package dev.longboat.bench.hostile.honest;

import dev.longboat.bench.checking.Tally;
import dev.longboat.client.LongboatException;
import dev.longboat.rig.Answer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Collects the complaints of honest clients during one `AbuseScenario`. Each broken promise is
/// reported once, with what was found. Complaints about time are reported at the end, if the
/// machine was not busy with other programs. Safe for concurrent use.
public final class Complaints {
    private final String occasion;
    private final Tally tally;
    private final Set<String> broken = ConcurrentHashMap.newKeySet();

    /// The promises that were not kept in time, each with what was found.
    private final Map<String, String> late = new ConcurrentHashMap<>();

    /// @param occasion the seed and the attack, which each violation names
    public Complaints(String occasion, Tally tally) {
        this.occasion = occasion;
        this.tally = tally;
    }

    /// Compares an answer with a promise.
    ///
    /// @param promise what must always be true
    /// @param found describes what was found instead
    public void expect(boolean holds, String promise, Supplier<String> found) {
        boolean isKnown = !holds && !broken.add(promise);
        tally.compared(holds || isKnown, () -> occasion + ": " + promise + "; found: " + found.get());
    }

    /// Like [#expect], for a promise that a server can only keep if it gets processor time.
    public void expectInTime(boolean holds, String promise, Supplier<String> found) {
        if (holds) {
            expect(true, promise, found);
        } else {
            late.computeIfAbsent(promise, _ -> found.get());
        }
    }

    /// Like [#expect], for a call that failed. If no answer came, it may only have been late.
    ///
    /// @param mayFail whether the call was allowed to fail
    public void expectAnswer(boolean mayFail, String promise, LongboatException why) {
        Supplier<String> found = () -> String.valueOf(why.getMessage());
        if (Answer.isMissing(why)) {
            expectInTime(mayFail, promise, found);
        } else {
            expect(mayFail, promise, found);
        }
    }

    /// Reports the promises that were not kept in time.
    public void reportLate() {
        late.forEach((promise, found) -> expect(false, promise, () -> found));
    }

    /// Returns how many promises were not kept in time.
    public int late() {
        return late.size();
    }

    /// Returns the tally in which everything is counted.
    Tally tally() {
        return tally;
    }
}
