package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Goal: only the named thread gets a lower priority.
/// Method: two threads, and what Linux says of each.
@EnabledOnOs(OS.LINUX)
final class CompilerPriorityTest {
    @Test
    void renice_changesTheNamedThread_andNoOther() throws Exception {
        try (ExecutorService named = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("C9 (odd) thread").factory())) {
            int before = named.submit(CompilerPriorityTest::ownNice).get();

            assertThat(CompilerPriority.renice("C9 ", 1)).isEqualTo(before < 19);

            assertThat(named.submit(CompilerPriorityTest::ownNice).get()).isEqualTo(Math.min(19, before + 1));
            assertThat(ownNice()).isEqualTo(before);

            int lowered = named.submit(CompilerPriorityTest::ownNice).get();
            boolean isRaised = CompilerPriority.renice("C9 ", -1);
            assertThat(named.submit(CompilerPriorityTest::ownNice).get()).isEqualTo(isRaised ? lowered - 1 : lowered);
        }
    }

    /// By proc(5), the nice value is field 19.
    private static int ownNice() throws IOException {
        String stat = Files.readString(Path.of("/proc/thread-self/stat")).replaceFirst("\\(.*\\)", "name");
        return Integer.parseInt(stat.split(" ", -1)[18]);
    }
}
