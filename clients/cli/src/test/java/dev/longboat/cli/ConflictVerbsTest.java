package dev.longboat.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.site.SiteStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// People see the losers of a key below its history, and programs get only the history (L1). The
/// store is a real one, into which the test merges another site's put.
final class ConflictVerbsTest {
    private static final String LOSERS = "Lost in a conflict";

    private final ServedStore served;

    ConflictVerbsTest(@TempDir Path directory) throws IOException {
        served = new ServedStore(directory, StoreOptions.tiny());
        var _ = SiteStore.begin(served.store(), "bergen");
        served.store().put("price", "twelve");
        Update update = new Update(Key.of("price"), Update.Kind.PUT, new Rank(1, 1000, "oslo", 1), "eva (oslo)");
        served.store()
                .commit(Transaction.of(new Operation.Merge(update, NewValue.of("eleven".getBytes(UTF_8)), 0))
                        .by(SiteStore.authorOf(update, "oslo")));
    }

    @AfterEach
    void close() throws InterruptedException {
        served.close();
    }

    private String run(String line) {
        int code = served.lbclient(line.split(" ", -1));
        assertThat(code).as(served.err()).isZero();
        return served.out();
    }

    @Test
    void history_forPeople_endsWithTheLosers() {
        assertThat(run("history price -o table")).contains("twelve").endsWith("""

                Lost in a conflict (see lbclient site bring-back):
                ORDINAL  SITE  TIME                 AUTHOR      VALUE
                1        oslo  1970-01-01 00:00:01  eva (oslo)  eleven
                """);
        assertThat(run("history price -o table --keys-only")).contains(LOSERS).doesNotContain("eleven");
    }

    @Test
    void history_forProgramsOrOfThePast_hasNoLosers() {
        assertThat(run("history price -o json")).doesNotContain("eleven");
        assertThat(run("history price -o csv")).doesNotContain("eleven");
        assertThat(run("history price -o table --at-rev " + served.store().revision()))
                .doesNotContain(LOSERS);
    }

    @Test
    void keyWithADeadlineAtAnotherSite_isShownAndExportedWithIt() {
        long deadline = System.currentTimeMillis() + 3_600_000;
        Optional<Operation.Grant> lease = Optional.of(new Operation.Grant(7, 7_200_000));
        Update put =
                new Update(Key.of("code"), Update.Kind.PUT, new Rank(1, 1000, "oslo", 1), "(oslo)", lease, deadline);
        served.store()
                .commit(Transaction.of(new Operation.Merge(put, NewValue.of("7".getBytes(UTF_8)), 0))
                        .by(SiteStore.authorOf(put, "oslo")));

        assertThat(run("ttl code -o json")).containsPattern("\"remaining_ms\":3[0-9]{6},.*oslo");
        assertThat(run("export code -o ndjson")).contains("\"expires_ms\":" + deadline);
        assertThat(run("export  -o csv")).contains("code,7,,," + deadline, "price,twelve,,,,");
        assertThat(run("export code --without-ttl")).doesNotContain("expires_ms");
    }

    @Test
    void loser_isBroughtBack_andThatIsUndone() {
        assertThat(run("site conflicts")).contains("won\tbergen", "lost\toslo");

        assertThat(run("site bring-back price oslo -o json")).contains("\"ordinal\":2");
        assertThat(run("get price")).isEqualTo("eleven");

        var _ = run("undo " + served.store().revision());
        assertThat(run("get price")).isEqualTo("twelve");
    }

    @Test
    void bringBack_ofOrdinalZero_isRefused() {
        int code = served.lbclient("site", "bring-back", "price", "oslo", "--ordinal", "0");

        assertThat(run("get price")).isEqualTo("twelve");
        assertThat(code).isEqualTo(2);
    }
}
