package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `lbclient erase` removes exactly the version that it is given.
final class EraseVerbTest {
    private final ServedStore served;

    EraseVerbTest(@TempDir Path directory) throws Exception {
        served = new ServedStore(directory.resolve("data"), StoreOptions.tiny());
        served.store().put("config", "first");
        served.store().put("config", "second");
        served.store().put("other", "x");
    }

    @AfterEach
    void close() throws Exception {
        served.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1 << 20})
    @Tag("ci")
    void versionsWithTheSameValue_areNamed_untilNoneIsLeft(int repeats, @TempDir Path directory) throws Exception {
        BackedUpStore it = new BackedUpStore(directory);
        try {
            Stream.of("LEAKED", "LEAKED", "sealed", "LEAKED")
                    .forEach(text -> it.store.put("tok", text.repeat(repeats)));

            assertThat(it.run(0, "erase tok --rev 3")).contains("same_value_revisions=2,5\n", "warning");
            assertThat(it.run(0, "erase tok --rev 5")).contains("same_value_revisions=2\n");
            assertThat(it.run(0, "erase tok --rev 2")).doesNotContain("same");
        } finally {
            it.close();
        }
    }

    @Test
    void timeThatHistoryShows_readsThatVersion() {
        assertThat(served.lbclient("set", "price", "10")).isZero();
        assertThat(served.lbclient("history", "price", "-o", "table")).isZero();
        String written = served.out().replaceFirst("(?s).*(\\d{4}-\\d\\d-\\d\\d [\\d:.]+).*", "$1");
        long stamp = served.store().get("price").orElseThrow().version().stampMs();

        assertThat(served.lbclient("get", "price", "--as-of", written)).isZero();
        assertThat(served.lbclient("get", "price", "--as-of", "" + stamp)).isZero();
        assertThat(served.lbclient("get", "price", "--as-of", "" + (stamp - 1))).isEqualTo(3);
    }

    @Test
    void erase_saysThatThePastChanges_andTrimHasItRefused() {
        assertThat(served.lbclient("erase", "config", "--rev", "2", "--dry-run"))
                .isZero();
        assertThat(served.err()).contains("had never been written");

        assertThat(served.lbclient("trim", "config")).isZero();
        assertThat(served.err()).isEmpty();
        assertThat(served.lbclient("get", "config", "--rev", "2")).isEqualTo(4);
        assertThat(served.err()).contains("VERSION_FORGOTTEN");
        assertThat(served.lbclient("export", "", "--rev", "2")).isEqualTo(4);
        assertThat(served.lbclient("revert", "config", "--rev", "2")).isEqualTo(4);
        assertThat(served.lbclient("watch", "config", "--from-rev", "2", "--count", "1"))
                .isEqualTo(4);
        assertThat(served.out()).isEmpty();
        assertThat(served.lbclient("watch", "config", "--from-rev", "2", "--count", "1", "--skip-forgotten"))
                .isZero();
        assertThat(served.lbclient("getprefix", "", "--rev", "2", "--skip-forgotten"))
                .isZero();
    }

    @Test
    void newestVersion_uncoversTheOneBefore_andTheUserIsTold() {
        assertThat(served.lbclient("erase", "config", "--rev", "3")).isZero();

        assertThat(served.out()).contains("erased_revision=3");
        assertThat(served.err()).contains("this is the newest version");
        assertThat(history()).isEqualTo("config\tfirst\n");
    }

    @Test
    void dryRun_changesNothing() {
        assertThat(served.lbclient("erase", "config", "--rev", "2", "--dry-run"))
                .isZero();

        assertThat(served.out()).contains("would_erase_revision=2");
        assertThat(served.err()).doesNotContain("newest");
        assertThat(history()).contains("first", "second");
    }

    @Test
    void versionOlderThanTheHorizon_isErased() {
        served.store().put("config", "third");
        assertThat(served.lbclient("horizon", "4")).isZero();

        assertThat(served.lbclient("erase", "config", "--rev", "3")).isZero();

        assertThat(history()).isEqualTo("config\tthird\n");
    }

    @Test
    void revisionThatWroteNoVersionOfTheKey_erasesNothing() {
        served.store().delete("config");
        for (long revision : new long[] {0, 4, 5, 99, Long.MAX_VALUE}) {
            assertThat(served.lbclient("erase", "config", "--rev", "" + revision))
                    .isEqualTo(3);
            assertThat(served.err()).contains("has no version of revision");
        }
        assertThat(served.lbclient("erase", "config")).isEqualTo(2);
        assertThat(served.lbclient("erase", "config", "--rev=-1")).isEqualTo(2);
        assertThat(history()).contains("first", "second");
    }

    private String history() {
        assertThat(served.lbclient("history", "config")).isZero();
        return served.out();
    }
}
