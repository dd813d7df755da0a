package dev.longboat.bench.calls;

import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Tables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Makes the tables of the calls: the medians of the runs, beside those of the peers. Immutable;
/// holds no state.
public final class CallsTable {
    private static final int GAPS = 10;

    /// The runs of a job through one of our interfaces, and those of the peer. Immutable.
    private record Line(Rows ours, Rows theirs) {
        boolean isCommand() {
            return ours.first().has("system", Commands.LBCLIENT);
        }

        /// Returns how many times as fast as the peer we are; 0 without a peer.
        double ratio() {
            if (theirs.isEmpty()) {
                return 0;
            }
            return isCommand()
                    ? theirs.median("call_ms") / ours.median("call_ms")
                    : ours.median("per_second") / theirs.median("per_second");
        }

        String name() {
            Row row = ours.first();
            String shape = isCommand()
                    ? (row.has("pairs", 1) ? "" : ", " + Tables.count(row.whole("pairs")))
                    : ", " + row.text("clients") + " × " + row.text("value_bytes") + " B";
            return row.text("job") + shape + ", " + row.text("system")
                    + (theirs.isEmpty() ? "" : "; " + theirs.first().text("system"));
        }

        /// Returns the name, both figures of a column, a ratio, and those of further columns.
        List<String> cells(String column, double ratio, String... more) {
            String times = ratio > 0 && Double.isFinite(ratio) ? Tables.number(ratio) : "";
            List<String> cells = new ArrayList<>(List.of(name()));
            cells.addAll(both(column));
            cells.add(times);
            Stream.of(more).map(this::both).forEach(cells::addAll);
            return cells;
        }

        private List<String> both(String column) {
            return Stream.of(ours, theirs)
                    .map(runs ->
                            runs.median(column) == 0 ? "" : runs.spread(column).text())
                    .toList();
        }
    }

    private CallsTable() {}

    /// Returns the tables of all calls, of all commands, and of the worst gaps to the peers.
    static List<Grid> all(Rows figures) {
        List<List<String>> gaps = lines(figures)
                .filter(line -> line.ratio() > 0)
                .sorted(Comparator.comparingDouble(Line::ratio))
                .limit(GAPS)
                .map(line -> List.of(line.name(), Tables.number(line.ratio())))
                .toList();
        return Stream.of(
                        calls(figures),
                        commands(figures),
                        new Grid(List.of("worst gaps", "times the peer's speed"), gaps))
                .filter(table -> !table.rows().isEmpty())
                .toList();
    }

    /// Returns the rates of the calls, each named with its callers and the length of its values.
    public static Grid calls(Rows figures) {
        return new Grid(
                List.of("job, interface; peer", "per second", "peer, per second", "ratio", "p99 ms", "peer, p99 ms"),
                lines(figures)
                        .filter(line -> !line.isCommand())
                        .map(line -> line.cells("per_second", line.ratio(), "call_ms"))
                        .toList());
    }

    /// Returns the times of the commands.
    public static Grid commands(Rows figures) {
        return new Grid(
                List.of("command, pairs; peer", "ms", "peer, ms", "times the peer's time"),
                lines(figures)
                        .filter(Line::isCommand)
                        .map(line -> line.cells("call_ms", 1 / line.ratio()))
                        .toList());
    }

    private static Stream<Line> lines(Rows figures) {
        List<String> shape = List.of("job", "clients", "value_bytes", "pairs");
        return figures.by(row -> shape.stream().map(row::text).toList().toString()).values().stream()
                .flatMap(CallsTable::linesOfJob);
    }

    private static Stream<Line> linesOfJob(Rows job) {
        Stream<Line> calls = Stream.of(Api.values())
                .flatMap(api ->
                        api.peer().stream().map(peer -> new Line(job.where("system", api), job.where("system", peer))));
        Line command = new Line(
                job.where("system", Commands.LBCLIENT), job.where(row -> !row.has("system", Commands.LBCLIENT)));
        return Stream.concat(calls, Stream.of(command))
                .filter(line -> !line.ours().isEmpty());
    }
}
