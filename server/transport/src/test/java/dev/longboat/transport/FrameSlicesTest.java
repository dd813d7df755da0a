package dev.longboat.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

/// Where the bytes of a connection are cut.
final class FrameSlicesTest {
    private static final int PREFACE_BYTES = 24;
    private static final int FRAME_BYTES = 100;

    private final FrameSlices slices = new FrameSlices();
    private final ByteBuf came = Unpooled.buffer().writeZero(PREFACE_BYTES);

    @Test
    void restOfAFrame_comesAlone_andWholeFramesTogether() {
        for (int i = 0; i < 20; i++) {
            came.writeMedium(FRAME_BYTES - 9).writeZero(FRAME_BYTES - 3);
        }

        assertThat(take(1000)).isEqualTo(PREFACE_BYTES);
        assertThat(take(230)).isEqualTo(230);
        assertThat(take(1000)).isEqualTo(70);
        assertThat(take(1000)).isEqualTo(FrameSlices.FRAMES_MAX * FRAME_BYTES);
    }

    private int take(int bytesMax) {
        return came.readSlice(slices.next(came, bytesMax)).readableBytes();
    }
}
