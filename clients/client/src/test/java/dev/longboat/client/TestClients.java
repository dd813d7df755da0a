package dev.longboat.client;

import dev.longboat.testkit.HangTimeout;

/// Makes clients whose deadlines only catch hangs. Holds no state.
public final class TestClients {
    public static final ClientOptions OPTIONS =
            ClientOptions.DEFAULTS.deadline(HangTimeout.DURATION).idleDeadline(HangTimeout.DURATION);

    private TestClients() {}

    public static LongboatClient connect(String endpoints) {
        return LongboatClient.connect(endpoints, OPTIONS);
    }
}
