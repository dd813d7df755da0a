package dev.longboat.bench.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.checking.Tally;
import dev.longboat.bench.hostile.actor.TargetServer;
import dev.longboat.bench.hostile.honest.Complaints;
import dev.longboat.rig.Child;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a server which ends during a scenario does not end the laboratory.
final class AbuseRunTest {
    @Test
    void serverThatHasEnded_whenItsFootprintIsTaken_isLeftForTheReport(@TempDir Path directory) throws Exception {
        AbuseScenario scenario =
                AbuseScenario.draw(1, 1, AbuseKind.ALL, List.of("1g")).getFirst();
        AbuseRun.Crowd nobody = new AbuseRun.Crowd(0, 0, Duration.ZERO, 1);
        AbuseRun abuseRun = new AbuseRun(scenario, nobody, new Complaints("test", new Tally()));
        try (TargetServer server = ended(directory)) {
            assertThat(abuseRun.besiege(server)).startsWith("beside honest clients");
        }
    }

    private static TargetServer ended(Path directory) throws IOException, InterruptedException {
        Path log = directory.resolve("log");
        Child child = new Child(List.of("true"), Map.of(), log);
        ServerProcess process = new ServerProcess(child, directory, 1, 0, "", (_, _) -> {
            throw new IOException("nobody connects");
        });
        assertThat(process.awaitEnd(Duration.ofMinutes(1))).hasValue(0);
        return new TargetServer(process, 1, 1, new ServerSettings(directory, log, Map.of(), List.of()));
    }
}
