package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a queue stores about the tries of a job. Immutable.
///
/// ```text
/// LOOP_TRIES REASON
/// LOOP_TRIES [TRIES,CRASHES,DEFERRALS,DOUBTS,REFUSED_MILLIS] REASON
/// ```
///
/// Release 1.3.0 writes the first form, and reads the brackets of the second as a part of the
/// reason. It so never sees the many tries of `startWorkers`, and still runs such a job.
///
/// @param loopTries the tries by `claim` and `runNext`
/// @param tries those and the tries by `startWorkers`
/// @param crashes the tries in a row whose end no worker has reported, a running one included
/// @param deferrals the runs in a row that have failed because the store was away or full
/// @param doubts the runs that have cost no try although the job may have been at fault
/// @param refusedMillis when a codec first refused it, since 1970; 0 if it was claimed since
record JobState(int loopTries, int tries, int crashes, int deferrals, int doubts, long refusedMillis, String reason) {
    static final JobState NEW = plain(0, "");

    private static final String WORKER_LOST = "its worker has died, was closed, or has lost the store";
    private static final int DOUBTS_MAX = 3;
    private static final int REASON_CHARS_MAX = 1000;
    private static final Pattern FORM =
            Pattern.compile("(?s)(\\d{1,9}) ?(?:\\[(\\d{1,9}),(\\d{1,9}),(\\d{1,9}),(\\d{1,9}),(\\d{1,18})] ?)?(.*)");

    JobState {
        reason =
                reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX)).stripTrailing();
    }

    static JobState plain(int tries, String reason) {
        return new JobState(tries, tries, tries > 0 && reason.isBlank() ? 1 : 0, 0, 0, 0, reason);
    }

    /// A state that somebody has overwritten counts as new, so that it stops no worker.
    static JobState decode(byte[] bytes) {
        if (bytes.length == 1 && bytes[0] == '0') {
            return NEW;
        }
        Matcher form = FORM.matcher(new String(bytes, UTF_8));
        if (!form.matches()) {
            return NEW;
        } else if (form.group(2) == null) {
            return plain(Integer.parseInt(form.group(1)), form.group(7));
        }
        return new JobState(
                Integer.parseInt(form.group(1)),
                Integer.parseInt(form.group(2)),
                Integer.parseInt(form.group(3)),
                Integer.parseInt(form.group(4)),
                Integer.parseInt(form.group(5)),
                Long.parseLong(form.group(6)),
                form.group(7));
    }

    /// Uses the first form wherever that says the same.
    byte[] encode() {
        byte[] plain = (loopTries + " " + reason).strip().getBytes(UTF_8);
        return tries == loopTries && (equals(NEW) || decode(plain).equals(this))
                ? plain
                : (loopTries + " [" + tries + "," + crashes + "," + deferrals + "," + doubts + "," + refusedMillis
                                + "] " + reason)
                        .strip()
                        .getBytes(UTF_8);
    }

    /// Returns the reason of a job that no worker has.
    String explanation() {
        return crashes > 0 && reason.isEmpty() ? WORKER_LOST : reason;
    }

    /// A claim counts as a crash until its worker reports something else.
    JobState claimed(boolean isByLoop) {
        return new JobState(loopTries + (isByLoop ? 1 : 0), tries + 1, crashes + 1, 0, doubts, 0, "");
    }

    JobState failed(String why) {
        return new JobState(loopTries, tries, 0, 0, doubts, 0, why);
    }

    JobState deferred(String why) {
        return new JobState(loopTries, tries, crashes, deferrals + 1, doubts, 0, why);
    }

    /// Gives the job the benefit of the doubt; empty if it has had that too often.
    Optional<JobState> doubted() {
        return doubts < DOUBTS_MAX
                ? Optional.of(new JobState(loopTries, tries, crashes, deferrals, doubts + 1, refusedMillis, reason))
                : Optional.empty();
    }

    JobState refused(long nowMillis, String why) {
        return new JobState(loopTries, tries, crashes, deferrals, doubts, nowMillis, why);
    }

    JobState decoded() {
        return refusedMillis == 0 ? this : refused(0, "");
    }
}
