package dev.longboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.SimDisk;
import dev.longboat.web.WebThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Checks how the parameters of a call are understood.
final class QuestionTest {
    private final OpenConsole console =
            new OpenConsole(new SimDisk(), StoreOptions.defaults().withMemoryBytes(32 << 20));
    private final Caller page = console.anybody();

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void base64_isReadInBothAlphabets() {
        page.send("PUT", "/value", "key_base64", "+/8=", "value", "1");
        assertThat(page.get("/value", "key_base64", "-_8").at("/value")).isEqualTo("1");
    }

    @Test
    void numberAboveItsLimit_isRefused() {
        assertThatThrownBy(() -> page.get("/history", "key", "a", "limit", 1001))
                .hasMessage("limit is 1001, it must be from 1 to 1000");
    }

    @Test
    void emptyParameter_countsAsMissing_butAnEmptyMomentIsRefused() {
        console.store.put("a", "1");
        assertThat(page.get("/entries", "from", "", "exact", "").at("/rows/0/key"))
                .isEqualTo("a");
        assertThatThrownBy(() -> page.get("/value", "key", "a", "at", "")).hasMessageStartingWith("at is empty");
    }

    @Test
    void revertWithoutAMoment_isRefused() {
        assertThatThrownBy(() -> page.send("POST", "/revert", "key", "a")).hasMessageStartingWith("at is missing");
    }

    @Test
    void onlyWhatMayReadManyRows_waitsWithTheLongWork() {
        assertThat(isLongWork("/tree", "open", "a/,".repeat(18) + "b/")).isFalse();
        assertThat(isLongWork("/tree", "open", "a/,".repeat(19) + "b/")).isTrue();
        assertThat(isLongWork("/entries", "exact", "1")).isTrue();
        assertThat(isLongWork("/moment", "step", "next")).isTrue();
    }

    private boolean isLongWork(String path, String name, String value) {
        AtomicInteger turns = new AtomicInteger();
        Executor longWork = work -> {
            turns.incrementAndGet();
            work.run();
        };
        WebThreads threads = new WebThreads(Runnable::run, Runnable::run, longWork, Runnable::run);
        new Caller(console, page.connectionBudget(), page.headers(), threads).get(path, name, value);
        return turns.get() > 0;
    }
}
