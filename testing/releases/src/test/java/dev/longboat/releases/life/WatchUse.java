package dev.longboat.releases.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Watch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.client.LongboatException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// One watch stays open through all events, and another resumes from a revision that it has stored.
/// Immutable.
record WatchUse() implements Use {
    @Override
    public String name() {
        return "watches";
    }

    @Override
    public Check work(Deployment store, Round round) throws Exception {
        String prefix = round.prefix("watched");
        Watch open = store.lastingClient().watchForever(WatchQuery.prefix(prefix));
        long seen = store.client().put(prefix + "a", "1").revision();
        store.client().put(prefix + "b", "2");
        store.client().delete(prefix + "a");
        assertThat(read(open, 3)).containsExactly("1", "2", "deleted");
        List<String> since = new ArrayList<>(List.of("2", "deleted"));
        Set<Watch> ended = new HashSet<>();
        int jumps = store.fate().jumps();
        return (cell, pass) -> {
            Fate fate = store.fate();
            since.add("pass " + pass);
            store.client().put(prefix + "b", since.getLast());
            try (Watch resumed = store.client().watch(WatchQuery.prefix(prefix).from(seen + 1))) {
                assertThat(read(resumed, since.size())).isEqualTo(since);
            } catch (LongboatException e) {
                excuse(cell, e, fate.isTrimmed(seen), fate.isLost(round));
            }
            try {
                if (ended.isEmpty()) {
                    assertThat(read(open, 1)).containsExactly(since.getLast());
                    assertThat(fate.isLost(round))
                            .as("a watch goes on after changes that are lost")
                            .isFalse();
                }
            } catch (LongboatException e) {
                // It may have been told of progress up to a revision that no backup has.
                excuse(cell, e, fate.isTrimmed(open.revision()), fate.jumps() > jumps);
                ended.add(open);
            }
        };
    }

    private static void excuse(Cell cell, LongboatException error, boolean isTrimmed, boolean isSkipped) {
        if (isTrimmed && error.reason().equals("REVISION_TRIMMED")) {
            cell.refused(Reason.BELOW_THE_HORIZON);
        } else if (isSkipped && error.reason().equals("REVISION_LOST")) {
            cell.refused(Reason.SKIPPED_REVISION);
        } else {
            throw error;
        }
    }

    private static List<String> read(Watch watch, int count) throws Exception {
        return Waits.bounded(() -> {
            List<String> values = new ArrayList<>();
            while (values.size() < count) {
                watch.next()
                        .events()
                        .forEach(event -> values.add(
                                event instanceof WatchEvent.Put put
                                        ? put.now().value().text()
                                        : "deleted"));
            }
            return values;
        });
    }
}
