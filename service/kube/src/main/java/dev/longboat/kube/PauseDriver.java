package dev.longboat.kube;

import java.time.Duration;
import java.util.concurrent.CancellationException;

/// Waits in real time, so that Kubernetes can notice a write. Immutable; holds nothing.
public final class PauseDriver {
    private PauseDriver() {}

    /// Blocks for so long.
    ///
    /// @throws CancellationException if the thread is interrupted
    public static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the restore was interrupted; run it again to finish it");
        }
    }
}
