package dev.longboat.grpc.method;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// A grace begins with 2.5 seconds, and each 600 kB earn another one.
final class GraceTest {
    private static final int BYTES_PER_SECOND = 600_000;

    private long nowMillis;
    private final Grace grace = new Grace(() -> nowMillis);

    @Test
    void longAnswer_earnsAllOfItsTime() {
        grace.renew();
        grace.lengthenFor(100 * BYTES_PER_SECOND);
        grace.renew();

        assertEndsAt(102_500);
    }

    /// The short answer goes into the network's buffers while the caller still reads the long one.
    @Test
    void shortAnswer_takesNoTimeFromALongOne() {
        grace.renew();
        grace.lengthenFor(25 * BYTES_PER_SECOND);
        grace.lengthenFor(BYTES_PER_SECOND);

        assertEndsAt(27_500);
    }

    @Test
    void fastStart_savesFiveSecondsAtMost() {
        grace.renew();
        for (int answer = 0; answer < 1000; answer++) {
            grace.lengthenFor(BYTES_PER_SECOND);
        }

        assertEndsAt(6000);
    }

    private void assertEndsAt(long millis) {
        nowMillis = millis - 1;
        assertThat(grace.isOver()).isFalse();
        nowMillis = millis;
        assertThat(grace.isOver()).isTrue();
    }
}
