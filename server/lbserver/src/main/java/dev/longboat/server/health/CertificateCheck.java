package dev.longboat.server.health;

import dev.longboat.access.Access;
import dev.longboat.access.CertifiedUser;
import dev.longboat.calls.ConditionType;
import dev.longboat.certs.CertificateFileException;
import dev.longboat.certs.Certificates;
import dev.longboat.disk.Clock;
import dev.longboat.disk.FileErrors;
import dev.longboat.etcdproto.internal.connection.EtcdTls;
import dev.longboat.peers.internal.CaSource;
import dev.longboat.server.config.FollowConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.tls.ClientCertificates;
import dev.longboat.server.tls.OwnCertificates;
import dev.longboat.server.tls.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Says in good time when a certificate ends on which clients, nodes or the link to a broker
/// or an etcd depend. Immutable.
///
/// The notice is a quarter of the lifetime, because most tools renew when a third is left.
///
/// @param caSource the CA of the cluster, if it has one
/// @param etcd reads the certificates for the etcd that the server follows
public record CertificateCheck(
        ServerConfig config,
        Optional<Tls> tls,
        Optional<OwnCertificates> own,
        Optional<CaSource> caSource,
        Optional<EtcdTls.Reader> etcd,
        Access access,
        Clock clock)
        implements HealthCheck {
    private static final Duration NOTICE_MIN = Duration.ofMinutes(10);
    private static final Duration NOTICE_MAX = Duration.ofDays(28);

    /// A new CA must reach every client.
    private static final Duration CA_NOTICE_MAX = Duration.ofDays(180);

    /// A client's certificate counts as in use for so long, which covers a weekly job.
    private static final Duration USE_MAX = Duration.ofDays(8);

    /// @param role its label in the metrics
    /// @param name what a sentence calls it
    private record Watched(String role, X509Certificate certificate, String name, String nextStep, Kind kind) {}

    private enum Kind {
        ESSENTIAL,
        /// The server renews it by itself.
        RENEWED,
        /// It is so high in a chain that clients may know another path, as with a cross-signature.
        AVOIDABLE
    }

    @Override
    public List<HealthFinding> check() {
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        List<HealthFinding> found = new ArrayList<>();
        watched(found::add).forEach(it -> judge(it, now).ifPresent(found::add));
        own.flatMap(OwnCertificates::failure)
                .ifPresent(why -> found.add(new HealthFinding(
                        ConditionType.CERTIFICATE_NOT_RENEWED,
                        "its own",
                        HealthFinding.sentence("the server's certificate cannot be renewed: " + why),
                        "Let the server write to tls/ in its data directory.")));
        tls.flatMap(Tls::refusal)
                .ifPresent(why -> found.add(new HealthFinding(
                        ConditionType.CERTIFICATE_NOT_RENEWED,
                        HealthFinding.sentence(
                                "the files for TLS have changed and cannot be used, so the server keeps what it had: "
                                        + why),
                        "Correct them before the next start. The server takes them within seconds.")));
        tls.flatMap(it -> Certificates.unfitForServer(it.certificate()))
                .ifPresent(why -> found.add(new HealthFinding(
                        ConditionType.CERTIFICATE_INVALID, HealthFinding.sentence(why), replace(Setting.TLS_CERT))));
        tls.filter(_ -> own.isEmpty())
                .map(it -> it.lostByRenewal(config.publicNames()))
                .filter(lost -> !lost.isEmpty())
                .ifPresent(lost -> found.add(new HealthFinding(
                        ConditionType.CERTIFICATE_NOT_RENEWED,
                        Setting.TLS_CERT.option(),
                        "The new certificate is in use, but clients may refuse it. Unlike an earlier one, it comes"
                                + " without " + String.join(" and ", lost) + ".",
                        "Give --tls-cert all names and the whole chain, such as fullchain.pem. If the change is"
                                + " intended, restart the server.")));
        clients().stream().flatMap(use -> judge(use, now).stream()).forEach(found::add);
        return found;
    }

    /// Returns the roles in which the server has certificates.
    public List<String> roles() {
        return watched(_ -> {}).stream().map(Watched::role).distinct().toList();
    }

    /// Returns the time until the first certificate of a role ends; NaN if none can be read.
    public double secondsLeft(String role) {
        long now = clock.wallMillis() / 1000;
        return watched(_ -> {}).stream()
                .filter(it -> it.role().equals(role))
                .mapToDouble(it -> (double) (end(it.certificate()).getEpochSecond() - now))
                .min()
                .orElse(Double.NaN);
    }

    private List<ClientCertificates.Use> clients() {
        return tls.map(it -> it.clients().unreplaced()).orElse(List.of());
    }

    private List<Watched> watched(Consumer<HealthFinding> unreadable) {
        List<Watched> all = new ArrayList<>();
        caSource.map(CaSource::issuer)
                .or(() -> own.map(OwnCertificates::authority))
                .ifPresent(ca -> all.add(new Watched(
                        "ca",
                        ca.own().certificate(),
                        caSource.isPresent() ? "The cluster's CA" : "The server's CA",
                        caSource.isPresent()
                                ? "Replace it with `lbclient cluster rotate-ca`."
                                : "Stop the server, move tls/ out of its data directory, and start it. Clients must then trust the new CA.",
                        Kind.ESSENTIAL)));
        if (tls.isPresent() && own.isPresent()) {
            all.add(new Watched(
                    "server",
                    tls.get().certificate(),
                    "The server's certificate",
                    "The server renews it if its CA is valid, and it can write to tls/ in its data directory.",
                    own.get().failure().isEmpty() && tls.get().refusal().isEmpty() ? Kind.RENEWED : Kind.ESSENTIAL));
        } else if (tls.isPresent()) {
            all.addAll(chain("server", Setting.TLS_CERT, tls.get().chain()));
            all.addAll(
                    given("client_ca", Setting.TLS_CLIENT_CA, needed(tls.get().clientAuthorities(), clients())));
        }
        all.addAll(chain("broker_client", Setting.MQTT_CERT, ofSite(Setting.MQTT_CERT, unreadable)));
        all.addAll(given("broker_ca", Setting.MQTT_CA, needed(ofSite(Setting.MQTT_CA, unreadable), List.of())));
        etcd.ifPresent(files -> all.addAll(ofEtcd(files, unreadable)));
        return all;
    }

    private List<Watched> ofEtcd(EtcdTls.Reader files, Consumer<HealthFinding> unreadable) {
        Optional<Setting> directory =
                config.follow().flatMap(FollowConfig::directory).map(_ -> Setting.FOLLOW_CERTS);
        try {
            EtcdTls now = files.read();
            List<Watched> all =
                    new ArrayList<>(chain("etcd_client", directory.orElse(Setting.FOLLOW_CERT), now.chain()));
            all.addAll(given("etcd_ca", directory.orElse(Setting.FOLLOW_CA), needed(now.authorities(), List.of())));
            return all;
        } catch (IOException e) {
            unreadable.accept(new HealthFinding(
                    ConditionType.CERTIFICATE_NOT_RENEWED,
                    Setting.FOLLOW.option(),
                    HealthFinding.sentence("the next connection to etcd will fail: " + FileErrors.describe(e)),
                    "Correct the files. The server needs no restart."));
            return List.of();
        }
    }

    private static List<Watched> chain(String role, Setting setting, List<X509Certificate> file) {
        List<Watched> links = given(role, setting, Certificates.path(file));
        String nextStep = replace(setting) + " If nobody relies on this one, remove it from the file.";
        Stream<Watched> higher = links.stream()
                .skip(Tls.ESSENTIAL_LINKS)
                .map(it -> new Watched(role, it.certificate(), it.name(), nextStep, Kind.AVOIDABLE));
        return Stream.concat(links.stream().limit(Tls.ESSENTIAL_LINKS), higher).toList();
    }

    private static List<Watched> given(String role, Setting setting, List<X509Certificate> certificates) {
        return certificates.stream()
                .map(it -> {
                    String name = "The certificate " + it.getSubjectX500Principal() + " in " + setting.option();
                    return new Watched(role, it, name, replace(setting), Kind.ESSENTIAL);
                })
                .toList();
    }

    private static String replace(Setting setting) {
        String step = setting == Setting.FOLLOW_CERTS
                ? "Renew it with the tool that made it, such as kubeadm or k3s"
                : "Put a new one into the file of " + setting.option();
        return step + ". The server needs no restart.";
    }

    /// The site reads these files for each new connection, so they count as they are now.
    private List<X509Certificate> ofSite(Setting setting, Consumer<HealthFinding> unreadable) {
        Optional<Path> file = config.site().map(site -> site.files().get(setting));
        try {
            return file.isPresent() ? Certificates.read(file.get()) : List.of();
        } catch (CertificateFileException e) {
            unreadable.accept(new HealthFinding(
                    ConditionType.CERTIFICATE_NOT_RENEWED,
                    setting.option(),
                    HealthFinding.sentence(FileErrors.describe(e)),
                    replace(setting)));
            return List.of();
        }
    }

    /// A bundle may have CAs that nobody uses. So only the last to end counts, and those on which
    /// clients have relied.
    private static List<X509Certificate> needed(List<X509Certificate> bundle, List<ClientCertificates.Use> clients) {
        return Stream.concat(
                        bundle.stream().max(Comparator.comparing(CertificateCheck::end)).stream(),
                        clients.stream()
                                .flatMap(use -> use.chain().stream())
                                .flatMap(link -> Certificates.issuer(link, bundle).stream()))
                .distinct()
                .toList();
    }

    private static Optional<HealthFinding> judge(Watched it, Instant now) {
        Instant begin = it.certificate().getNotBefore().toInstant();
        Instant end = end(it.certificate());
        boolean isNeeded = it.kind() != Kind.AVOIDABLE;
        if (isNeeded && now.isBefore(begin)) {
            return Optional.of(new HealthFinding(
                    ConditionType.CERTIFICATE_INVALID,
                    it.name(),
                    it.name() + " is valid only from " + begin + ".",
                    "Check the clock of this machine."));
        }
        boolean isOver = now.isAfter(end);
        ConditionType type =
                isOver && isNeeded ? ConditionType.CERTIFICATE_INVALID : ConditionType.CERTIFICATE_EXPIRING;
        return isOver || (it.kind() != Kind.RENEWED && now.isAfter(end.minus(notice(it.certificate()))))
                ? Optional.of(new HealthFinding(type, it.name(), it.name() + expiry(end, now), it.nextStep()))
                : Optional.empty();
    }

    /// A client's certificate counts only if it was still used after it should have been renewed.
    private Optional<HealthFinding> judge(ClientCertificates.Use use, Instant now) {
        X509Certificate first =
                Collections.min(Certificates.path(use.chain()), Comparator.comparing(CertificateCheck::end));
        Duration notice = notice(first);
        Instant seen = use.lastSeen(now);
        String user = use.user().name();
        boolean isDue = seen.isAfter(end(first).minus(notice))
                && now.isBefore(seen.plus(notice))
                && now.isBefore(seen.plus(USE_MAX))
                && (!access.isOn()
                        || access.review()
                                .isValid(new CertifiedUser(user, use.user().madeMillis())));
        return isDue
                ? Optional.of(new HealthFinding(
                        ConditionType.CLIENT_CERTIFICATE_EXPIRING,
                        user,
                        "The certificate of the user " + user + expiry(end(first), now),
                        "Give that client a new one" + (own.isPresent() ? " from `lbclient cert`" : "")
                                + ", and let it connect again."))
                : Optional.empty();
    }

    private static String expiry(Instant end, Instant now) {
        return (now.isAfter(end) ? " expired at " : " expires at ") + end + ".";
    }

    /// Returns how long before its end a certificate is reported.
    static Duration notice(X509Certificate certificate) {
        Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), end(certificate));
        // A server's self-signed certificate often calls itself a CA.
        boolean isCa = certificate.getBasicConstraints() >= 0
                && Certificates.hosts(certificate).isEmpty();
        return Duration.ofSeconds(Math.clamp(
                lifetime.toSeconds() / 4, NOTICE_MIN.toSeconds(), (isCa ? CA_NOTICE_MAX : NOTICE_MAX).toSeconds()));
    }

    private static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
