package dev.longboat.peers;

import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.disk.Clock;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/// The TLS 1.3 between nodes, with one certificate. That is made at each start and is never written
/// to a disk. Immutable.
///
/// @param ca empty until a node has founded or joined its cluster
/// @param server empty until a node has used its ticket
/// @param madeMillis when the certificate was made
record PeerTls(Optional<ClusterCa> ca, SslContext client, Optional<SslContext> server, long madeMillis) {
    /// The name of the authority that signs the certificate of a [#newcomer], and nothing else.
    static final String NEWCOMER = "Longboat newcomer";

    /// The name of the authority that a founder makes.
    static final String AUTHORITY = "Longboat authority";

    private static final Duration RENEWAL = Duration.ofDays(30);

    /// Returns the TLS of a node that has only the [ClusterSecret]. It encrypts, but authenticates
    /// nobody: that is left to the [SecretHandshake].
    static PeerTls newcomer(String name, Clock clock) throws SSLException {
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        KeyedCertificate own = Authority.create(NEWCOMER, now).node(name, now);
        SslContext client = built(SslContextBuilder.forClient().trustManager(InsecureTrustManagerFactory.INSTANCE));
        SslContext server = built(SslContextBuilder.forServer(own.key(), own.chain()));
        return new PeerTls(Optional.empty(), client, Optional.of(server), clock.wallMillis());
    }

    /// Returns the TLS of a node that has only a ticket: it knows whom to trust, and has nothing to
    /// show.
    static PeerTls trusting(String fingerprint, Clock clock) throws SSLException {
        SslContext client = built(SslContextBuilder.forClient(), List.of(fingerprint), clock);
        return new PeerTls(Optional.empty(), client, Optional.empty(), clock.wallMillis());
    }

    /// Makes the authority of a new cluster.
    static Authority newAuthority(Clock clock) {
        return Authority.create(AUTHORITY, Instant.ofEpochMilli(clock.wallMillis()));
    }

    /// Makes a certificate for a node, and returns the TLS that shows it.
    static PeerTls of(ClusterCa ca, String name, Clock clock) throws SSLException {
        return showing(ca.issuer().node(name, Instant.ofEpochMilli(clock.wallMillis())), ca, clock);
    }

    /// A caller may come without a certificate, but can then only show a ticket or a proof.
    static PeerTls showing(KeyedCertificate own, ClusterCa ca, Clock clock) throws SSLException {
        SslContextBuilder client = SslContextBuilder.forClient().keyManager(own.key(), own.chain());
        SslContextBuilder server =
                SslContextBuilder.forServer(own.key(), own.chain()).clientAuth(ClientAuth.OPTIONAL);
        List<String> trusted =
                ca.trusted().stream().map(Certificates::fingerprint).toList();
        return new PeerTls(
                Optional.of(ca),
                built(client, trusted, clock),
                Optional.of(built(server, trusted, clock)),
                clock.wallMillis());
    }

    private static SslContext built(SslContextBuilder builder, List<String> fingerprints, Clock clock)
            throws SSLException {
        return built(builder.trustManager(new NodeTrust(fingerprints, clock)));
    }

    private static SslContext built(SslContextBuilder builder) throws SSLException {
        return builder.sslProvider(SslProvider.JDK)
                .protocols("TLSv1.3")
                .endpointIdentificationAlgorithm(null) // A certificate names a node, not a host.
                .build();
    }

    boolean isOfNewcomer() {
        return ca.isEmpty() && server.isPresent();
    }

    /// Returns this, or a TLS with a new certificate if the present one is a month old, or the
    /// clock has been set back.
    PeerTls renewed(String name, Clock clock) throws SSLException {
        long ageMillis = clock.wallMillis() - madeMillis;
        boolean isGood = ageMillis >= 0 && ageMillis < RENEWAL.toMillis();
        return isGood || ca.isEmpty() ? this : of(ca.get(), name, clock);
    }
}
