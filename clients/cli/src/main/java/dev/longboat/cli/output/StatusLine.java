package dev.longboat.cli.output;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.ProcessEnvironment;
import java.time.Duration;

/// Shows how long work is going: on a terminal in one line that is overwritten, and elsewhere in a
/// line now and then. Confined to the main thread.
public final class StatusLine implements AutoCloseable {
    private static final String CLEAR_LINE = "\r\033[K";
    private static final long KEYS_PER_LINE_MIN = 10_000;
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

    private final ProcessEnvironment here;
    private String shown = "";
    private long shownKeys;
    private long shownNanos;

    public StatusLine(ProcessEnvironment here) {
        this.here = here;
    }

    /// Shows how many keys are done. A log gets a line for each tenth of many keys.
    public void progress(long keys, long keysTotal) {
        long step = here.errIsTerminal() ? Math.max(1, keysTotal / 200) : Math.max(KEYS_PER_LINE_MIN, keysTotal / 10);
        if (keys >= shownKeys + step) {
            shownKeys = keys;
            print(Phrase.of("%d of %d keys, %d %%", keys, keysTotal, keys * 100 / keysTotal));
        }
    }

    /// Shows a state if it has changed. A log gets at most one in ten seconds.
    public void show(Phrase state) {
        boolean isDue =
                here.errIsTerminal() || shown.isEmpty() || System.nanoTime() - shownNanos >= LOG_INTERVAL.toNanos();
        if (isDue && !state.toString().equals(shown)) {
            print(state);
        }
    }

    private void print(Phrase line) {
        shown = line.toString();
        shownNanos = System.nanoTime();
        if (here.errIsTerminal()) {
            here.err().print(CLEAR_LINE + here.words().told(line));
            here.err().flush();
        } else {
            here.say(line);
        }
    }

    /// Clears the line.
    @Override
    public void close() {
        if (!shown.isEmpty() && here.errIsTerminal()) {
            here.err().print(CLEAR_LINE);
            here.err().flush();
        }
    }
}
