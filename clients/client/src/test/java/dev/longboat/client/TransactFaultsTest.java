package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Status.Code;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A transaction's function runs again only if nothing was written (OC3). The server breaks on
/// order.
class TransactFaultsTest {
    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = LongboatClient.connect(server.endpoint(), Faults.quick());
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    /// The server in memory begins at revision 0, which no transaction can pin.
    @BeforeEach
    void takeARevision() {
        client.put("other", "v");
    }

    @Test
    void commit_whoseOutcomeIsUnknown_isNotRepeated() {
        assertThatThrownBy(() -> incrementWith(new Fault.LoseAnswer(Faults.lost())))
                .isInstanceOf(LongboatException.OutcomeUnknown.class);
        assertThat(runs).hasValue(1);
        assertThat(client.increment("n")).isEqualTo(2);
    }

    @Test
    void commit_thatWasNotApplied_isSentAgain() {
        incrementWith(new Fault.Refuse(Faults.noLeader("no")));
        assertThat(runs).hasValue(1);
        assertThat(client.increment("n")).isEqualTo(2);
    }

    @Test
    void emptyKey_isRefused() {
        assertThatThrownBy(() -> client.transact(tx -> tx.put("", "a"))).hasMessage("the key is empty");
    }

    @Test
    void forgottenRevision_runsTheFunctionAgain_evenIfThatCatchesIt() {
        server.order(refusal(ErrorReason.VERSION_FORGOTTEN), refusal(ErrorReason.REVISION_TRIMMED));
        client.transact(tx -> {
            try {
                tx.increment("n");
            } catch (LongboatException e) {
                tx.put("n", "wrong");
                if (runs.incrementAndGet() == 1) {
                    throw new IllegalStateException(e);
                }
            }
        });
        assertThat(runs).hasValue(2);
        assertThat(client.increment("n")).isEqualTo(2);
    }

    private void incrementWith(Fault atCommit) {
        client.transact(tx -> {
            runs.incrementAndGet();
            tx.increment("n", 1 + tx.prefix("none/").count());
            server.order(atCommit);
        });
    }

    private static Fault refusal(ErrorReason reason) {
        return new Fault.Refuse(Refusal.of(Code.INVALID_ARGUMENT, reason, "refused", Map.of("applied", "no")));
    }
}
