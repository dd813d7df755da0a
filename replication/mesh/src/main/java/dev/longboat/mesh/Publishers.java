package dev.longboat.mesh;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The [UpdatePublisher]s of a site. Ordinary sites share one broadcast. A site that is quiet,
/// confined or confining is *direct*: it broadcasts no updates, and each of its links has a
/// publisher at both ends. So a link carries only its own keys and heartbeats. Confined to the
/// thread `mesh`.
final class Publishers {
    private final MeshContext context;
    private final PeerStates peerStates;
    private final SortedMap<String, Direct> direct = new TreeMap<>();

    /// Until when sites are addressed of which no state is kept. They may hear no broadcast.
    private final Map<String, Long> greetedMillis = new HashMap<>();

    private Optional<UpdatePublisher> broadcast;
    private long nextHelloMillis = Long.MIN_VALUE;

    /// @param since see [PeerCheckpoint#since]
    private record Direct(UpdatePublisher publisher, Outflow outflow, long since) {}

    Publishers(MeshContext context) {
        this.context = context;
        this.peerStates = context.peerStates();
        this.broadcast = Optional.of(toAll(context.site().begun()));
    }

    private UpdatePublisher toAll(long after) {
        return new UpdatePublisher(context, Optional.empty(), Outflow.toAll(context.share()), after);
    }

    /// Makes this site known to one that it has just learnt of.
    void greet(String name) {
        if (peerStates.find(name).isEmpty()) {
            greetedMillis.put(name, context.millis() + UpdatePublisher.HURRY_MILLIS);
        }
    }

    /// Returns the publishers that the present terms call for. A new one leaves what came before it
    /// to a pull.
    private List<UpdatePublisher> current() {
        long revision = context.site().store().revision();
        boolean isDirect = peerStates.isDirect();
        broadcast = isDirect ? Optional.empty() : broadcast.or(() -> Optional.of(toAll(revision)));
        greetedMillis.values().removeIf(until -> until < context.millis());
        greetedMillis.keySet().removeIf(name -> peerStates.find(name).isPresent());
        Set<String> names = new HashSet<>(greetedMillis.keySet());
        names.addAll(isDirect ? peerStates.trust().introduced() : Set.of());
        peerStates.all().stream()
                .filter(it -> isDirect || it.agreement().theirs().isDirect())
                .forEach(it -> names.add(it.name()));
        names.removeIf(name -> !peerStates.trust().accepts(name));
        direct.keySet().retainAll(names);
        for (String name : names) {
            Outflow outflow = peerStates.outflowTo(name);
            long since =
                    peerStates.find(name).map(it -> it.checkpoint().since()).orElse(0L);
            Direct known = direct.get(name);
            if (known == null || known.since() != since || !known.outflow().equals(outflow)) {
                UpdatePublisher publisher = new UpdatePublisher(context, Optional.of(name), outflow, revision);
                direct.put(name, new Direct(publisher, outflow, since));
            }
        }
        return Stream.concat(broadcast.stream(), direct.values().stream().map(Direct::publisher))
                .toList();
    }

    void tick() {
        current().forEach(UpdatePublisher::tick);
        if (!context.sender().isOpen()) {
            nextHelloMillis = Long.MIN_VALUE;
        } else if (broadcast.isEmpty() && peerStates.trust().acceptsAnybody() && context.millis() >= nextHelloMillis) {
            // Sites that nobody has introduced find each other only by a broadcast. This one is
            // empty.
            nextHelloMillis = context.millis() + peerStates.heartbeatMillis();
            context.send(
                    Optional.empty(),
                    new Message.Push(0, Message.UpdateBatch.EMPTY, Map.of(), List.of(), Map.of(), Map.of()));
        }
    }

    void sendWaiting() {
        current().forEach(UpdatePublisher::sendWaiting);
    }

    /// Returns the publisher of a direct link.
    Optional<UpdatePublisher> directTo(String name) {
        return Optional.ofNullable(direct.get(name)).map(Direct::publisher);
    }

    /// Returns the publisher that reaches a site.
    Optional<UpdatePublisher> to(String name) {
        return directTo(name).or(() -> broadcast);
    }

    /// Gives up what the broadcast has read and not sent. A direct publisher leaves out only what
    /// its own site has sent, and is replaced when that link begins anew.
    void dropOmissions() {
        broadcast.ifPresent(UpdatePublisher::skip);
    }

    /// Returns the newest revision that a site may still have to get from here.
    long written(String name) {
        return to(name).map(UpdatePublisher::written).orElseGet(context.site().store()::revision);
    }
}
