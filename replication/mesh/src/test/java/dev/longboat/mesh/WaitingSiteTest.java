package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.Key;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A site whose writes wait, as they do in a cluster whose followers have no room.
@Tag("ci")
final class WaitingSiteTest implements MessageSender {
    private static final UpdatePart B = new UpdatePart(
            new Update(Key.of("b"), Update.Kind.PUT, new Rank(1, 1000, "oslo", 1), "(oslo)"), 1, new byte[0], 0, 0);

    private final SimClock clock = new SimClock();
    private final SimDisk disk = new SimDisk();
    private final Store store = Store.open(
            new StorePorts(disk, new SimClock(), new SimRandomness(1), true),
            StoreOptions.tiny().toBuilder().zeroAheadBytes(0).build());
    private final Mesh mesh = new Mesh(SiteStore.begin(store, "ship"), Share.ALL, this, clock, MessageLimits.USUAL);
    private final List<Message> sent = new ArrayList<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @AfterEach
    void stop() {
        released.complete(null);
        mesh.close();
        store.close();
    }

    @Test
    void linkThatCannotBeSavedYet_keepsNoPageFromLeaving() {
        store.put("a", "acknowledged");
        holdWrites();

        hear(0);
        pass(1);
        take(new Message.PullRequest(1, 0, 1000, Map.of(), Optional.empty(), new Message.Follow(0)));

        assertThat(released).isNotDone();
        assertThat(sent)
                .anyMatch(it -> it instanceof Message.PullPage page
                        && page.batch().parts().size() == 1);
    }

    @Test
    void updateThatCannotBeMergedYet_isRefused_andKeepsNoPageFromLeaving() {
        store.put("a", "acknowledged");
        holdWrites();
        hear(0);

        assertThatThrownBy(() -> take(page(List.of(B)))).hasMessageContaining("wait");
        take(new Message.PullRequest(1, 0, 1000, Map.of(), Optional.empty(), new Message.Follow(0)));

        assertThat(released).isNotDone();
        assertThat(last(Message.PullPage.class).batch().parts()).hasSize(1);
    }

    @Test
    void storeThatIsOnlySlow_takesUpdates_althoughAnotherLinkAlwaysNeedsSaving() {
        take("bergen", 1, new Message.Push(0, Message.UpdateBatch.EMPTY, Map.of(), List.of(), Map.of(), Map.of()));
        take("bergen", 1, page(List.of()));
        store.put("a", "opens the journal");
        disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(this::dawdle))
                .forGood());

        for (int round = 0; round < 4 && store.get("b").isEmpty(); round++) {
            long after = 1 + 1000L * round;
            Message.UpdateBatch unshared = new Message.UpdateBatch(List.of(), after + 1000, Map.of(), false);
            clock.advance(Duration.ofMinutes(1));
            take("bergen", after + 1000, new Message.Push(after, unshared, Map.of(), List.of(), Map.of(), Map.of()));
            hear(0);
            var _ = catchThrowable(() -> take(page(List.of(B))));
            store.put("a", "follows the link");
        }

        assertThat(store.get("b")).isPresent();
    }

    @Test
    void rallyThatIsBeingSavedAtRest_doesNotMove() {
        hear(0);
        mesh.finish();
        hear(2);
        pass(1);
        store.put("a", "follows the link");
        holdWrites();
        while (!sentCountIs(3)) {
            hear(2);
            pass(1);
        }
        pass(5);

        hear(4);
        pass(2);

        assertThat(released).isNotDone();
        assertThat(sentCountIs(3)).isTrue();
    }

    private boolean sentCountIs(long count) {
        return last(Message.Push.class).rollbackCounts().equals(Map.of("oslo", count));
    }

    private <M extends Message> M last(Class<M> type) {
        return sent.stream().filter(type::isInstance).map(type::cast).toList().getLast();
    }

    /// Returns the only page for the last want.
    private Message.PullPage page(List<UpdatePart> parts) {
        Message.UpdateBatch batch = new Message.UpdateBatch(parts, 1, Map.of(), false);
        return new Message.PullPage(last(Message.PullRequest.class).pull(), 1, 0, batch, Message.Outcome.DONE);
    }

    private void dawdle() {
        released.copy().completeOnTimeout(null, 2, TimeUnit.SECONDS).join();
    }

    private void holdWrites() {
        var _ = released.completeOnTimeout(null, 30, TimeUnit.SECONDS);
        disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(released::join))
                .forGood());
    }

    private void hear(long count) {
        take(new Message.Push(0, Message.UpdateBatch.EMPTY, Map.of(), List.of(), Map.of("ship", count), Map.of()));
    }

    private void take(Message message) {
        take("oslo", 1, message);
    }

    private void take(String from, long revision, Message message) {
        mesh.take(Envelopes.of(from, Optional.empty(), new Watermark(1, revision), 1, 0, Share.ALL, message));
    }

    private void pass(int seconds) {
        for (int left = seconds; left > 0; left--) {
            clock.advance(Duration.ofSeconds(1));
            var _ = mesh.step();
        }
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void send(Envelope envelope) {
        sent.add(envelope.message());
    }
}
