package dev.longboat.mesh;

import dev.longboat.testkit.Samples;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/// A simulated broker with its lines. It delays messages, and in a storm it loses, repeats and
/// reorders them. Confined to the test's thread.
final class SimulatedBroker {
    private final World world;
    private final Samples samples;
    private final List<SimulatedSite> stations;
    private final Set<SimulatedSite> cut = new HashSet<>();
    private final Set<SimulatedSite> deaf = new HashSet<>();

    /// The length that has been asked for, by the numbers of the pull and the page.
    private final Map<List<Number>, Integer> wantedBytes = new HashMap<>();

    private final boolean encodes;
    private final int delayMillis;
    private BiPredicate<Envelope, SimulatedSite> passes = (_, _) -> true;

    /// In a storm, one message of so many is lost, and as many come late or twice; 0 without one.
    private int stormOdds;

    /// Counts the starts of the broker, which forgets all messages when it ends.
    private int life;

    SimulatedBroker(World world, List<SimulatedSite> stations) {
        this.world = world;
        this.samples = world.samples();
        this.stations = stations;
        this.encodes = samples.oneIn(8);
        this.delayMillis = samples.oneOf(1, 10, 40);
    }

    boolean reaches(SimulatedSite station) {
        return !cut.contains(station);
    }

    void send(Envelope envelope) {
        publish(encodes ? MessageCodec.decode(MessageCodec.encode(envelope)) : envelope);
    }

    private void publish(Envelope envelope) {
        world.trace(envelope.at().hashCode(), envelope::toString);
        if (envelope.message() instanceof Message.PullPage page) {
            world.note("pages: " + page.outcome(), envelope.from());
            checkLength(page);
        } else if (envelope.message() instanceof Message.PullRequest request) {
            wantedBytes.put(List.of(request.pull(), request.page()), request.bytes());
        }
        for (SimulatedSite receiver : stations) {
            if (envelope.to()
                    .map(receiver.name()::equals)
                    .orElse(!receiver.name().equals(envelope.from()))) {
                if (!strikes()) {
                    deliver(envelope, receiver, delayMillis);
                }
                if (strikes()) {
                    deliver(envelope, receiver, samples.below(samples.oneOf(200, 3000)));
                }
            }
        }
    }

    /// A page ends with the part that makes it as long as it was wanted. No line could otherwise
    /// get shorter ones.
    private void checkLength(Message.PullPage page) {
        List<UpdatePart> parts = page.batch().parts();
        int wanted = wantedBytes.getOrDefault(List.of(page.pull(), page.page()), 0);
        world.require(
                parts.isEmpty() || page.batch().size() - parts.getLast().size() < wanted,
                () -> "a page has " + page.batch().size() + " bytes in place of " + wanted);
    }

    private boolean strikes() {
        return stormOdds > 0 && samples.oneIn(stormOdds);
    }

    private void deliver(Envelope envelope, SimulatedSite receiver, int delay) {
        int sentIn = life;
        world.after(delay, () -> {
            boolean isHeard = sentIn == life && !cut.contains(receiver) && !deaf.contains(receiver);
            if (isHeard && receiver.listensTo(envelope) && passes.test(envelope, receiver)) {
                receiver.take(envelope);
            }
        });
    }

    void cut(SimulatedSite station) {
        cut.add(station);
    }

    /// Lets a site go on sending, while it hears nothing.
    void deafen(SimulatedSite station) {
        deaf.add(station);
    }

    /// Asks a test about each message, just before a site would take it.
    void sieve(BiPredicate<Envelope, SimulatedSite> test) {
        passes = test;
    }

    void storm() {
        stormOdds = samples.oneOf(2, 4, 10);
    }

    void forget() {
        life++;
    }

    void mend() {
        cut.clear();
        deaf.clear();
        stormOdds = 0;
    }
}
