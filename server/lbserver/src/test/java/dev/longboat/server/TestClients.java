package dev.longboat.server;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.testkit.HangTimeout;

/// Makes clients whose deadlines only catch hangs. Holds no state.
final class TestClients {
    static final ClientOptions OPTIONS =
            ClientOptions.DEFAULTS.deadline(HangTimeout.DURATION).idleDeadline(HangTimeout.DURATION);

    private TestClients() {}

    static LongboatClient connect(String endpoints) {
        return LongboatClient.connect(endpoints, OPTIONS);
    }
}
