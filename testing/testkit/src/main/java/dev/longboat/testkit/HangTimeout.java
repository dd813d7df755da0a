package dev.longboat.testkit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// How long a test waits for something that must happen. It is so long that only a hang reaches it,
/// however busy the machine is. Holds no state.
///
/// JUnit loads this extension by itself, and it makes this timeout the default of `await()`.
public final class HangTimeout implements BeforeAllCallback {
    public static final int SECONDS = 300;
    public static final int MILLIS = 1000 * SECONDS;
    public static final Duration DURATION = Duration.ofSeconds(SECONDS);

    /// The same for `LB_TIMEOUT`.
    public static final String TEXT = SECONDS + "s";

    /// The timeout of a whole test that needs a `@Timeout` of its own, for a separate thread.
    public static final int TEST_SECONDS = 4 * SECONDS;

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(DURATION);
    }
}
