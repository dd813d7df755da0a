package dev.longboat.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The recipe for a leaked secret works on real files.
final class VacuumVerbTest {
    private static final String SECRET = "LEAKED123";

    @Test
    @Tag("ci")
    void purgedValue_isInNoNewBackup_andInNoFileAfterAVacuum(@TempDir Path directory) throws Exception {
        String backup = directory.resolve("backup").toString();
        ServedStore served = new ServedStore(directory.resolve("data"), StoreOptions.tiny());
        try {
            served.store().put("token", SECRET);
            assertThat(served.lbclient("purge", "token")).isZero();
            assertThat(served.lbclient("backup", "--to", backup)).isZero();
            assertThat(leaks(Path.of(backup))).isFalse();

            assertThat(served.lbclient("vacuum")).isZero();

            assertThat(served.out()).contains("nodes=1", "vacuumed=1");
            assertThat(served.lbclient("backup", "--to", backup, "--incremental"))
                    .isZero();
        } finally {
            served.close();
        }
        assertThat(leaks(directory)).isFalse();
    }

    @Test
    void erasedValue_isInNoFileAfterAVacuum_andTheOtherVersionsStay(@TempDir Path directory) throws Exception {
        ServedStore served = new ServedStore(directory.resolve("data"), StoreOptions.tiny());
        try {
            served.store().put("config", "good");
            served.store().put("config", SECRET);
            assertThat(served.lbclient("undo", "3")).isZero();
            assertThat(leaks(directory.resolve("data/journal"))).isTrue();

            assertThat(served.lbclient("erase", "config", "--rev", "3")).isZero();
            assertThat(served.lbclient("vacuum")).isZero();

            assertThat(served.lbclient("history", "config")).isZero();
            assertThat(served.out()).isEqualTo("config\tgood\n".repeat(2));
        } finally {
            served.close();
        }
        assertThat(leaks(directory)).isFalse();
    }

    private static boolean leaks(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, ISO_8859_1).contains(SECRET)) {
                    return true;
                }
            }
            return false;
        }
    }
}
