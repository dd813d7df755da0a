package dev.longboat.bench.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.hostile.actor.Actor;
import dev.longboat.bench.hostile.honest.HonestActor;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.MemoryServer;
import dev.longboat.client.TestClients;
import dev.longboat.rig.Relay;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/// Tests that actors act at the same time, and that an actor which is refused does not disturb the
/// others.
final class ActorGroupTest {
    @Test
    void guestsThatFail_goOn_untilItIsOver() throws InterruptedException {
        AtomicInteger sober = new AtomicInteger();
        AtomicInteger failing = new AtomicInteger();
        Actor one = actor(sober::incrementAndGet);
        Actor other = actor(() -> {
            failing.incrementAndGet();
            throw new IOException("refused");
        });
        BooleanSupplier over = () -> sober.get() > 10 && failing.get() > 2;
        assertThat(ActorGroup.act(List.of(one, other), Duration.ofMinutes(1), over))
                .isTrue();
        assertThat(sober).hasValueGreaterThan(10);
        assertThat(failing).hasValueGreaterThan(2);
    }

    @Test
    void hostileGuestsThatNeverWait_doNotKeepAnHonestOneFromActing() throws InterruptedException {
        AtomicInteger honest = new AtomicInteger();
        Deed busy = () -> {
            while (honest.get() == 0) {
                Thread.onSpinWait();
            }
        };
        List<Actor> actors =
                new ArrayList<>(Collections.nCopies(Runtime.getRuntime().availableProcessors(), actor(busy)));
        actors.add(new Honest(honest));
        assertThat(ActorGroup.act(actors, Duration.ofMinutes(1), () -> honest.get() > 0))
                .isTrue();
    }

    @Test
    void openRelay_leadsToTheServer() throws IOException {
        try (MemoryServer server = MemoryServer.start();
                Relay proxy = Relay.to(server.port());
                LongboatClient client = TestClients.connect(proxy.endpoint())) {
            assertThat(client.put("key", "value").ordinal()).isEqualTo(1);
            assertThat(client.get("key")).isPresent();
        }
    }

    private interface Deed {
        void run() throws Exception;
    }

    private record Honest(AtomicInteger acts) implements HonestActor {
        @Override
        public void act() {
            acts.incrementAndGet();
        }

        @Override
        public void verify() {}

        @Override
        public void close() {}
    }

    private static Actor actor(Deed deed) {
        return new Actor() {
            @Override
            public void act() throws Exception {
                deed.run();
            }

            @Override
            public void close() {}
        };
    }
}
