package dev.longboat.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.SimDisk;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Looks at folders: at their trees, their timelines, and what a revert would do to them.
final class FolderAnswersTest {
    private final OpenConsole console =
            new OpenConsole(new SimDisk(), StoreOptions.defaults().withMemoryBytes(32 << 20));
    private final Caller page = console.anybody();

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void folderWithAPlusInItsName_canBeOpened() {
        console.store.put("c++/a", "1");
        assertThat(page.get("/tree", "open", "c++/").at("/rows/1/key")).isEqualTo("c++/a");
    }

    @Test
    void treeOfTooManyKeys_saysThatThereAreMore() {
        console.putMany("a/", 201);
        assertThat(page.get("/tree", "open", "a/").at("/rows/201"))
                .isEqualTo("{\"prefix\":\"a/\",\"depth\":1,\"more\":true}");
    }

    @Test
    void treeOfTooLongKeys_saysThatThereAreMore() {
        console.putMany("\0".repeat(60_000), 9);
        assertThat(page.get("/tree").at("/rows/8/more")).isEqualTo("true");
    }

    @Test
    void preview_tellsWhatWouldHappenToEachKey() {
        String then = "r" + console.putMany("a/", 2);
        console.store.delete("a/0");
        console.store.put("a/1", "other");
        console.store.put("a/2", "new");
        assertThat(page.get("/revert", "prefix", "a/", "at", then).document().findValuesAsString("kind"))
                .containsExactly("created", "changed", "deleted");
    }

    @Test
    @Tag("ci")
    void timelineOfVeryManyChanges_saysThatItIsEstimated() {
        IntStream.range(0, 60).forEach(i -> console.putMany("a/" + i + "/", 1000));
        long end = console.store.put("b/0", "v").stampMs() + 1;
        assertThat(page.get("/timeline", "prefix", "a/", "to_ms", end).at("/estimated"))
                .isEqualTo("true");
        assertThat(page.get("/timeline", "prefix", "b/", "to_ms", end).at("/estimated"))
                .isEmpty();
    }
}
