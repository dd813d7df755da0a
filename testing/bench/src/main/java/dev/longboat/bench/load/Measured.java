package dev.longboat.bench.load;

import java.util.List;
import org.HdrHistogram.Histogram;

/// The results of a run of a load. Histograms are in nanoseconds. Immutable by agreement: nothing
/// is recorded in its histograms any more.
///
/// @param operations how many operations were completed
/// @param seconds how long the run took
/// @param reads the latencies of reads
/// @param writes the latencies of writes
/// @param server what the process of the store used meanwhile
/// @param clients what our process used meanwhile
public record Measured(
        long operations, double seconds, Histogram reads, Histogram writes, Usage server, Usage clients) {

    /// Returns the results of a run without any operations.
    public static Measured nothing() {
        return new Measured(0, 0, new Histogram(3), new Histogram(3), Usage.NONE, Usage.NONE);
    }

    public double perSecond() {
        return operations / seconds;
    }

    /// Returns the latencies of all operations.
    public Histogram all() {
        Histogram all = reads.copy();
        all.add(writes);
        return all;
    }

    /// Returns the results of several runs of one load together. Percentiles are taken from these.
    public static Measured merged(List<Measured> runs) {
        Measured first = runs.getFirst();
        Histogram reads = first.reads.copy();
        Histogram writes = first.writes.copy();
        long operations = first.operations;
        double seconds = first.seconds;
        Usage server = first.server;
        Usage clients = first.clients;
        for (Measured run : runs.subList(1, runs.size())) {
            reads.add(run.reads);
            writes.add(run.writes);
            operations += run.operations;
            seconds += run.seconds;
            server = server.and(run.server);
            clients = clients.and(run.clients);
        }
        return new Measured(operations, seconds, reads, writes, server, clients);
    }
}
