package dev.longboat.engine.internal.index;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// The latest of every thousand or so keys that were deleted where the index knows nothing. They
/// show where deleted keys pile up. Guarded by the [LiveIndex].
final class DeleteSamples {
    private static final int SAMPLES_MAX = 64;

    private final Deque<byte[]> samples = new ArrayDeque<>();
    private long deletes;

    void note(byte[] key) {
        if (++deletes % LiveIndex.DELETES_PER_SAMPLE == 0) {
            if (samples.size() == SAMPLES_MAX) {
                samples.removeFirst();
            }
            samples.addLast(key);
        }
    }

    List<byte[]> take() {
        List<byte[]> taken = List.copyOf(samples);
        samples.clear();
        return taken;
    }
}
