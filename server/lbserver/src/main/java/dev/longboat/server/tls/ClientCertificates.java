package dev.longboat.server.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.access.CertifiedUser;
import dev.longboat.certs.Certificates;
import dev.longboat.proto.v1.ShownCertificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The certificates that clients have shown. They are issued without the server, so it can know
/// them only from their use. Safe for concurrent use.
///
/// TLS checks a certificate once, for a connection and all that resume its session. So each call
/// asks here whether the CA has been dropped since.
public final class ClientCertificates {
    private static final int REMEMBERED_MAX = 1000;

    private final boolean commonNameCounts;
    private final AtomicLong turns = new AtomicLong();

    /// By their chains, the last seen last.
    @GuardedBy("this")
    private final LinkedHashMap<List<X509Certificate>, Use> uses = new LinkedHashMap<>();

    @GuardedBy("this")
    private long additions;

    private volatile List<X509Certificate> dropped = List.of();

    /// Whether a chain rests on one of these CAs. Immutable.
    private record Verdict(List<X509Certificate> authorities, boolean isDropped) {}

    /// The use of one certificate. Safe for concurrent use.
    public final class Use {
        private final List<X509Certificate> chain;
        private final CertifiedUser user;
        private final AtomicInteger connections = new AtomicInteger();
        private volatile long seenMillis;

        /// When it was last shown, and when it was first shown, in the order of all showings.
        private volatile long lastTurn;

        private final long firstTurn = turns.get();

        private volatile Verdict verdict = new Verdict(List.of(), false);

        private Use(List<X509Certificate> chain, String name) {
            X509Certificate own = chain.getFirst();
            this.chain = chain;
            this.user = new CertifiedUser(
                    name,
                    Certificates.made(own).toEpochMilli(),
                    own.getNotAfter().toInstant().toEpochMilli(),
                    this::isIssuerDropped);
        }

        public CertifiedUser user() {
            return user;
        }

        public List<X509Certificate> chain() {
            return chain;
        }

        public Instant lastSeen(Instant now) {
            return connections.get() > 0 ? now : Instant.ofEpochMilli(seenMillis);
        }

        /// Several clients may be one user, so a certificate that is shown again is not replaced.
        private boolean isReplacedBy(Use newest) {
            return lastTurn < newest.firstTurn && connections.get() == 0;
        }

        public void noteConnected() {
            connections.incrementAndGet();
        }

        public void noteDisconnected() {
            seenMillis = System.currentTimeMillis();
            connections.decrementAndGet();
        }

        private boolean isIssuerDropped() {
            List<X509Certificate> now = dropped;
            Verdict known = verdict;
            if (!known.authorities().equals(now)) {
                known = new Verdict(now, restsOn(chain, now));
                verdict = known;
            }
            return known.isDropped();
        }

        private ShownCertificate shown() {
            boolean isConnected = connections.get() > 0;
            return ShownCertificate.newBuilder()
                    .setUser(user.name())
                    .setFingerprint(Certificates.fingerprint(chain.getFirst()))
                    .setSeenMillis(isConnected ? System.currentTimeMillis() : seenMillis)
                    .setConnected(isConnected)
                    .build();
        }
    }

    ClientCertificates(boolean commonNameCounts) {
        this.commonNameCounts = commonNameCounts;
    }

    /// Notes that a verified chain was shown. The result is empty if it names no user.
    synchronized Optional<Use> note(List<X509Certificate> chain, long nowMillis) {
        Use use = uses.get(chain);
        if (use == null) {
            Optional<String> name = Certificates.user(chain.getFirst())
                    .or(() -> commonNameCounts ? Certificates.commonName(chain.getFirst()) : Optional.empty());
            if (name.isEmpty()) {
                return Optional.empty();
            }
            use = new Use(chain, name.get());
            additions++;
        }
        use.seenMillis = nowMillis;
        use.lastTurn = turns.getAndIncrement();
        uses.putLast(chain, use);
        if (uses.size() > REMEMBERED_MAX) {
            uses.pollFirstEntry();
        }
        return Optional.of(use);
    }

    /// Refuses the certificates of these CAs from now on.
    void drop(List<X509Certificate> authorities) {
        dropped = authorities;
    }

    boolean isDropped(List<X509Certificate> chain) {
        return restsOn(chain, dropped);
    }

    /// A CA that merely comes along at the end of a chain does not count.
    private static boolean restsOn(List<X509Certificate> chain, List<X509Certificate> authorities) {
        return chain.stream()
                .filter(link -> link.equals(chain.getFirst()) || !authorities.contains(link))
                .anyMatch(link -> authorities.stream().anyMatch(issuer -> Certificates.isSignedBy(link, issuer)));
    }

    /// Returns the valid certificates of a CA, the last seen first.
    List<ShownCertificate> of(X509Certificate issuer, Predicate<CertifiedUser> isValid) {
        return all().reversed().stream()
                .filter(use -> isValid.test(use.user) && restsOn(use.chain, List.of(issuer)))
                .map(Use::shown)
                .toList();
    }

    /// Returns the certificates that have not given way to a later one of the same user.
    public List<Use> unreplaced() {
        List<Use> trusted = all().stream().filter(use -> !use.isIssuerDropped()).toList();
        Map<String, Use> newest = trusted.stream()
                .collect(Collectors.toMap(
                        use -> use.user.name(),
                        use -> use,
                        BinaryOperator.maxBy(Comparator.comparingLong(use -> use.user.endMillis()))));
        return trusted.stream()
                .filter(use -> !use.isReplacedBy(newest.getOrDefault(use.user.name(), use)))
                .toList();
    }

    private synchronized List<Use> all() {
        return List.copyOf(uses.values());
    }

    /// A count that grows with each certificate that is new here.
    synchronized long additions() {
        return additions;
    }

    /// Returns a line for each certificate: when it was seen, and its DER in Base64.
    String encode() {
        return all().stream()
                .map(use -> use.seenMillis + " "
                        + Base64.getEncoder().encodeToString(Certificates.encode(use.chain.getFirst())) + "\n")
                .collect(Collectors.joining());
    }

    /// Takes in a line of [#encode].
    void decode(String line) {
        try {
            int space = Math.max(0, line.indexOf(' '));
            X509Certificate certificate = Certificates.decode(
                    Base64.getDecoder().decode(line.substring(space).strip()));
            var _ = note(List.of(certificate), Long.parseLong(line.substring(0, space)));
        } catch (CertificateException | IllegalArgumentException _) {
            // The certificate of a damaged line is known again when it is used.
        }
    }
}
