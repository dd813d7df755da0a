package dev.longboat.server.tls;

import dev.longboat.access.CertifiedUser;
import dev.longboat.certs.CertificateFileException;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.disk.FileErrors;
import dev.longboat.server.config.ServerConfig.TlsFiles;
import dev.longboat.transport.SparseLog;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// The TLS of all ports: 1.3 and 1.2, with the newest certificate. Safe for concurrent use.
public final class Tls {
    /// Clients need a certificate and its issuer. Above these, they may know another path.
    public static final int ESSENTIAL_LINKS = 2;

    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.Tls");
    private static final String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};

    /// How long a client may continue an earlier session without showing its certificate again.
    private static final int SESSION_SECONDS = 600;

    private final TlsFiles files;
    private final ServerKey key;
    private final ClientTrust trust;
    private final ClientCertificates clients;

    private final FormerCertificates former = new FormerCertificates();

    /// What the files contained when they were last looked at.
    private List<String> seen;

    /// What they contained when the certificate was last taken from them.
    private List<String> inUse;

    private volatile Optional<String> refusal = Optional.empty();

    private Tls(TlsFiles files, List<String> contents) throws CertificateFileException {
        this.files = files;
        this.seen = contents;

        this.inUse = contents;
        this.key = new ServerKey(own(files));
        this.clients = new ClientCertificates(files.commonNameCounts());
        this.trust = new ClientTrust(authorities(files), clients, new SparseLog());
    }

    /// Reads all files.
    ///
    /// @throws CertificateFileException when one cannot be used, with a sentence that says why
    public static Tls open(TlsFiles files) throws CertificateFileException {
        return new Tls(files, contents(files));
    }

    /// Reads the certificate of the server. One that has expired is refused. One that has not begun
    /// is read, because it may be the clock that is behind.
    private static KeyedCertificate own(TlsFiles files) throws CertificateFileException {
        KeyedCertificate own = KeyedCertificate.read(files.certificate(), files.key());
        Instant now = Instant.now();
        Optional<String> fault =
                Certificates.fault(own.certificate(), "", now).map(why -> files.certificate() + ": " + why);
        if (now.isAfter(own.certificate().getNotAfter().toInstant())) {
            throw new CertificateFileException(fault.orElseThrow());
        }

        return own;
    }

    private static List<X509Certificate> authorities(TlsFiles files) throws CertificateFileException {
        return files.clientAuthority().isPresent()
                ? Certificates.read(files.clientAuthority().get())
                : List.of();
    }

    private static List<String> contents(TlsFiles files) {
        return Stream.concat(Stream.of(files.certificate(), files.key()), files.clientAuthority().stream())
                .map(Tls::content)
                .toList();
    }

    private static String content(Path file) {
        try {
            return Files.readString(file, java.nio.charset.StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /// Looks whether the files have changed, and takes what is new for connections that begin from
    /// now on. It waits until two looks have seen the same, because files are replaced one after
    /// the other. What cannot be used is not taken, but tried again at each look.
    public synchronized void look() {
        List<String> now = contents(files);
        boolean isSettled = now.equals(seen);
        seen = now;
        if (now.equals(inUse)) {
            refusal = Optional.empty();
        } else if (isSettled) {
            try {
                take();
            } catch (CertificateFileException | RuntimeException e) {
                refusal = Optional.of(FileErrors.describe(e));
            }
        }
    }

    /// Says why the files, as they are now, have not been taken.
    public Optional<String> refusal() {
        return refusal;
    }

    /// Takes at once what this process has written into the files.
    synchronized void reload() throws CertificateFileException {
        List<String> now = contents(files);
        if (!now.equals(inUse)) {
            seen = now;
            take();
        }
    }

    private void take() throws CertificateFileException {
        KeyedCertificate next = own(files);
        Optional<String> fault = fault(next.chain());
        if (fault.isPresent() && fault(chain()).isEmpty()) {
            throw new CertificateFileException(files.certificate() + ": " + fault.get());
        }
        List<X509Certificate> authorities = authorities(files);
        former.add(chain());
        key.replace(next);
        trust.replace(authorities);
        inUse = seen;
        refusal = Optional.empty();
        LOGGER.log(
                System.Logger.Level.INFO,
                "new connections get the new certificate {0}, which is valid until {1}",
                Certificates.fingerprint(certificate()),
                certificate().getNotAfter().toInstant());
    }

    /// Says why clients would refuse a chain now.
    private static Optional<String> fault(List<X509Certificate> chain) {
        Instant now = Instant.now();
        return Certificates.unfitForServer(chain.getFirst())
                .or(() -> Certificates.path(chain).stream()
                        .limit(ESSENTIAL_LINKS)
                        .flatMap(link -> Certificates.fault(link, "", now).stream())
                        .findFirst());
    }

    /// Returns the server's certificate, followed by the others of its file.
    public List<X509Certificate> chain() {
        return key.chain();
    }

    /// Names what clients may miss in the certificate, because an earlier one of this run had it.
    public List<String> lostByRenewal(List<String> publicNames) {
        return former.missingIn(chain(), publicNames);
    }

    /// Returns the CAs whose certificates clients may show.
    public List<X509Certificate> clientAuthorities() {
        return List.of(trust.getAcceptedIssuers());
    }

    public ClientCertificates clients() {
        return clients;
    }

    /// Returns the certificate that connections get which begin now.
    public X509Certificate certificate() {
        return key.certificate();
    }

    /// Returns what encrypts connections of gRPC.
    public SslContext forGrpc() throws IOException {
        return GrpcSslContexts.configure(builder(), SslProvider.JDK).build();
    }

    /// Returns what encrypts connections of the text protocol.
    public SslContext forText() throws IOException {
        return builder().build();
    }

    /// Returns what encrypts connections of HTTP/1.1 and HTTP/2.
    public SslContext forHttp() throws IOException {
        return offering(ApplicationProtocolNames.HTTP_2, ApplicationProtocolNames.HTTP_1_1);
    }

    /// Returns what encrypts connections of HTTP/1.1 alone.
    public SslContext forHttp1() throws IOException {
        return offering(ApplicationProtocolNames.HTTP_1_1);
    }

    /// Whether a client of HTTP may use more than the health routes. Probes have no certificate, so
    /// the handshake of HTTP never requires one, and each other request must pass this.
    public boolean admits(SSLSession session) {
        try {
            return !files.requiresClient() || session.getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException _) {
            return false;
        }
    }

    private SslContext offering(String... protocols) throws IOException {
        return builder()
                .clientAuth(asksClients() ? ClientAuth.OPTIONAL : ClientAuth.NONE)
                .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        protocols))
                .build();
    }

    private SslContextBuilder builder() {
        ClientAuth ofClients = files.requiresClient() ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL;
        return SslContextBuilder.forServer(key)
                .sslProvider(SslProvider.JDK)
                .protocols(VERSIONS)
                .trustManager(trust)
                .sessionTimeout(SESSION_SECONDS)
                .clientAuth(asksClients() ? ofClients : ClientAuth.NONE);
    }

    private boolean asksClients() {
        return files.clientAuthority().isPresent();
    }

    /// Returns the user that the certificate of a client names; empty if it shows none, or that of
    /// a node.
    public Optional<CertifiedUser> user(@Nullable SSLSession session) {
        return use(session).map(ClientCertificates.Use::user);
    }

    /// Like [#user], for a port that also tells when its connections begin and end.
    public Optional<ClientCertificates.Use> use(@Nullable SSLSession session) {
        if (session == null || !asksClients()) {
            return Optional.empty();
        }
        try {
            List<X509Certificate> chain = Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
            return clients.note(chain, System.currentTimeMillis());
        } catch (SSLPeerUnverifiedException _) {
            return Optional.empty();
        }
    }
}
