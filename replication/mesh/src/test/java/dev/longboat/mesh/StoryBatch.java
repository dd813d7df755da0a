package dev.longboat.mesh;

import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.site.SiteStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The sites `a`, `b` and `c`, which play many [ShortStory]s side by side, each on its own key.
/// Confined to the test's thread.
///
/// | word of a script | meaning |
/// |---|---|
/// | `a:put` | Every story takes this step. |
/// | `?` | Every story takes its own next step. |
/// | `sync` | The sites exchange all updates. They hear nothing of each other otherwise. |
/// | `unshare`, `share` | `b` restarts, without the keys in its share or with them. |
///
/// A revert goes back to the first step of its site that the script names, or to the empty store.
final class StoryBatch implements AutoCloseable {
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int LOOK_MILLIS = 500;
    private static final int CALM_LOOKS = 3;
    private static final int SYNC_MILLIS_MAX = 30_000;

    private static final StoreOptions ROOMY = StoreOptions.tiny().toBuilder()
            .memoryBytes(16 << 20)
            .segmentBytes(2 << 20)
            .frameBytesMax(512 << 10)
            .replayBytesMax(8 << 20)
            .blockBytes(4096)
            .tableBytesMax(1 << 20)
            .zeroAheadBytes(0)
            .ballastBytes(0)
            .memtableRowsMax(10_000)
            .build();

    private final World world = new World(1);
    private final List<SimulatedSite> sites = new ArrayList<>();
    private final SimulatedBroker broker = new SimulatedBroker(world, sites);
    private final Map<String, Long> revertRevisions = new HashMap<>();
    private final List<ShortStory> stories;
    private int ownSteps;

    StoryBatch(List<ShortStory> stories) {
        this.stories = stories;
        for (String name : NAMES) {
            sites.add(new SimulatedSite(name, world, broker, new SimulatedSite.Habits(ROOMY, MessageLimits.USUAL)));
        }
    }

    /// Plays a script between two syncs, and returns the broken promises.
    List<String> play(String script) {
        sites.forEach(SimulatedSite::start);
        sync();
        List.of(script.split(" ", -1)).forEach(this::playWord);
        sync();
        List<SiteStore> stores =
                sites.stream().map(site -> site.site().orElseThrow()).toList();
        return stories.stream()
                .flatMap(story -> story.violation(stores).stream())
                .toList();
    }

    private void playWord(String word) {
        switch (word) {
            case "sync" -> sync();
            case "unshare" -> restart(site("b"), new Share(List.of("other/")));
            case "share" -> restart(site("b"), Share.ALL);
            case "?" -> {
                take(story -> story.step(ownSteps));
                ownSteps++;
            }
            default -> {
                ShortStory.Step step = ShortStory.Step.parse(word);
                take(_ -> step);
                revertRevisions.putIfAbsent(
                        step.site(), site(step.site()).store().revision());
            }
        }
        world.pass(10); // The next step gets a later stamp.
    }

    private void take(Function<ShortStory, ShortStory.Step> choice) {
        for (ShortStory story : stories) {
            ShortStory.Step step = choice.apply(story);
            story.take(step, site(step.site()).store(), revertRevisions.getOrDefault(step.site(), 1L));
        }
    }

    private SimulatedSite site(String name) {
        return sites.get(NAMES.indexOf(name));
    }

    private void restart(SimulatedSite site, Share share) {
        site.cutPower();
        site.share(share);
        site.start();
        world.pass(LOOK_MILLIS);
    }

    /// Connects the sites until they are in step and have tidied.
    private void sync() {
        broker.mend();
        long end = world.millis() + SYNC_MILLIS_MAX;
        for (int calm = 0; calm < CALM_LOOKS; ) {
            world.require(world.millis() < end, () -> "the sites are not in step");
            List<Long> before = revisions();
            world.pass(LOOK_MILLIS);
            calm = areInStep() && before.equals(revisions()) ? calm + 1 : 0;
        }
        sites.forEach(broker::cut);
    }

    private boolean areInStep() {
        return sites.stream()
                .flatMap(site -> site.peers().stream())
                .allMatch(peer -> peer.state() == PeerStatus.State.IN_STEP);
    }

    private List<Long> revisions() {
        return sites.stream().map(site -> site.store().revision()).toList();
    }

    @Override
    public void close() {
        sites.forEach(SimulatedSite::cutPower);
    }
}
