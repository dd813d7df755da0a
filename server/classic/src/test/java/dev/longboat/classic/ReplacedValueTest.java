package dev.longboat.classic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Retention;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.project.KeyValueRequest;
import dev.longboat.proto.project.KeyValueStoreGrpc;
import dev.longboat.proto.project.PutReply;
import dev.longboat.testkit.HangTimeout;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Goal: a put of the timestamp interface tells the value that it has replaced, although the store
/// keeps no history. Method: its answer waits for a reader while the store frees its garbage.
final class ReplacedValueTest {
    /// It is written in pieces, so the cache does not have it.
    private static final String OLD = "v".repeat(20_000);

    private static final String FILLER = "v".repeat(2_000);

    @Test
    void valueThatIsGarbage_staysUntilItIsTold() throws Exception {
        StoreOptions options =
                StoreOptions.tiny().toBuilder().retention(Retention.newest()).build();
        CompletableFuture<Boolean> readersAreFree = new CompletableFuture<>();
        try (ClassicServer server = new ClassicServer(0, 320 << 20, options)) {
            server.store.put("key", OLD);
            IntStream.range(0, ClassicServer.READERS).forEach(_ -> server.readers.execute(readersAreFree::join));
            Future<PutReply> put = KeyValueStoreGrpc.newFutureStub(server.channel)
                    .put(KeyValueRequest.newBuilder().setKey("key").build());
            await().until(() -> !server.waitingForAReader.isEmpty());

            overwriteUntilGone(server, "journal/00000009.seg");
            readersAreFree.complete(true);

            assertThat(put.get(HangTimeout.SECONDS, TimeUnit.SECONDS).getOldVal())
                    .isEqualTo(OLD);
        } finally {
            readersAreFree.complete(true);
        }
    }

    private static void overwriteUntilGone(ClassicServer server, String segment) throws Exception {
        while (!server.disk.exists(segment)) {
            server.store.put("filler", FILLER);
        }
        await().pollInterval(Duration.ofMillis(1)).until(() -> {
            server.store.put("filler", FILLER);
            return !server.disk.exists(segment);
        });
    }
}
