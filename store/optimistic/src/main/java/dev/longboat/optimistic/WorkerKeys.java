package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.regex.Pattern;

/// Recognizes the keys of a [QueueLayout] under any prefix. By them a store tells the writes of
/// workers from others, whatever their release and their way to it. Immutable; holds no state.
public final class WorkerKeys {
    /// More than a folder, an id and the ending of a claim take.
    private static final int TAIL_BYTES = 64;

    private static final Pattern CLAIM = ending(QueueLayout.OPEN, QueueLayout.CLAIM);
    private static final Pattern OPEN = ending(QueueLayout.OPEN, "");
    private static final Pattern FAILED = ending(QueueLayout.FAILED, "");

    private WorkerKeys() {}

    /// Whether a key is the claim of a job.
    public static boolean isClaim(byte[] key) {
        return has(key, CLAIM);
    }

    /// Whether a key is the state of a job, be that open or set aside.
    public static boolean isState(byte[] key) {
        return has(key, OPEN) || has(key, FAILED);
    }

    private static Pattern ending(String folder, String suffix) {
        return Pattern.compile(folder + QueueLayout.ID.pattern() + suffix + "\\z");
    }

    private static boolean has(byte[] key, Pattern ending) {
        int length = Math.min(key.length, TAIL_BYTES);
        return ending.matcher(new String(key, key.length - length, length, ISO_8859_1))
                .find();
    }
}
