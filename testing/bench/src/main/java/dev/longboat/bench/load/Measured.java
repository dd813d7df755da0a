package dev.longboat.bench.load;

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

    /// Returns the latencies of all operations.
    public Histogram all() {
        return sum(reads, writes);
    }

    /// Returns the results of this run and a later one together. Percentiles are taken from these.
    public Measured and(Measured later) {
        return new Measured(
                operations + later.operations,
                seconds + later.seconds,
                sum(reads, later.reads),
                sum(writes, later.writes),
                server.and(later.server),
                clients.and(later.clients));
    }

    private static Histogram sum(Histogram one, Histogram other) {
        Histogram sum = one.copy();
        sum.add(other);
        return sum;
    }
}
