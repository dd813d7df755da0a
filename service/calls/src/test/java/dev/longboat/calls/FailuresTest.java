package dev.longboat.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.Key;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.View;
import dev.longboat.engine.Store;
import dev.longboat.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Checks what a caller is told of the exceptions of a store.
final class FailuresTest {
    @Test
    void readBelowTheHorizonOfABinaryPrefix_isRefusedWithThatPrefix() {
        Key prefix = Key.of(new byte[] {'a', (byte) 0xff});
        try (Store store = Store.inMemory()) {
            store.configureRetentionRules(List.of(new RetentionRule(prefix, Duration.ofHours(1))));
            long first = store.put(prefix, new byte[] {1}).revision();
            store.trimTo(prefix, store.put(prefix, new byte[] {2}).revision());

            Failure failure = Failures.ofRead(catchThrowable(() -> store.get(prefix, View.at(first))));

            assertThat(failure.reason()).isEqualTo(ErrorReason.REVISION_TRIMMED);
            assertThat(failure.metadata()).containsEntry("prefix", "a\ufffd");
        }
    }
}
