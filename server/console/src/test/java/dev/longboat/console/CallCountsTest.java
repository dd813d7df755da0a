package dev.longboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Pulse;
import dev.longboat.calls.RefusedException;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.SimClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the calls of the JSON API add to the figures of the server.
final class CallCountsTest {
    @Test
    void readsAndWrites_areCounted_andLooksAtTheFiguresAreNot(@TempDir Path directory) {
        SimClock clock = new SimClock();
        try (OpenConsole console = new OpenConsole(directory, StoreOptions.tiny(), clock)) {
            CallStatistics statistics = console.resources.statistics();
            List<String> timed = new ArrayList<>();
            statistics.measure((method, status, _) -> timed.add(method + " " + status));
            Caller caller = console.anybody();

            caller.send("PUT", "/value", "key", "k", "value", "v");
            caller.get("/value", "key", "k");
            caller.send("DELETE", "/value", "key", "k");
            caller.send("POST", "/undo", "revision", 3);
            caller.get("/value", "key", "none");
            caller.get("/pulse");
            assertThatThrownBy(() -> caller.send("PUT", "/value", "key", "k", "value", "v", "if_revision", 1))
                    .isInstanceOf(RefusedException.class);
            clock.advance(Duration.ofSeconds(1));

            Pulse.Sample second = console.resources.pulse().samples().getFirst();
            assertThat(List.of(second.writes(), second.reads())).containsExactly(3L, 2L);
            assertThat(List.of(statistics.sets(), statistics.gets(), statistics.deletes(), statistics.errors()))
                    .extracting(count -> count.sum())
                    .containsExactly(1L, 2L, 1L, 1L);
            assertThat(timed)
                    .containsExactly(
                            "PUT /value OK",
                            "GET /value OK",
                            "DELETE /value OK",
                            "POST /undo OK",
                            "GET /value OK",
                            "PUT /value ABORTED");
        }
    }
}
