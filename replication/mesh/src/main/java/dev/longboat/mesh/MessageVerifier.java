package dev.longboat.mesh;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Authenticates messages: it accepts those of the sites that are trusted, and counts those of
/// untrusted senders (ME5). Confined to the thread `mesh`.
final class MessageVerifier {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.mesh");

    /// The most sites that are accepted without an introduction, and the most strangers reported.
    private static final int UNKNOWN_MAX = 32;

    /// For how long a stranger is reported after its last message.
    private static final long STRANGER_MILLIS = 60_000;

    private final Introduction own;
    private final Map<String, Seen> strangers = new TreeMap<>();
    private final Set<String> guests = new HashSet<>();
    private final Map<Series, Long> lastNumbers = new HashMap<>();
    private Set<Introduction> trusted = Set.of();
    private boolean isOpen;

    /// @param lacking the signer of its last message, if that needed an introduction and had none
    private record Seen(Stranger stranger, long millis, Optional<Introduction> lacking) {}

    /// The messages of an epoch that have one topic. A broker keeps these in their order.
    private record Series(String from, long epoch, Optional<String> to) {}

    MessageVerifier(Introduction own) {
        this.own = own;
    }

    /// @param open whether sites are taken that nobody has introduced
    void trust(Collection<Introduction> introduced, boolean open) {
        trusted =
                introduced.stream().filter(it -> !it.site().equals(own.site())).collect(Collectors.toSet());
        isOpen = open;
    }

    /// The names of the sites that have been introduced.
    Stream<String> introduced() {
        return trusted.stream().map(Introduction::site).distinct();
    }

    /// Returns the message in these bytes, if it is new, for this site and from a trusted one.
    Optional<Envelope> admit(byte[] signed, long nowMillis) {
        Optional<Introduction> signer = MessageSigner.signer(signed);
        try {
            Envelope envelope = open(
                    signed, signer.orElseThrow(() -> new IllegalArgumentException("it is not a message of a site")));
            return Optional.of(envelope)
                    .filter(it -> it.to().orElse(own.site()).equals(own.site()))
                    .filter(this::advances);
        } catch (IllegalArgumentException e) {
            report(signer, String.valueOf(e.getMessage()), nowMillis);
            return Optional.empty();
        }
    }

    /// Notes the number of a message, and returns whether it is the highest of its series. Anybody
    /// who can publish can repeat an old one.
    private boolean advances(Envelope envelope) {
        Series series = new Series(envelope.from(), envelope.at().epoch(), envelope.to());
        long last = lastNumbers.getOrDefault(series, 0L);
        lastNumbers.put(series, Math.max(last, envelope.number()));
        return envelope.number() > last;
    }

    /// @throws IllegalArgumentException with the reason why the message is ignored
    private Envelope open(byte[] signed, Introduction signer) {
        boolean isGuest = !trusted.contains(signer);
        if (signer.site().equals(own.site())) {
            throw new IllegalArgumentException("it has the name of this site");
        } else if (isGuest && introduced().anyMatch(signer.site()::equals)) {
            throw new IllegalArgumentException("it signs with another key than the one that was introduced");
        } else if (isGuest && !(isOpen && (guests.size() < UNKNOWN_MAX || guests.contains(signer.site())))) {
            throw new IllegalArgumentException("it has not been introduced; see lbclient site invite");
        } else if (!MessageSigner.isTrue(signed, signer)) {
            throw new IllegalArgumentException("its signature is wrong");
        }
        Envelope envelope = MessageCodec.decode(signed);
        if (!envelope.from().equals(signer.site())) {
            throw new IllegalArgumentException("it writes in the name of another site");
        } else if (!envelope.link().terms().hasNotes()) {
            throw new IllegalArgumentException(
                    "it runs a release that is too old to work with this one: upgrade it to 1.5.0 first, and start all its nodes");
        }
        if (isGuest && guests.add(signer.site())) {
            LOGGER.log(
                    System.Logger.Level.INFO,
                    "the site {0} is accepted without an introduction, because the broker is on this machine",
                    signer.site());
        }
        Seen seen = strangers.get(signer.site());
        if (seen != null && seen.lacking().equals(Optional.of(signer))) {
            strangers.remove(signer.site());
        }
        return envelope;
    }

    private void report(Optional<Introduction> signer, String why, long nowMillis) {
        String name = signer.map(Introduction::site).orElse("");
        Seen before = strangers.get(name);
        if (before == null && strangers(nowMillis).size() == UNKNOWN_MAX) {
            return;
        }
        String line = why.lines().findFirst().orElse("");
        if (before == null) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "an untrusted sender on the topic is ignored: \"{0}\": {1}",
                    name,
                    line);
        }
        long count = before == null ? 1 : before.stranger().letters() + 1;
        Optional<Introduction> lacking = signer.filter(it -> !trusted.contains(it) && !isOpen);
        strangers.put(name, new Seen(new Stranger(name, line, count), nowMillis, lacking));
    }

    /// Returns the strangers of the last minute.
    List<Stranger> strangers(long nowMillis) {
        strangers.values().removeIf(seen -> nowMillis - seen.millis() > STRANGER_MILLIS);
        return strangers.values().stream().map(Seen::stranger).toList();
    }
}
