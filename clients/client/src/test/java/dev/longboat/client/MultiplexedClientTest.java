package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Runs the client's tests again, with every small call in a shared session (K17). By themselves
/// they meet a server that grants none.
@Tag("ci")
@ExtendWith(MultiplexedClientTest.Always.class)
final class MultiplexedClientTest {
    /// Turns multiplexing on for each class, and fails it unless sessions have carried calls.
    static final class Always implements BeforeAllCallback, AfterAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            System.setProperty(Multiplexing.PROPERTY, "always");
            MemorySessions.CARRIED_BY_ALL.set(0);
        }

        @Override
        public void afterAll(ExtensionContext context) {
            System.clearProperty(Multiplexing.PROPERTY);
            assertThat(MemorySessions.CARRIED_BY_ALL).hasPositiveValue();
        }
    }

    @Nested
    final class AccessAgain extends AccessTest {}

    @Nested
    final class CancelAgain extends CancelTest {}

    @Nested
    final class FreshnessAgain extends FreshnessTest {}

    @Nested
    final class LeaseAgain extends LeaseTest {}

    @Nested
    final class LongboatClientAgain extends LongboatClientTest {}

    @Nested
    final class RetryAgain extends RetryTest {}

    @Nested
    final class SeveralNodesAgain extends SeveralNodesTest {}

    @Nested
    final class SpreadAgain extends SpreadTest {}

    @Nested
    final class StreamedValueAgain extends StreamedValueTest {}

    @Nested
    final class TransactFaultsAgain extends TransactFaultsTest {}

    @Nested
    final class WatchAgain extends WatchTest {}
}
