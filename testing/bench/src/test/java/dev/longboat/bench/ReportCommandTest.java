package dev.longboat.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.load.Measured;
import dev.longboat.bench.load.Usage;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.ExperimentNames;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Results;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.imageio.ImageIO;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that figures are turned into charts, into a page that needs no other file, and into the
/// tables of an existing page.
final class ReportCommandTest {
    private static final int BLUE = 0x1f5fbf;

    @TempDir
    private Path directory = Path.of("none");

    @Test
    @Tag("ci")
    void figures_becomePlotsAndPages() throws IOException {
        Results results = new Results(directory.resolve("results"));
        for (int clients : new int[] {1, 8}) {
            Histogram reads = new Histogram(3);
            reads.recordValueWithCount(200_000, 1000L * clients);
            Measured measured = new Measured(1000L * clients, 1, reads, new Histogram(3), Usage.NONE, Usage.NONE);
            Workload workload = Workload.of(10, 4096).withClients(clients);
            results.add(Results.cell(ExperimentNames.SCALE, "longboat", workload), List.of(measured));
        }
        Path page = directory.resolve("page.md");
        Files.writeString(page, """
                # Ours

                <!-- figures: plot scale-100r -->
                <!-- end of figures -->

                [a page](other.md) [the world](https://example.org/)
                """);

        ReportCommand.make(results, List.of(page));

        assertThat(longboatsPixels(results.directory().resolve("plots/scale-100r.png")))
                .isGreaterThan(500);
        assertThat(Files.readString(results.directory().resolve("report.html")))
                .contains("<td>4 KiB, 100 % reads, 8 clients</td>", "src=\"data:image/png;base64,")
                .doesNotContain("src=\"plots", "href=");
        assertThat(Files.readString(page)).contains("](results/plots/scale-100r.png)");
        assertThat(Files.readString(results.directory().resolve("paper.html")))
                .contains("src=\"data:image/png;base64,", "href=\"https://example.org/\"")
                .doesNotContain("other.md");
        assertThat(Files.readAllBytes(results.directory().resolve("paper.pdf")))
                .startsWith("%PDF-".getBytes(StandardCharsets.US_ASCII))
                .hasSizeGreaterThan(1000);
    }

    /// A headline figure is found by its labels, so a new label would silently drop its row.
    @Test
    @Tag("ci")
    void readme_hasTheHeadlineOfTheKeptResults() throws IOException {
        Grid headline = Objects.requireNonNull(
                ReportCommand.tables(new Results(Path.of("results/report"))).get("headline"));

        assertThat(headline.rows()).hasSizeGreaterThanOrEqualTo(11);
        assertThat(Files.readString(Path.of("../../README.md"))).contains(headline.markdown());
    }

    private static int longboatsPixels(Path picture) throws IOException {
        BufferedImage image = ImageIO.read(picture.toFile());
        int blue = 0;
        for (int i = 0; i < image.getWidth() * image.getHeight(); i++) {
            blue += (image.getRGB(i % image.getWidth(), i / image.getWidth()) & 0xffffff) == BLUE ? 1 : 0;
        }
        return blue;
    }

    @Test
    void tablesOfAPage_areReplacedAndTheRestIsNot() {
        String page = """
                before
                <!-- figures: loads -->
                old | table
                <!-- end of figures -->
                after
                <!-- figures: none -->
                <!-- end of figures -->
                """;
        Grid grid = new Grid(List.of("load", "time"), List.of(List.of("a", "$1")));
        assertThat(grid.markdown()).containsExactly("| load | time |", "| --- | ---: |", "| a | $1 |");
        Map<String, List<String>> figures = Map.of("loads", grid.markdown());
        String filled = ReportCommand.filled(page, figures);
        assertThat(filled)
                .startsWith("before\n")
                .contains(String.join("\n", grid.markdown()), "\nafter\n", "Not measured.")
                .doesNotContain("old | table");
        assertThat(ReportCommand.filled(filled, figures)).isEqualTo(filled);
    }
}
