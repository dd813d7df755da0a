package dev.longboat.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Sheet;
import java.io.IOException;
import java.nio.file.Files;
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
        var program = LbBench.program();
        Stream.of(Plan.BRIEF, Plan.REPORT, Plan.FULL, Plan.PERFORMANCE)
                .flatMap(List::stream)
                .flatMap(part -> Stream.of(part, part.trial()))
                .forEach(part -> assertThat(program.parseArgs((part.command() + " --resume --out=x").split(" "))
                                .hasSubcommand())
                        .isTrue());
    }

    @Test
    void part_isParsedLikeATypedCommand() throws IOException {
        Plan.Part lowerCase = new Plan.Part("kubernetes --scenes=filled --help", 1);

        assertThat(AllExperiments.run(lowerCase, new Results(directory))).isZero();
    }

    @Test
    void partsThatAreDone_areNotRunAgain() throws IOException {
        Results results = new Results(directory);
        markDone(results, Plan.BRIEF);

        assertThat(LbBench.program().execute("all", "--out=" + directory)).isZero();

        assertThat(results.rows(Sheet.FIGURES)).isEmpty();
        assertThat(directory.resolve("report.html")).exists();
    }

    @Test
    void fullReport_isTheLongPartsAndThoseOfPerformance() throws IOException {
        Results results = new Results(directory);
        markDone(results, Plan.FULL);
        markDone(results, Plan.PERFORMANCE);

        assertThat(LbBench.program().execute("all", "--report", "--full", "--out=" + directory))
                .isZero();

        assertThat(results.rows(Sheet.FIGURES)).isEmpty();
        assertThat(LbBench.program().execute("all", "--report", "--full", "--trial", "--list"))
                .isEqualTo(2);
    }

    @Test
    void trial_leavesPagesAndRealResultsAlone() throws IOException {
        String text = "<!-- figures: restarts -->\nreal\n<!-- end of figures -->\n";
        Path page = Files.writeString(directory.resolve("page.md"), text);
        markDone(
                new Results(directory.resolve("trial")),
                Stream.concat(Plan.REPORT.stream(), Plan.PERFORMANCE.stream())
                        .map(Plan.Part::trial)
                        .toList());

        assertThat(LbBench.program().execute("all", "--report", "--trial", "--out=" + directory, "--page=" + page))
                .isZero();

        assertThat(page).hasContent(text);
        assertThat(directory.resolve("report.html")).doesNotExist();
    }

    @Test
    void partThatWouldFillTheDisk_isRefused_unlessItIsDone() throws IOException {
        Results results = new Results(directory);
        assertThatThrownBy(() -> AllExperiments.checkFreeSpace(Plan.REPORT, results, 40_000_000_000L))
                .hasMessageContainingAll("--pairs=10000000", "needs 50 GB", "40 GB free");

        markDone(results, Plan.REPORT);
        AllExperiments.checkFreeSpace(Plan.REPORT, results, 0);
    }

    @Test
    void lostWrite_staysAFailure_whenTheReportResumes() throws IOException {
        Results results = new Results(directory);
        Row count = Row.EMPTY.with("figure", "lost writes and wrong answers").with("amount", 0);
        results.append(
                Sheet.CORRECTNESS,
                Stream.of("crash", "demo", "check")
                        .map(job -> count.with("job", job))
                        .toList());
        String[] command = {"correctness", "--resume", "--out=" + directory};
        assertThat(LbBench.program().execute(command)).isZero();

        results.append(Sheet.CORRECTNESS, List.of(count.with("job", "crash").with("amount", 1)));

        assertThat(LbBench.program().execute(command)).isOne();
    }

    private static void markDone(Results results, List<Plan.Part> parts) throws IOException {
        results.append(
                Sheet.PARTS,
                parts.stream()
                        .map(part -> Row.EMPTY
                                .with("command", part.command().replace(',', '+'))
                                .with("seconds", 1))
                        .toList());
    }

    @Test
    void pageThatIsMissing_isRefusedBeforeAnythingRuns() {
        assertThat(LbBench.program().execute("all", "--out=" + directory, "--page=" + directory.resolve("no.md")))
                .isEqualTo(2);
        assertThat(directory).isEmptyDirectory();
    }
}
