package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Fetches ranges over a link that carries one reply at a time, on a simulated clock.
final class RetransmissionTimerTest {
    @ParameterizedTest
    @ValueSource(ints = {10, 260, 600, 1000, 1500, 3000})
    void slowLink_carriesFewCopies(int replyMillis) {
        RetransmissionTimer timer = new RetransmissionTimer(0);
        Queue<Integer> link = new ArrayDeque<>(List.of(0));
        int range = 0;
        for (long now = 1; now <= 100L * replyMillis; now++) {
            if (now % replyMillis == 0 && link.remove() == range) {
                timer.advance(now);
                link.add(++range);
            } else if (now % replyMillis == 0) {
                timer.restart(now);
            } else if (timer.tryRepeat(now)) {
                link.add(range);
            }
        }
        assertThat(range).isGreaterThan(90);
    }

    @Test
    void afterALoss_oneQuickReply_bringsBackTheShortTimeout() {
        RetransmissionTimer timer = new RetransmissionTimer(0);
        assertThat(timer.tryRepeat(250)).isTrue();
        timer.advance(260);
        timer.advance(270);
        assertThat(timer.tryRepeat(519)).isFalse();
        assertThat(timer.tryRepeat(520)).isTrue();
    }
}
