package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.disk.Ballast;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// A node that ends while it gives up its ballast leaves no caller waiting.
final class BallastFailureTest {
    @Test
    void write_duringWhichGivingUpTheBallastEndsInAnError_isAnswered() throws IOException {
        StoreOptions options = StoreOptions.tiny().toBuilder()
                .zeroAheadBytes(0)
                .ballastBytes(256 << 10)
                .build();
        SimDisk disk = new SimDisk();
        try (Trio alone = new Trio(NodeOptions.of(options), disk)) {
            alone.pass(Duration.ofSeconds(1));
            Error error = new OutOfMemoryError("planned");
            FaultEffect failure = new FaultEffect.Delay(() -> {
                throw error;
            });
            disk.plan(Fault.nth(CallKind.CREATE, 1, new FaultEffect.NoSpace())
                    .under("store-1/journal")
                    .forGood());
            disk.plan(Fault.nth(CallKind.DELETE, 1, failure).under("store-1/" + Ballast.NAME));

            List<CompletableFuture<Commit>> writes = new ArrayList<>();
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 1000; i++) { // One of them needs the next segment.
                            writes.add(alone.putAsync(alone.leader(), "key", "v".repeat(1000)));
                            alone.await(writes.getLast());
                        }
                    })
                    .rootCause()
                    .isSameAs(error);

            assertThat(writes.getLast()).isCompletedExceptionally();
        }
    }
}
