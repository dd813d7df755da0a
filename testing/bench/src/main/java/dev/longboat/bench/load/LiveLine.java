package dev.longboat.bench.load;

import java.io.Console;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/// The line at the bottom of a terminal that shows the progress of a run. Without a terminal it
/// prints a line every ten seconds. Confined to the thread that measures.
public final class LiveLine {
    private static final int WIDTH = 100;
    private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long REDRAW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final PrintStream out;
    private final boolean isTerminal;
    private String what = "";
    private long shownNanos = System.nanoTime();

    public LiveLine(PrintStream out, boolean isTerminal) {
        this.out = out;
        this.isTerminal = isTerminal;
    }

    /// Returns a line on standard error.
    public static LiveLine here() {
        return new LiveLine(
                System.err,
                Optional.ofNullable(System.console()).map(Console::isTerminal).orElse(false));
    }

    /// Sets the title of the runs that follow.
    public void begin(String title) {
        what = title;
    }

    /// Shows the newest throughput and latencies of a run.
    void show(double perSecond, Histogram nanos) {
        double p50 = nanos.getValueAtPercentile(50) / 1e3;
        double p99 = nanos.getValueAtPercentile(99) / 1e3;
        update(String.format(Locale.ROOT, "%s  %,.0f/s  p50 %,.0f us  p99 %,.0f us", what, perSecond, p50, p99));
    }

    /// Shows how far a run with a known number of operations has come.
    public void show(long done, long total) {
        update(String.format(Locale.ROOT, "%s  %,d of %,d  %d %%", what, done, total, 100 * done / total));
    }

    /// Clears the line, to make room for output that stays.
    public void end() {
        draw("");
    }

    private void update(String line) {
        if (System.nanoTime() - shownNanos >= (isTerminal ? REDRAW_NANOS : LOG_NANOS)) {
            shownNanos = System.nanoTime();
            if (isTerminal) {
                draw(line);
            } else {
                out.println(line);
            }
        }
    }

    private void draw(String line) {
        if (isTerminal) {
            out.printf("\r%-" + WIDTH + "." + WIDTH + "s\r", line);
        }
    }
}
