package dev.longboat.examples;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.RangeQuery;
import dev.longboat.concurrent.TypedStore;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// Calls that change many keys, through the client at a real server.
@Tag("ci")
final class ManyKeysServedTest extends ManyKeysContract {
    private final ServedStore server;
    private final LongboatClient store;

    ManyKeysServedTest(@TempDir Path directory) throws IOException {
        server = ServedStore.start(directory);
        store = LongboatClient.connect(server.endpoint(), ClientOptions.DEFAULTS.deadline(JobQueueContract.HANG));
        store.strict(true);
    }

    @AfterAll
    void close() {
        store.close();
        server.close();
    }

    @Override
    TypedStore store() {
        return store;
    }

    @Override
    long revision() {
        return store.stat().revision();
    }

    @Override
    long countPlainly(String prefix) {
        return store.count(RangeQuery.prefix(prefix));
    }
}
