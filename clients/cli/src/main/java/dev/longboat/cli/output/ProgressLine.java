package dev.longboat.cli.output;

import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.client.Progress;
import java.io.PrintStream;

/// Shows the progress of a long transfer on a terminal, in one line that is overwritten. Confined
/// to the main thread.
public final class ProgressLine implements Progress, AutoCloseable {
    /// How many more bytes must have moved before the line changes.
    private static final long STEP_BYTES = 1 << 20;

    private final PrintStream err;
    private final Words words;
    private long shownBytes;

    public ProgressLine(ProcessEnvironment here) {
        this.err = here.err();
        this.words = here.words();
    }

    @Override
    public void moved(long bytesDone, long bytesTotal) {
        if (bytesDone < shownBytes + STEP_BYTES) {
            return;
        }
        shownBytes = bytesDone;
        String done = ByteCount.of(bytesDone);
        long percent = bytesDone * 100 / Math.max(1, bytesTotal);
        String line = bytesTotal < 0 ? done : words.told("%s of %s, %d %%", done, ByteCount.of(bytesTotal), percent);
        err.print("\r\033[K" + line);
        err.flush();
    }

    /// Clears the line.
    @Override
    public void close() {
        if (shownBytes > 0) {
            err.print("\r\033[K");
            err.flush();
        }
    }
}
