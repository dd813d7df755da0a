package dev.longboat.server.tls;

import dev.longboat.certs.Authority;
import dev.longboat.certs.CertificateFileException;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.FileErrors;
import dev.longboat.peers.Address;
import dev.longboat.server.config.NodeConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.ServerConfig.TlsFiles;
import dev.longboat.server.host.OperatingSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The authority and the certificate that a server makes for itself, in the directory `tls` beside
/// the files of its store. Safe for concurrent use.
public final class OwnCertificates {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.OwnCertificates");

    /// How long before its end a certificate is renewed.
    private static final Duration AHEAD = Duration.ofDays(30);

    private static final Path MACHINE_NAME = Path.of("/proc/sys/kernel/hostname");

    private final Path directory;
    private final List<String> hosts;
    private volatile Authority authority;
    private volatile Optional<String> failure = Optional.empty();

    private OwnCertificates(Path directory, List<String> hosts, Authority authority) {
        this.directory = directory;
        this.hosts = hosts;
        this.authority = authority;
    }

    /// Finds what an earlier start has made, and makes what is missing.
    ///
    /// @param data the directory of the store, which must be open
    /// @param hosts the names and addresses by which clients may call the server
    /// @throws IOException when a file cannot be read or written
    public static OwnCertificates open(Path data, List<String> hosts) throws IOException {
        return open(data, hosts, Optional.empty());
    }

    /// Like [#open(Path, List)], with the CA that a cluster prescribes, if there is one.
    public static OwnCertificates open(Path data, List<String> hosts, Optional<Authority> issuer) throws IOException {
        Path directory = data.resolve(DataDirectory.TLS);
        Optional<Authority> found = issuer.isPresent() ? issuer : Authority.find(directory);
        Authority authority = found.orElseGet(() -> Authority.create("Longboat authority", Instant.now()));
        Optional<String> fault = Certificates.fault(authority.own().certificate(), "", Instant.now());
        if (fault.isPresent()) {
            throw new IOException(fault.get() + ". Move " + directory + " away, and the next start makes everything"
                    + " new; clients must then trust the new CA");
        }
        if (found.isEmpty()) {
            authority.keep(directory);
        }
        OwnCertificates own = new OwnCertificates(directory, hosts, authority);
        own.renew();
        return own;
    }

    /// Makes a new certificate for the server if there is none, or if the one that there is ends
    /// soon, has not begun, lacks a host or is of another authority.
    ///
    /// @throws IOException when the files cannot be written
    public synchronized void renew() throws IOException {
        Instant now = Instant.now();
        if (!isGood(now)) {
            KeyedCertificate made = authority.server(hosts, now);
            made.write(files().certificate(), files().key());
            LOGGER.log(System.Logger.Level.INFO, "made a new certificate for {0}", String.join(", ", hosts));
        }
    }

    /// Renews the certificate that a server shows, if that is due. This goes by the wall clock,
    /// which also counts the time for which a machine was suspended.
    public void renewIfDue(Tls tls) {
        Instant now = Instant.now();
        try {
            if (!isTimely(tls.certificate(), now)
                    && Certificates.fault(authority.own().certificate(), "", now)
                            .isEmpty()) {
                renew();
                tls.reload();
            }
            failure = Optional.empty();
        } catch (IOException | RuntimeException e) {
            failure = Optional.of(FileErrors.describe(e));
        }
    }

    /// Says why the last renewal has failed, while it is still due.
    public Optional<String> failure() {
        return failure;
    }

    public Authority authority() {
        return authority;
    }

    /// No certificate outlasts its CA, so one that ends with it is as good as a new one.
    private boolean isTimely(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        Instant endOfCa = authority.own().certificate().getNotAfter().toInstant();
        return !certificate.getNotBefore().toInstant().isAfter(now)
                && (end.isAfter(now.plus(AHEAD)) || end.equals(endOfCa));
    }

    /// Gives the server a certificate of this CA, unless it is the present one.
    synchronized void issueFrom(Authority issuer) throws IOException {
        if (!issuer.fingerprint().equals(fingerprint())) {
            issuer.server(hosts, Instant.now()).write(files().certificate(), files().key());
            authority = issuer;
        }
    }

    private boolean isGood(Instant now) {
        try {
            X509Certificate found =
                    KeyedCertificate.read(files().certificate(), files().key()).certificate();
            found.verify(authority.own().certificate().getPublicKey());
            return isTimely(found, now) && hosts.stream().allMatch(host -> Certificates.isFor(found, host));
        } catch (CertificateFileException | GeneralSecurityException _) {
            return false;
        }
    }

    /// Returns the files for TLS. Clients are asked for certificates of the same authority.
    public TlsFiles files() {
        return filesIn(directory);
    }

    /// Returns where a data directory has the files for TLS, once they have been made.
    public static TlsFiles files(Path data) {
        return filesIn(data.resolve(DataDirectory.TLS));
    }

    private static TlsFiles filesIn(Path directory) {
        Optional<Path> authority = Optional.of(directory.resolve(Authority.CERTIFICATE_FILE));
        return new TlsFiles(directory.resolve("server.crt"), directory.resolve("server.key"), authority, false, false);
    }

    /// Returns the fingerprint by which clients recognise the authority.
    public String fingerprint() {
        return authority.fingerprint();
    }

    /// Returns every name and address by which clients may call a server.
    public static List<String> hosts(ServerConfig config, List<InetSocketAddress> sockets) throws IOException {
        Set<String> hosts = new LinkedHashSet<>(List.of("localhost", "127.0.0.1", "::1"));
        machineName().ifPresent(hosts::add);
        config.node().flatMap(NodeConfig::host).ifPresent(hosts::add);
        config.node().flatMap(NodeConfig::clientAddress).map(Address::host).ifPresent(hosts::add);
        hosts.addAll(config.publicNames());
        config.listen().stream()
                .filter(name -> name.matches("[A-Za-z0-9.-]*[A-Za-z][A-Za-z0-9.-]*"))
                .forEach(hosts::add);
        for (InetSocketAddress socket : sockets) {
            if (socket.getAddress().isAnyLocalAddress()) {
                NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .filter(address -> !address.isLinkLocalAddress())
                        .forEach(address -> hosts.add(written(address)));
            } else {
                hosts.add(written(socket.getAddress()));
            }
        }
        return List.copyOf(hosts);
    }

    private static String written(InetAddress address) {
        return address.getHostAddress().split("%", 2)[0].replaceFirst("^0:0:0:0:0:0:0:1$", "::1");
    }

    /// Returns the name of this machine, without asking the network for it.
    public static Optional<String> machineName() {
        try {
            String name = Files.exists(MACHINE_NAME)
                    ? Files.readString(MACHINE_NAME)
                    : OperatingSystem.here().nodeName();
            return Optional.of(name.strip()).filter(it -> it.matches("[A-Za-z0-9-]{1,63}(\\.[A-Za-z0-9-]{1,63})*"));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
