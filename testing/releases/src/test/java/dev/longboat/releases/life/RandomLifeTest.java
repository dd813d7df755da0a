package dev.longboat.releases.life;

import dev.longboat.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A seed chooses uses that share a store, and several events in a row. It does not
/// repeat the timing of the servers.
@Tag("long")
final class RandomLifeTest {
    private static final int EVENTS = 4;

    @Test
    void everyUse_survivesEventsInARow() {
        Seeds.of(RandomLifeTest.class).runOnThreads(8, seed -> {
            Random random = new Random(seed);
            List<Use> uses = Catalog.draw(random);
            List<Cell> cells = Life.play(uses, draw(uses, random), EVENTS, random);
            System.out.println(
                    "seed " + seed + ": " + uses.stream().map(Use::name).toList() + " have passed "
                            + cells.stream().map(Cell::event).distinct().toList());
        });
    }

    /// Each event may come twice. An upgrade can only be the first.
    private static List<Event> draw(List<Use> uses, Random random) {
        List<Event> events = new ArrayList<>(Catalog.EVENTS);
        events.addAll(Catalog.EVENTS);
        events.removeIf(
                event -> uses.stream().anyMatch(use -> use.excludes(event).isPresent()));
        Collections.shuffle(events, random);
        events.subList(1, events.size()).removeIf(Upgrade.class::isInstance);
        return events;
    }
}
