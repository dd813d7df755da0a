package dev.longboat.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a long run cannot fail late on its own arguments, and does not repeat what is done.
final class PlanTest {
    @TempDir
    private Path directory = Path.of("none");

    @Test
    void everyPart_isACommandOfTheProgram() {
        Stream.of(Plan.BRIEF, Plan.LONG, Plan.REPORT, Plan.PERFORMANCE)
                .flatMap(List::stream)
                .flatMap(part -> Stream.of(part, part.trial()))
                .forEach(part -> assertThat(LbBench.program()
                                .parseArgs((part.command() + " --resume --out=x").split(" "))
                                .hasSubcommand())
                        .isTrue());
    }

    @Test
    void partsThatAreDone_areNotRunAgain() throws IOException {
        Results results = new Results(directory);
        results.append(
                Sheet.PARTS,
                Plan.BRIEF.stream()
                        .map(part -> Row.EMPTY
                                .with("command", part.command().replace(',', '+'))
                                .with("seconds", 1))
                        .toList());

        assertThat(LbBench.program().execute("all", "--out=" + directory)).isZero();

        assertThat(results.rows(Sheet.FIGURES)).isEmpty();
        assertThat(directory.resolve("report.html")).exists();
    }

    @Test
    void pageThatIsMissing_isRefusedBeforeAnythingRuns() {
        assertThat(LbBench.program().execute("all", "--out=" + directory, "--page=" + directory.resolve("no.md")))
                .isEqualTo(2);
        assertThat(directory).isEmptyDirectory();
    }
}
