package dev.longboat.mesh;

import dev.longboat.api.StoreException;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/// A simple line between sites whose stores may refuse. Unlike a [SimulatedSite], each goes on
/// after a failure, as under a [SiteDriver]. Confined to the test's thread.
final class Wire implements MessageSender, AutoCloseable {
    private final SimClock clock = new SimClock();
    private final List<Store> stores = new ArrayList<>();
    private final Map<String, Speaker> speakers = new TreeMap<>();
    private final Deque<Envelope> envelopes = new ArrayDeque<>();
    private int refusals;
    private long pageBytesLeft = Long.MAX_VALUE;

    /// Who speaks for a site.
    record Speaker(String name, Store store, Mesh mesh) {}

    Store open(StoreOptions options) {
        stores.add(Store.open(new StorePorts(new SimDisk(), clock, new SimRandomness(stores.size()), false), options));
        return stores.getLast();
    }

    /// Begins a new epoch of a site.
    Speaker start(String name, Store store) {
        Speaker speaker = new Speaker(
                name, store, new Mesh(SiteStore.begin(store, name), Share.ALL, this, clock, MessageLimits.USUAL));
        attach(speaker);
        return speaker;
    }

    /// Gives steps and messages to a speaker, in place of any other of its site.
    void attach(Speaker speaker) {
        speakers.put(speaker.name(), speaker);
    }

    void detach(Speaker speaker) {
        speakers.remove(speaker.name());
    }

    /// How many steps and messages have failed because a store has refused.
    int refusals() {
        return refusals;
    }

    /// Cuts the line for good once its pages have carried this many bytes.
    void cutAfter(long pageBytes) {
        pageBytesLeft = pageBytes;
    }

    void pass(int seconds) {
        for (long millis = 0; millis < 1000L * seconds; millis += UpdatePublisher.TICK_MILLIS) {
            clock.advance(Duration.ofMillis(UpdatePublisher.TICK_MILLIS));
            List.copyOf(speakers.values()).forEach(speaker -> work(speaker, Mesh::step));
            while (!envelopes.isEmpty()) {
                deliver(envelopes.removeFirst());
            }
        }
    }

    private void deliver(Envelope envelope) {
        for (Speaker speaker : List.copyOf(speakers.values())) {
            if (envelope.to().map(speaker.name()::equals).orElse(!speaker.name().equals(envelope.from()))) {
                work(speaker, mesh -> mesh.take(envelope));
            }
        }
    }

    private void work(Speaker speaker, Consumer<Mesh> work) {
        try {
            work.accept(speaker.mesh());
        } catch (EpochEndedException _) {
            speaker.mesh().close();
            var _ = start(speaker.name(), speaker.store());
        } catch (StoreException | CompletionException _) {
            refusals++;
        }
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void send(Envelope envelope) {
        if (pageBytesLeft > 0) {
            envelopes.addLast(envelope);
        }
        if (envelope.message() instanceof Message.PullPage page) {
            pageBytesLeft -=
                    page.batch().parts().stream().mapToLong(UpdatePart::size).sum();
        }
    }

    @Override
    public void close() {
        speakers.values().forEach(speaker -> speaker.mesh().close());
        stores.forEach(Store::close);
    }
}
