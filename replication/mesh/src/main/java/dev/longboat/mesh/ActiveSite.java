package dev.longboat.mesh;

import dev.longboat.api.StoreException;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.site.SiteStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A site while this process speaks for it: a [Mesh] behind a [MessageVerifier], on a
/// [BrokerConnection]. Confined to the thread `mesh`.
final class ActiveSite implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.mesh");

    /// For how long the status shows a failure after it last happened.
    private static final long TROUBLE_MILLIS = 5000;

    /// How old the list of trusted sites may be when a message is checked.
    private static final long TRUST_MILLIS = 250;

    /// How often a site that cannot use its broker asks for renewed certificates.
    private static final long RENEWAL_MILLIS = 3000;

    private final SiteStore site;
    private final SiteOptions options;
    private final Keyring keyring;
    private final Clock clock;
    private final MessageSigner signer;
    private final MessageVerifier verifier;
    private final BrokerConnection broker;
    private final Mesh mesh;
    private long nextTrustMillis = Long.MIN_VALUE;
    private long nextRenewalMillis = Long.MIN_VALUE;
    private long trustedMillis = Long.MIN_VALUE;
    private Optional<String> trouble = Optional.empty();
    private long troubleMillis;
    private Trust trust = Trust.ANYBODY;

    /// The introduced sites that are ignored because a salvage may have lost their grants.
    private List<String> doubted = List.of();

    /// @param receiver takes the messages that come, which are then to be given to [#take]
    ActiveSite(SiteStore site, SiteOptions options, Keyring keyring, Clock clock, Consumer<byte[]> receiver) {
        this.site = site;
        this.options = options;
        this.keyring = keyring;
        this.clock = clock;
        this.signer = keyring.signer();
        this.verifier = new MessageVerifier(signer.own());
        this.mesh = new Mesh(site, options.share(), new Signing(), clock, MessageLimits.USUAL);
        trust(List.of(), false); // Nothing is sent before the grants are known.
        this.broker = BrokerConnection.open(
                options.broker(), options.name(), options.surroundings().clientId(), listening(), receiver);
        quarantine().ifPresent(verdict -> LOGGER.log(System.Logger.Level.WARNING, verdict));
    }

    /// The way of this site's messages to the broker.
    private final class Signing implements MessageSender {
        @Override
        public boolean isOpen() {
            return broker.isOpen();
        }

        @Override
        public void send(Envelope envelope) {
            broker.send(envelope.to(), signer.sign(MessageCodec.encode(envelope)));
        }
    }

    private long millis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    }

    /// Does what is due.
    ///
    /// @return how many milliseconds may pass before the next step
    long step() {
        if (mesh.pauses()) { // The failure counts as going on.
            troubleMillis = millis();
        }
        if (millis() >= nextTrustMillis) {
            renewTrust();
        }
        if (millis() >= nextRenewalMillis && broker.trouble().isPresent()) {
            nextRenewalMillis = millis() + RENEWAL_MILLIS;
            options.surroundings().renewedBroker().ifPresent(broker::renew);
        }
        broker.watch(millis());
        return mesh.step();
    }

    void take(byte[] signed) {
        if (trustedMillis <= millis() - TRUST_MILLIS) {
            renewTrust();
        }
        verifier.admit(signed, millis()).ifPresent(mesh::take);
    }

    /// Reads which sites are trusted. The age of the list counts from the end of this, or a slow
    /// folder would be read for each message.
    void renewTrust() {
        nextTrustMillis = millis() + UpdatePublisher.HEARTBEAT_MILLIS;
        try {
            mesh.forgetRemoved(); // This comes first, so that the gate is shut to all it forgets.
            SiteOptions.Surroundings around = options.surroundings();
            trust(around.exchange(signer.own()), around.acceptsAnybody());
            broker.listen(listening());
        } finally {
            trustedMillis = millis();
        }
    }

    /// @param others sites that count as introduced besides those in the store
    private void trust(List<Introduction> others, boolean acceptsAnybody) {
        Keyring.Entries entries = keyring.entries();
        List<Introduction> introduced =
                Stream.concat(entries.introduced().stream(), others.stream()).toList();
        doubted = introduced.stream()
                .map(Introduction::site)
                .filter(name -> !acceptsAnybody && !entries.confined().containsKey(name) && mayHaveLostGrants(name))
                .distinct()
                .sorted()
                .toList();
        verifier.trust(
                introduced.stream().filter(it -> !doubted.contains(it.site())).toList(), acceptsAnybody);
        trust = new Trust(verifier.introduced().collect(Collectors.toSet()), entries.confined(), acceptsAnybody);
        mesh.configure(trust, options.heartbeat().toMillis());
    }

    /// A site without grants may do everything, so their absence needs a second witness.
    private boolean mayHaveLostGrants(String name) {
        return mesh.quarantine().filter(it -> !it.isReleased()).isPresent()
                && !name.equals(site.name())
                && !mesh.isKnownUnconfined(name)
                && !keyring.isAddedAfter(name, site.disowned());
    }

    /// Says why the site publishes nothing; empty if it does.
    Optional<String> quarantine() {
        return mesh.quarantine().map(it -> it.verdict(doubted));
    }

    private Listening listening() {
        return Listening.of(options, trust, mesh.needsBroadcasts());
    }

    /// Notes why a step or a message has failed. What was left undone is tried again by itself.
    void failed(RuntimeException failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        Optional<String> why = Optional.of(String.valueOf(cause.getMessage()));
        if (millis() - troubleMillis > TROUBLE_MILLIS || trouble.isEmpty()) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "updates cannot be exchanged: " + why.get(),
                    cause instanceof StoreException ? null : cause);
        }
        trouble = why;
        troubleMillis = millis();
    }

    SiteStatus status() {
        Map<String, PeerStatus> peers = new TreeMap<>();
        for (String name : verifier.introduced().toList()) {
            Optional<SiteGrants> granted = Optional.ofNullable(trust.confined().get(name));
            peers.put(name, PeerStatus.unheard(name, mesh.written(name), granted));
        }
        mesh.peers().forEach(peer -> peers.put(peer.name(), peer));
        return new SiteStatus(
                true,
                broker.trouble(),
                trouble.filter(_ -> millis() - troubleMillis <= TROUBLE_MILLIS).or(mesh::stall),
                site.damage(),
                List.copyOf(peers.values()),
                verifier.strangers(millis()));
    }

    /// Sends what has been written since the last push, and saves the peer states.
    void finish() {
        mesh.finish();
    }

    @Override
    public void close() {
        broker.close();
        mesh.close();
    }
}
