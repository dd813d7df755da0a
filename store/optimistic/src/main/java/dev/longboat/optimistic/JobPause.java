package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The value of a claim that no worker has, and that keeps a failed job waiting until its lease
/// ends: `pause DUE_MILLIS PROCESS THREAD`. Immutable.
///
/// The lease lets the other jobs go first, and needs no worker's clock. A worker that finds nothing
/// else to do may take the job as soon as it is due, which can be earlier.
///
/// @param dueMillis since 1970, by the clock of `process`; 0 for at once
/// @param thread 0, unless a loop of release 1.4.0 has paused the job
record JobPause(long dueMillis, String process, long thread) {
    private static final Pattern FORM = Pattern.compile("pause (\\d{1,18}) (\\p{XDigit}+) (\\d{1,18})");

    /// Returns nothing for the claim of a worker.
    static Optional<JobPause> decode(byte[] claim) {
        Matcher form = FORM.matcher(new String(claim, UTF_8));
        return form.matches()
                ? Optional.of(new JobPause(Long.parseLong(form.group(1)), form.group(2), Long.parseLong(form.group(3))))
                : Optional.empty();
    }

    byte[] encode() {
        return ("pause " + dueMillis + " " + process + " " + thread).getBytes(UTF_8);
    }

    long leftMillis() {
        return Math.max(0, dueMillis - JobOrderDriver.nowMillis());
    }

    /// Whether [#leftMillis] is right even if the clocks of the workers differ.
    boolean isExact() {
        return dueMillis == 0 || process.equals(JobOrderDriver.PROCESS);
    }

    boolean isOfLoop() {
        return thread != 0;
    }
}
