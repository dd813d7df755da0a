package dev.longboat.bench;

import com.google.gson.GsonBuilder;
import dev.longboat.bench.batches.BatchTable;
import dev.longboat.bench.calls.CallsTable;
import dev.longboat.bench.etcd.AgedExperiment;
import dev.longboat.bench.etcd.KubernetesExperiment;
import dev.longboat.bench.etcd.QuietExperiment;
import dev.longboat.bench.results.Charts;
import dev.longboat.bench.results.ExperimentNames;
import dev.longboat.bench.results.Facts;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Headline;
import dev.longboat.bench.results.Paper;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.results.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Makes charts, pages and tables from figures that were kept. Confined to the main thread.
@Command(
        name = "report",
        description = "Makes plots (PNG), report.html and report.json from the figures in a directory.")
final class ReportCommand implements Callable<Integer> {
    /// A part of a page that is replaced by the table or chart that its first line names.
    private static final Pattern PLACE =
            Pattern.compile("<!-- figures: ([^>]+) -->\n.*?<!-- end of figures -->", Pattern.DOTALL);

    @Option(names = "--in", paramLabel = "DIR", description = "Where the figures are (default ${DEFAULT-VALUE}).")
    private Path in = Path.of("target", "bench");

    @Option(
            names = "--page",
            paramLabel = "FILE",
            description = "A Markdown page: the tables and plots between its lines '<!-- figures: NAME -->' and"
                    + " '<!-- end of figures -->' are replaced; paper.html and paper.pdf are made of it. May be"
                    + " given again; the paper is then made of the first.")
    private List<Path> pages = List.of();

    @Override
    public Integer call() throws IOException {
        checkPages(pages);
        make(new Results(in), pages);
        return 0;
    }

    /// Refuses pages that cannot be filled, before any work is done.
    static void checkPages(List<Path> pages) {
        for (Path page : pages) {
            if (!Files.isRegularFile(page) || !Files.isWritable(page)) {
                throw new IllegalArgumentException("--page: " + page + " is not a file that can be written");
            }
        }
    }

    /// Makes all charts and pages anew.
    ///
    /// @param pages the pages whose tables are filled; the first becomes the paper
    static void make(Results results, List<Path> pages) throws IOException {
        Path directory = results.directory();
        Path plots = directory.resolve("plots");
        Map<String, String> titles = Charts.draw(results, plots);
        Map<String, Grid> tables = tables(results);
        Map<String, String> facts = Facts.read(directory);
        Path html = directory.resolve("report.html");
        Files.writeString(html, Paper.html(report(facts, titles, tables), directory));
        Files.writeString(
                directory.resolve("report.json"),
                new GsonBuilder().setPrettyPrinting().create().toJson(Map.of("facts", facts, "tables", tables)));
        System.out.println(titles.size() + " plots in " + plots + ", all on one page in " + html);
        for (Path page : pages) {
            Map<String, List<String>> figures = new LinkedHashMap<>();
            tables.forEach((name, table) -> figures.put(name, table.markdown()));
            Path way = page.toAbsolutePath().resolveSibling("").relativize(plots.toAbsolutePath());
            titles.forEach((name, title) -> figures.put("plot " + name, List.of(picture(title, way, name))));
            Files.writeString(page, filled(Files.readString(page), figures));
        }
        if (!pages.isEmpty()) {
            Paper.make(pages.getFirst(), directory);
        }
    }

    /// Returns all tables for which there are results, by the names that the pages use.
    static Map<String, Grid> tables(Results results) throws IOException {
        Map<String, Grid> tables = new LinkedHashMap<>(Tables.all(results));
        tables.put(
                "small pairs",
                BatchTable.summary(results.rows(Sheet.BATCHES).where("experiment", ExperimentNames.BATCHES)));
        tables.put("everyday calls", CallsTable.calls(results.rows(Sheet.CALLS)));
        tables.put("commands", CallsTable.commands(results.rows(Sheet.CALLS)));
        tables.put(AgedExperiment.NAME, AgedExperiment.warmTable(results.rows(Sheet.AGED)));
        tables.put(AgedExperiment.NAME + ": restarted", AgedExperiment.restartedTable(results.rows(Sheet.AGED)));
        tables.put(CorrectnessCommand.NAME, CorrectnessCommand.table(results.rows(Sheet.CORRECTNESS)));
        tables.put(QuietExperiment.NAME, QuietExperiment.table(results.rows(Sheet.QUIET)));
        tables.put(KubernetesExperiment.NAME, KubernetesExperiment.table(results.rows(Sheet.KUBERNETES)));
        tables.put("headline", Headline.of(tables));
        tables.values().removeIf(table -> table.rows().isEmpty());
        return tables;
    }

    private static String report(Map<String, String> facts, Map<String, String> titles, Map<String, Grid> tables) {
        Grid known = Grid.of("fact", facts, List.of(new Grid.Column<>("", fact -> fact)));
        List<String> lines = new ArrayList<>(List.of("# Longboat: the experiments", ""));
        lines.addAll(known.markdown());
        titles.forEach((name, title) -> lines.add("\n" + picture(title, Path.of("plots"), name)));
        tables.forEach((name, table) -> lines.add("\n## " + name + "\n\n" + String.join("\n", table.markdown())));
        return String.join("\n", lines);
    }

    private static String picture(String title, Path plots, String name) {
        return "![" + title + "](" + plots.resolve(name + ".png") + ")";
    }

    /// Returns a page with its tables and charts filled in.
    ///
    /// @param figures the lines of each table and chart, by the names that the page uses
    static String filled(String page, Map<String, List<String>> figures) {
        return PLACE.matcher(page).replaceAll(place -> {
            String name = place.group(1);
            String body = String.join("\n", figures.getOrDefault(name, List.of("Not measured.")));
            return Matcher.quoteReplacement(
                    "<!-- figures: " + name + " -->\n\n" + body + "\n\n<!-- end of figures -->");
        });
    }
}
