package dev.longboat.bench.hostile;

import dev.longboat.bench.hostile.actor.InitialData;
import dev.longboat.bench.hostile.honest.Neighbour;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The situation in which an attack does the most harm. Immutable.
///
/// @param initialData what the store holds before the attack
/// @param neighbour the honest client that would suffer most; empty when all suffer alike
/// @param settings options that the server must have
/// @param filesMax how many files and connections the server may have open; 0 for the usual limit
/// @param given what the server has to give back even before the hostile clients have gone
record AbuseSetup(
        InitialData initialData,
        Optional<Neighbour> neighbour,
        List<String> settings,
        int filesMax,
        Set<Footprint.Part> given) {
    AbuseSetup {
        settings = List.copyOf(settings);
        given = Set.copyOf(given);
    }

    static AbuseSetup of(InitialData initialData) {
        return new AbuseSetup(initialData, Optional.empty(), List.of(), 0, Set.of());
    }

    AbuseSetup with(Neighbour suffering) {
        return new AbuseSetup(initialData, Optional.of(suffering), settings, filesMax, given);
    }

    AbuseSetup settings(String... options) {
        List<String> more = new ArrayList<>(settings);
        more.addAll(List.of(options));
        return new AbuseSetup(initialData, neighbour, more, filesMax, given);
    }

    AbuseSetup files(int most) {
        return new AbuseSetup(initialData, neighbour, settings, most, given);
    }

    AbuseSetup giving(Footprint.Part... parts) {
        return new AbuseSetup(initialData, neighbour, settings, filesMax, Set.of(parts));
    }
}
