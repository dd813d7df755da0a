package dev.longboat.optimistic;

import dev.longboat.concurrent.TypedStore;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Reports calls that work, but seldom do what their author means. Safe for concurrent use.
final class Misuse {
    private final Set<String> warnedPlaces = ConcurrentHashMap.newKeySet();
    private volatile boolean isStrict;

    void strict(boolean refuses) {
        isStrict = refuses;
    }

    /// Refuses the present call, or warns of it once for its place.
    ///
    /// @param problem continues a sentence whose subject is the call, and gives the remedy
    void report(String problem, Function<String, RuntimeException> refusal) {
        String place = CallSite.of(new Throwable());
        if (isStrict) {
            throw refusal.apply(place + " is refused, because it " + problem);
        } else if (warnedPlaces.add(place)) {
            System.getLogger(TypedStore.class.getPackageName())
                    .log(
                            System.Logger.Level.WARNING,
                            place + " " + problem
                                    + ". This is logged once for each place; strict(true) refuses such calls");
        }
    }
}
