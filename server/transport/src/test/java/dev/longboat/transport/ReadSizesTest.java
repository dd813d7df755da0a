package dev.longboat.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that a socket which always has more bytes leaves its event loop to the others. The reads
/// follow each other as in Netty's transports.
final class ReadSizesTest {
    private final EmbeddedChannel connection = new EmbeddedChannel();
    private final RecvByteBufAllocator.ExtendedHandle sizes = new ReadSizes(1 << 30).newHandle();

    @AfterEach
    void close() {
        connection.finishAndReleaseAll();
    }

    @Test
    void fullSocket_gives64KiBInEachTurn_withEpollAndNio() {
        bytesOfATurn(sizes::continueReading); // The reads grow to their full size.

        assertThat(bytesOfATurn(sizes::continueReading)).isEqualTo(64 << 10);
        assertThat(bytesOfATurn(() -> sizes.continueReading(() -> true))).isEqualTo(64 << 10);
    }

    @Test
    void shortReads_followEachOther_untilTheTurnIsOver() {
        bytesOfATurn(sizes::continueReading);
        sizes.reset(connection.config());

        read(ReadSizes.SHORT_BYTES);

        assertThat(sizes.continueReading()).isTrue();
    }

    private int bytesOfATurn(BooleanSupplier goesOn) {
        sizes.reset(connection.config());
        int bytes = 0;
        do {
            bytes += read(sizes.guess());
        } while (goesOn.getAsBoolean());
        sizes.readComplete();
        return bytes;
    }

    private int read(int bytes) {
        sizes.attemptedBytesRead(bytes);
        sizes.lastBytesRead(bytes);
        sizes.incMessagesRead(1);
        return bytes;
    }
}
