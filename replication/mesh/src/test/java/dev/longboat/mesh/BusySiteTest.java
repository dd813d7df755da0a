package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A site that writes much sends its news less often, and no other site does.
final class BusySiteTest implements MessageSender {
    /// So many of the puts below fill about one message.
    private static final int PUTS_OF_A_MESSAGE = 4;

    private static final MessageLimits LIMITS = new MessageLimits(640, 1 << 10, 1 << 10, 256, 64);

    private final SimClock clock = new SimClock();
    private final Store store =
            Store.open(new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(1), true), StoreOptions.tiny());
    private final Mesh mesh = new Mesh(SiteStore.begin(store, "ship"), Share.ALL, this, clock, LIMITS);
    private final List<Envelope> sent = new ArrayList<>();
    private int unsent;
    private boolean writesWhileItSends;

    @AfterEach
    void stop() {
        mesh.close();
        store.close();
    }

    @Test
    void fewUpdates_leaveWithEachTick() {
        for (int ticks = 0; ticks < 3; ticks++) {
            put(1);
            assertThat(millisUntilSent()).isEqualTo(UpdatePublisher.TICK_MILLIS);
        }
    }

    @Test
    void afterAFullLetter_updatesAreGathered_once() {
        becomeBusy();
        put(1);
        assertThat(millisUntilSent()).isEqualTo(UpdatePublisher.GATHER_MILLIS_MAX);
        put(1);
        assertThat(millisUntilSent()).isEqualTo(UpdatePublisher.TICK_MILLIS);
    }

    @Test
    void afterManyLettersInOneTick_nothingIsGathered() {
        put(10 * PUTS_OF_A_MESSAGE);
        tick();
        put(1);
        assertThat(millisUntilSent()).isEqualTo(UpdatePublisher.TICK_MILLIS);
    }

    @Test
    void gatheredUpdates_countAsWaiting() {
        becomeBusy();
        put(1);
        tick();
        assertThat(mesh.written("oslo")).isEqualTo(store.revision());
    }

    @Test
    void gatheredUpdates_leaveWhenTheSiteStops() {
        becomeBusy();
        put(1);
        mesh.finish();
        assertThat(unsent).isZero();
    }

    /// The others would otherwise know of a revision that comes only with the next round.
    @Test
    void lettersOfARound_nameNoRevisionAfterItsEnd() {
        put(3 * PUTS_OF_A_MESSAGE);
        writesWhileItSends = true;
        tick();
        long end = PeerState.batch(sent.getLast()).through();
        assertThat(sent.stream().map(envelope -> envelope.at().revision()))
                .hasSizeGreaterThan(2)
                .containsOnly(end);
    }

    private void becomeBusy() {
        put(PUTS_OF_A_MESSAGE);
        tick();
    }

    private void put(int count) {
        for (int i = 0; i < count; i++) {
            store.put("key", "value");
            unsent++;
        }
    }

    private long millisUntilSent() {
        long millis = 0;
        for (; unsent > 0 && millis < UpdatePublisher.HEARTBEAT_MILLIS; millis += UpdatePublisher.TICK_MILLIS) {
            tick();
        }
        return millis;
    }

    private void tick() {
        clock.advance(Duration.ofMillis(UpdatePublisher.TICK_MILLIS));
        var _ = mesh.step();
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void send(Envelope envelope) {
        sent.add(envelope);
        if (writesWhileItSends) {
            put(1);
        }
        if (envelope.message() instanceof Message.Push push) {
            unsent -= push.batch().parts().size();
        }
    }
}
