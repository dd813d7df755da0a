package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigListing;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the two budgets of the first release make up the budget of calls.
final class DeprecatedSettingsTest {
    private static final long MIB = 1 << 20;

    @Test
    void budgetsOfWritesAndAnswers_fromVariableAndFile_addUp(@TempDir Path directory) throws Exception {
        ServerConfig config = config(Map.of("LB_ANSWER_BUDGET", "20MiB"), file(directory, "write-budget: 40MiB"));
        assertThat(config.callBudgetBytes()).isEqualTo(60 * MIB);
        assertThat(ConfigListing.lines(config.given())).anyMatch(line -> line.startsWith("write-budget: 40MiB"));
    }

    @Test
    void onePartAlone_isAddedToTheDefaultOfTheOther() throws Exception {
        long small =
                config(Map.of("LB_WRITE_BUDGET", "16MiB"), Optional.empty()).callBudgetBytes();
        long large =
                config(Map.of("LB_WRITE_BUDGET", "48MiB"), Optional.empty()).callBudgetBytes();
        assertThat(small).isGreaterThanOrEqualTo(32 * MIB).isEqualTo(large - 32 * MIB);
    }

    @Test
    void callBudget_countsBeforeItsParts() throws Exception {
        Map<String, String> variables = Map.of("LB_WRITE_BUDGET", "40MiB", "LB_CALL_BUDGET", "24MiB");
        assertThat(config(variables, Optional.empty()).callBudgetBytes()).isEqualTo(24 * MIB);
    }

    @Test
    void partThatIsNoSize_isRefused() {
        assertThatThrownBy(() -> config(Map.of("LB_WRITE_BUDGET", "much"), Optional.empty()))
                .isInstanceOfSatisfying(
                        ConfigException.class,
                        e -> assertThat(e.faults()).singleElement().asString().contains("write-budget is \"much\""));
    }

    @Test
    void partsThatWereNotGiven_areNotListed() {
        assertThat(ConfigListing.lines(Map.of())).noneMatch(line -> line.matches("(write|answer)-budget.*"));
    }

    private static Optional<String> file(Path directory, String text) throws IOException {
        return Optional.of(Files.writeString(directory.resolve("lb.yaml"), text).toString());
    }

    private static ServerConfig config(Map<String, String> variables, Optional<String> file) throws ConfigException {
        return ConfigReading.config(ConfigReading.settings(Map.of(), variables, file, List.of()), Machine.here());
    }
}
