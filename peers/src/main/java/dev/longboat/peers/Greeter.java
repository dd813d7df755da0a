package dev.longboat.peers;

import dev.longboat.disk.Clock;
import dev.longboat.proto.peers.Hello;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// Says hello for this node, and decides whose hello it accepts. Safe for concurrent use.
final class Greeter {
    private static final System.Logger LOGGER = System.getLogger(Greeter.class.getName());
    private static final long GUEST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final AddressBook book;
    private final Presence presence;
    private final Clock clock;
    private final int leasesHeldMax;
    private final Map<NodeId, Guest> guests = new ConcurrentHashMap<>();
    private final long begunNanos;

    /// The last roster of which the log was told that it cannot be replaced.
    private final AtomicReference<Optional<Roster>> outdated = new AtomicReference<>(Optional.empty());

    /// The last node that has a cluster and was refused.
    private volatile Optional<Guest> refused = Optional.empty();

    /// A node that is no member, and when it was heard last.
    private record Guest(Contact contact, long heardNanos) {}

    Greeter(AddressBook book, Presence presence, Clock clock, int leasesHeldMax) {
        this.book = book;
        this.presence = presence;
        this.clock = clock;
        this.leasesHeldMax = leasesHeldMax;
        this.begunNanos = clock.monotonicNanos();
    }

    Hello.Builder hello() {
        Roster roster = book.roster();
        return Hello.newBuilder()
                .setContact(roster.self().text())
                .setPlan(roster.plan().map(Plan::toString).orElse(""))
                .setCensus(roster.census().map(Census::text).orElse(""))
                .addAllOthers(roster.others().stream().map(Contact::text).toList())
                .setState(presence.state())
                .setApplying(isApplying(roster))
                .setLeasesHeldMax(leasesHeldMax)
                .setWallMillis(clock.wallMillis());
    }

    /// A node without a cluster wants to be a member of a new one, unless there may be one already.
    private boolean isApplying(Roster roster) {
        if (roster.census().isEmpty()) {
            return doubt().isEmpty();
        }
        return presence.node().isPresent()
                && !roster.isDismissed()
                && !roster.isMember(roster.self().id());
    }

    /// Answers the hello of a node that has dialled this one. Letters of a node that is gone are
    /// dropped.
    ///
    /// @throws IOException with the reason why it is refused
    Hello.Builder answer(Hello hello, Incoming from) throws IOException {
        NodeId node = hear(hello, from.line()).id();
        boolean isGone = book.roster().gone().contains(node);
        from.greet(isGone ? Optional.empty() : Optional.of(node));
        return hello().setDismissed(isGone);
    }

    /// Checks a hello, and learns what it tells.
    ///
    /// @throws IOException with the reason why it is refused
    Greeting hear(Hello hello, Line line) throws IOException {
        Greeting greeting = read(hello);
        if (!line.vouchesFor(greeting.name())) {
            throw new IOException(greeting.name() + " has not shown a certificate for that name");
        }
        Optional<String> objection = book.roster().objection(greeting);
        if (objection.isPresent()) {
            if (greeting.census().isPresent()) {
                refused = Optional.of(new Guest(greeting.contact(), clock.monotonicNanos()));
            }
            throw new IOException(objection.get());
        }
        Roster roster = learn(greeting, hello.getDismissed());
        if (greeting.census().isPresent() && !roster.isMember(greeting.id())) {
            guests.put(greeting.id(), new Guest(greeting.contact(), clock.monotonicNanos()));
        }
        return greeting;
    }

    /// Returns the roster with what a greeting tells. A node with a cluster goes on without news
    /// that it cannot write: the next hello tells them again, and a majority may need this node.
    private Roster learn(Greeting greeting, boolean isDismissed) throws IOException {
        try {
            return book.update(known -> isDismissed
                    ? known.hearing(greeting).dismissing(known.self().id())
                    : known.hearing(greeting));
        } catch (IOException e) {
            if (isDismissed) {
                book.noteDismissal();
            }
            Roster known = book.roster();
            if (known.census().isEmpty()) {
                throw e;
            }
            if (!outdated.getAndSet(Optional.of(known)).equals(Optional.of(known))) {
                LOGGER.log(System.Logger.Level.WARNING, "news of the other nodes cannot be kept: " + e.getMessage());
            }
            return known;
        }
    }

    /// @throws IOException when a part of the hello cannot be read
    static Greeting read(Hello hello) throws IOException {
        try {
            return Greeting.of(hello);
        } catch (IllegalArgumentException e) {
            throw new IOException("a hello cannot be read: " + e.getMessage(), e);
        }
    }

    /// Says why there may be a cluster already, as the rest of a sentence about this node; empty if
    /// nothing speaks for it. Nodes that came by a ticket are in no list, but they keep calling.
    Optional<String> doubt() {
        long now = clock.monotonicNanos();
        if (now - begunNanos < TimeUnit.MILLISECONDS.toNanos(Founding.LISTENING_MILLIS)) {
            return Optional.of("makes sure that there is no cluster yet");
        }
        return refused.filter(other -> now - other.heardNanos() <= GUEST_NANOS)
                .map(Guest::contact)
                .map(other -> "founds no new cluster, because " + other.name() + " at " + other.address() + " has one");
    }

    /// Returns the nodes that have been heard lately, were no members then, and are not gone.
    List<Contact> guests() {
        long now = clock.monotonicNanos();
        List<NodeId> gone = book.roster().gone();
        guests.values()
                .removeIf(guest -> now - guest.heardNanos() > GUEST_NANOS
                        || gone.contains(guest.contact().id()));
        return guests.values().stream().map(Guest::contact).toList();
    }
}
