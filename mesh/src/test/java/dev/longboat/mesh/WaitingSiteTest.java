package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.Rank;
import dev.longboat.api.Update;
import dev.longboat.engine.SiteStore;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StorePorts;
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
import org.junit.jupiter.api.Test;

/// A site whose writes wait, as they do in a cluster whose followers have no room.
final class WaitingSiteTest implements Post {
    private final SimClock clock = new SimClock();
    private final SimDisk disk = new SimDisk();
    private final Store store = Store.open(
            new StorePorts(disk, new SimClock(), new SimRandomness(1), true),
            StoreOptions.tiny().toBuilder().zeroAheadBytes(0).build());
    private final Mesh mesh = new Mesh(SiteStore.begin(store, "ship"), Share.ALL, this, clock, Sizes.USUAL);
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
        take(new Message.Want(1, 0, 1000, Map.of(), Optional.empty(), new Message.Follow(0)));

        assertThat(released).isNotDone();
        assertThat(sent)
                .anyMatch(it ->
                        it instanceof Message.Page page && page.parcel().items().size() == 1);
    }

    @Test
    void updateThatCannotBeMergedYet_isRefused_andKeepsNoPageFromLeaving() {
        store.put("a", "acknowledged");
        holdWrites();
        hear(0);
        long pull = last(Message.Want.class).pull();
        Update update = new Update(Key.of("b"), Update.Kind.PUT, new Rank(1, 1000, "oslo", 1), "(oslo)");
        Message.Parcel parcel = new Message.Parcel(List.of(new Item(update, 1, new byte[0], 0, 0)), 1, Map.of(), false);

        assertThatThrownBy(() -> take(new Message.Page(pull, 1, 0, parcel, Message.Outcome.DONE)))
                .hasMessageContaining("wait");
        take(new Message.Want(1, 0, 1000, Map.of(), Optional.empty(), new Message.Follow(0)));

        assertThat(released).isNotDone();
        assertThat(last(Message.Page.class).parcel().items()).hasSize(1);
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
        return last(Message.News.class).rallies().equals(Map.of("oslo", count));
    }

    private <M extends Message> M last(Class<M> type) {
        return sent.stream().filter(type::isInstance).map(type::cast).toList().getLast();
    }

    private void holdWrites() {
        var _ = released.completeOnTimeout(null, 30, TimeUnit.SECONDS);
        disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(released::join))
                .forGood());
    }

    private void hear(long count) {
        take(new Message.News(0, Message.Parcel.EMPTY, Map.of(), List.of(), Map.of("ship", count)));
    }

    private void take(Message message) {
        mesh.take(new Letter("oslo", Optional.empty(), new Mark(1, 1), 1, 0, Share.ALL, message));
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
    public void send(Letter letter) {
        sent.add(letter.message());
    }
}
