package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Pattern;

/// How a queue is stored. Workers of different releases share it, so it never changes. Immutable.
///
/// ```text
/// job/ID          the job's bytes, written once
/// open/ID         its JobState while it waits, pauses or runs
/// open/ID/claim   exists while a worker has it, on that worker's lease; or is a JobPause
/// failed/ID       its state once it is set aside
/// probe/ID        expires at once; a worker puts it to learn whether the store is full
/// ```
///
/// So one short range shows which jobs are free, and a finished job leaves no key.
record QueueLayout(String prefix, byte[] storedPrefix) {
    static final String JOB = "job/";
    static final String OPEN = "open/";
    static final String FAILED = "failed/";
    static final String PROBE = "probe/";
    static final String CLAIM = "/claim";

    /// The microseconds since 1970, and the producer. Keys with other names are left alone.
    static final Pattern ID = Pattern.compile("\\d{16}-\\p{XDigit}{16}");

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

    List<Write> remove(String id) {
        return List.of(delete(OPEN, id), delete(OPEN, id + CLAIM), delete(JOB, id));
    }

    List<Write> setAside(String id, int tries, String reason) {
        return List.of(
                delete(OPEN, id),
                delete(OPEN, id + CLAIM),
                put(FAILED, id, JobState.plain(tries, reason).encode()));
    }
}
