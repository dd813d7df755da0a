package dev.longboat.races;

import java.util.List;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuarantee;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;

/// Sets how thoroughly the calls of a data structure are interleaved. The test draws random
/// scenarios, 5 or as many as `longboat.count` says, and runs a hundred interleavings of each.
/// Immutable.
///
/// @param threads the number of threads that run at the same time
/// @param calls   the number of calls that each thread makes
/// @param around  the number of calls before the threads begin, and again after they have ended
public record Interleavings(int threads, int calls, int around) {
    private static final int SCENARIOS = 5;
    private static final int OF_EACH = 100;

    /// Runs the interleavings and checks every result.
    ///
    /// @param guarantees the methods inside which no other thread is run
    /// @throws AssertionError if no sequential order of the calls explains their results
    public void check(Class<?> structure, ManagedStrategyGuarantee... guarantees) {
        ModelCheckingOptions options = new ModelCheckingOptions()
                .threads(threads)
                .actorsPerThread(calls)
                .actorsBefore(around)
                .actorsAfter(around)
                .iterations(Integer.getInteger("longboat.count", SCENARIOS))
                .invocationsPerIteration(OF_EACH);
        List.of(guarantees).forEach(options::addGuarantee);
        options.check(structure);
    }
}
