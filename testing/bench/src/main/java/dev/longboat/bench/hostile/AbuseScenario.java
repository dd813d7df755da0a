package dev.longboat.bench.hostile;

import dev.longboat.bench.hostile.honest.Neighbour;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/// One round of a [HostileLab], as drawn from a seed. Immutable.
///
/// @param intensity how much each hostile client does
/// @param heap the size of the server's heap, in the form that its launcher takes
/// @param settings the options of the server
/// @param neighbours the honest clients besides the `PairChecker`s
/// @param clientSeed the seed for what the checkers do
record AbuseScenario(
        AbuseKind abuseKind,
        Intensity intensity,
        String heap,
        List<String> settings,
        Set<Neighbour> neighbours,
        long clientSeed) {
    private static final List<String> RETENTIONS = List.of("all", "newest-1", "newest-3", "1h");

    AbuseScenario {
        settings = List.copyOf(settings);
        neighbours = Set.copyOf(neighbours);
    }

    /// Draws this many rounds. Every kind of abuse comes once, in random order, before any
    /// comes again.
    ///
    /// @param choices the kinds to draw from
    /// @param heaps the sizes of the server's heap to draw from
    static List<AbuseScenario> draw(long seed, int count, List<AbuseKind> choices, List<String> heaps) {
        Random random = new Random(seed);
        List<AbuseScenario> scenarios = new ArrayList<>();
        while (scenarios.size() < count) {
            List<AbuseKind> order = new ArrayList<>(choices);
            Collections.shuffle(order, random);
            order.forEach(abuseKind -> scenarios.add(draw(abuseKind, heaps, random)));
        }
        return List.copyOf(scenarios.subList(0, count));
    }

    private static AbuseScenario draw(AbuseKind abuseKind, List<String> heaps, Random random) {
        AbuseSetup setup = abuseKind.setup();
        List<String> settings = new ArrayList<>(setup.settings());
        String retention = "--retention=" + RETENTIONS.get(random.nextInt(RETENTIONS.size()));
        if (settings.stream().noneMatch(setting -> setting.startsWith("--retention="))) {
            settings.add(retention);
        }
        Set<Neighbour> neighbours = EnumSet.of(Neighbour.PULSE, Neighbour.FOLLOWER);
        Neighbour any = Neighbour.ALL.get(random.nextInt(Neighbour.ALL.size()));
        neighbours.add(setup.neighbour().orElse(any));
        return new AbuseScenario(
                abuseKind,
                abuseKind.scale().draw(random),
                heaps.get(random.nextInt(heaps.size())),
                settings,
                neighbours,
                random.nextLong());
    }

    /// Returns the names of those choices that none of these scenarios has drawn.
    static List<String> notTried(List<AbuseKind> choices, List<AbuseScenario> scenarios) {
        return choices.stream()
                .filter(choice -> scenarios.stream()
                        .noneMatch(scenario -> scenario.abuseKind().equals(choice)))
                .map(AbuseKind::name)
                .toList();
    }

    /// Returns what the server has to give back after the hostile clients have gone.
    Set<Footprint.Part> givenAfterwards() {
        Set<Footprint.Part> parts = EnumSet.of(Footprint.Part.HEAP, Footprint.Part.HANDLES);
        if (settings.contains("--retention=newest-1")) {
            parts.add(Footprint.Part.DISK);
        }
        return parts;
    }
}
