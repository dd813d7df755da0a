package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How a queue is stored. Workers of different releases share it, so it never changes. Immutable.
///
/// ```text
/// job/ID          the job's bytes, written once
/// open/ID         its state while it waits or runs
/// open/ID/claim   exists while a worker has it, on that worker's lease
/// failed/ID       its state once it is set aside
/// ```
///
/// So one short range shows which jobs are free, and a finished job leaves no key.
record QueueLayout(String prefix, byte[] storedPrefix) {
    static final String JOB = "job/";
    static final String OPEN = "open/";
    static final String FAILED = "failed/";
    static final String CLAIM = "/claim";

    /// The microseconds since 1970, and the producer. Keys with other names are left alone.
    static final Pattern ID = Pattern.compile("\\d{16}-\\p{XDigit}{16}");

    /// The number of claims so far, and after a space why the last one failed, if its worker said.
    record State(int tries, String reason) {
        static final State NEW = new State(0, "");

        private static final int REASON_CHARS_MAX = 1000;
        private static final Pattern FORM = Pattern.compile("(?s)(\\d{1,9}) ?(.*)");

        /// A state that somebody has overwritten counts as new, so that it stops no worker.
        static State decode(byte[] bytes) {
            Matcher form = FORM.matcher(new String(bytes, UTF_8));
            return form.matches() ? new State(Integer.parseInt(form.group(1)), form.group(2)) : NEW;
        }

        byte[] encode() {
            return (tries + " " + reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX)))
                    .strip()
                    .getBytes(UTF_8);
        }
    }

    byte[] key(String folder, String id) {
        byte[] rest = (folder + id).getBytes(UTF_8);
        return ByteBuffer.allocate(storedPrefix.length + rest.length)
                .put(storedPrefix)
                .put(rest)
                .array();
    }

    byte[] claimKey(String id) {
        return key(OPEN, id + CLAIM);
    }

    /// Returns what follows the folder in a key.
    String name(String folder, byte[] key) {
        int start = storedPrefix.length + folder.length();
        return new String(key, start, key.length - start, UTF_8);
    }

    Span span(String folder) {
        byte[] end = key(folder, "");
        end[end.length - 1]++;
        return new Span(key(folder, ""), end);
    }

    Write put(String folder, String id, byte[] value) {
        return new Write.Put(key(folder, id), value, 0, 0);
    }

    Write delete(String folder, String id) {
        return new Write.Delete(key(folder, id));
    }

    List<Write> setAside(String id, State state) {
        return List.of(delete(OPEN, id), put(FAILED, id, state.encode()));
    }
}
