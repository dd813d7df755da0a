package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.access.Access;
import dev.longboat.access.Principal;
import dev.longboat.api.Key;
import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.LoginRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.ServerConfig.TlsFiles;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.node.RunningServer;
import dev.longboat.server.tls.OwnCertificates;
import dev.longboat.server.tls.Tls;
import dev.longboat.testkit.HangTimeout;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: with TLS, only those who show who they are get anything, on every port. Method: whole
/// servers in this process, and clients of three protocols.
@Tag("ci")
final class TlsTest {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<RunningServer> servers = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        servers.forEach(RunningServer::close);
    }

    private RunningServer start(Map<Setting, String> settings) throws ConfigException, IOException {
        RunningServer server = RunningServer.start(config(settings), "test");
        servers.add(server);
        return server;
    }

    private ServerConfig config(Map<Setting, String> settings) throws ConfigException {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        Map.of(
                        Setting.DATA, folder.resolve("data").toString(),
                        Setting.PORT, "0",
                        Setting.LISTEN, "127.0.0.1",
                        Setting.HTTP_PORT, "off",
                        Setting.MEMORY, "32MiB",
                        Setting.BALLAST, "0",
                        Setting.DRAIN_SECONDS, "1")
                .forEach((setting, text) -> given.put(setting, new Given(text, "test")));
        settings.forEach((setting, text) -> given.put(setting, new Given(text, "test")));
        return ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here());
    }

    private RunningServer startSecure() throws ConfigException, IOException {
        RunningServer server = start(Map.of(Setting.SECURE, "true", Setting.TEXT_PORT, "0", Setting.HTTP_PORT, "0"));
        server.store().put(Key.of("key"), "value".getBytes(StandardCharsets.UTF_8));
        return server;
    }

    private Authority authority() throws IOException {
        Path tls = folder.resolve("data/tls");
        return new Authority(KeyedCertificate.read(tls.resolve("authority.crt"), tls.resolve("authority.key")));
    }

    private ManagedChannel connect(RunningServer server, X509Certificate trusted, Optional<KeyedCertificate> own)
            throws IOException {
        SslContextBuilder builder = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                .trustManager(trusted);
        own.ifPresent(it -> builder.keyManager(it.key(), it.chain()));
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        "127.0.0.1", server.listening().port())
                .sslContext(builder.build())
                .build();
        channels.add(channel);
        return channel;
    }

    private ManagedChannel connect(RunningServer server, Optional<KeyedCertificate> own) throws IOException {
        return connect(server, authority().own().certificate(), own);
    }

    private static String get(ManagedChannel channel, String... token) {
        LongboatGrpc.LongboatBlockingStub stub =
                LongboatGrpc.newBlockingStub(channel).withDeadlineAfter(HangTimeout.DURATION);
        for (String each : token) {
            Metadata headers = new Metadata();
            headers.put(AUTHORIZATION, "Bearer " + each);
            stub = stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
        }
        GetRequest request =
                GetRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();
        return stub.get(request).getValue().toStringUtf8();
    }

    private static Status refused(ManagedChannel channel) {
        return catchThrowableOfType(StatusRuntimeException.class, () -> get(channel))
                .getStatus();
    }

    @Test
    void secureStart_letsRootInByHisPassword_andNobodyElse() throws Exception {
        RunningServer server = startSecure();
        ManagedChannel channel = connect(server, Optional.empty());
        assertThat(refused(channel).getCode()).isIn(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED);
        LoginRequest login = LoginRequest.newBuilder()
                .setUser("root")
                .setPassword(server.protection().password().orElseThrow())
                .build();
        String token = AccessGrpc.newBlockingStub(channel).login(login).getToken();
        assertThat(get(channel, token)).isEqualTo("value");
        assertThat(StartScreen.lines(config(Map.of(Setting.SECURE, "true")), server, "test", 1))
                .noneMatch(line -> line.contains(login.getPassword()))
                .anyMatch(line -> line.contains("lbclient login longboat://root@localhost:"
                        + server.listening().port() + " --ca-fingerprint "
                        + authorityFingerprint()));
    }

    @Test
    void removingTheLastUser_opensNothing() throws Exception {
        RunningServer server = startSecure();
        Access access = server.protection().access();
        access.takeBackFirstUser("root");
        assertThat(refused(connect(server, Optional.empty())).getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(refused(connect(server, Optional.of(authority().client("root", Instant.now()))))
                        .getCode())
                .isEqualTo(Status.Code.UNAUTHENTICATED);
        servers.removeFirst().close();
        assertThat(startSecure().protection().password()).isPresent();
    }

    /// There is no login that would make the client trust the server and remember its port.
    @Test
    void startScreen_withCertificatesOfTheOperator_saysWhatTheClientNeeds() throws Exception {
        server(Authority.create("Operator", Instant.now()))
                .write(folder.resolve("server.crt"), folder.resolve("server.key"));
        Map<Setting, String> settings = Map.of(
                Setting.TLS_CERT, folder.resolve("server.crt").toString(),
                Setting.TLS_KEY, folder.resolve("server.key").toString());
        RunningServer server = start(settings);
        assertThat(StartScreen.lines(config(settings), server, "test", 1))
                .contains("Try, in another terminal, with LONGBOAT_CA naming your CA's certificate:")
                .contains("  bin/lbclient --port " + server.listening().port() + " set greeting hello");
    }

    @Test
    void startScreen_whenSecureWasForgotten_saysSo_andAsksForALogin() throws Exception {
        startSecure();
        servers.removeFirst().close();
        RunningServer server = start(Map.of());
        assertThat(StartScreen.lines(config(Map.of()), server, "test", 1))
                .anyMatch(line -> line.contains("was served with --secure before"))
                .contains("  bin/lbclient --port " + server.listening().port() + " login USER");
    }

    private String authorityFingerprint() {
        try {
            return authority().fingerprint();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void certificateOfUser_logsIn_andThatOfNodeOrStrangerDoesNot() throws Exception {
        RunningServer server = startSecure();
        Instant now = Instant.now();
        assertThat(get(connect(server, Optional.of(authority().client("root", now)))))
                .isEqualTo("value");
        assertThat(refused(connect(server, Optional.of(authority().node("root", now))))
                        .getCode())
                .isIn(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED);
        assertThat(refused(connect(server, Optional.of(authority().client("nobody", now))))
                        .getCode())
                .isEqualTo(Status.Code.UNAUTHENTICATED);
        KeyedCertificate foreign = Authority.create("Other", now).client("root", now);
        assertThat(refused(connect(server, Optional.of(foreign))).getCode())
                .isIn(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED, Status.Code.UNAVAILABLE);
        KeyedCertificate expired = authority().client("root", now.minus(Duration.ofDays(400)));
        assertThat(refused(connect(server, Optional.of(expired))).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void laterStart_findsWhatIsThere() throws Exception {
        startSecure();
        String fingerprint = authority().fingerprint();
        servers.removeFirst().close();
        RunningServer again = startSecure();
        assertThat(again.protection().password()).isEmpty();
        assertThat(again.protection().fingerprint()).contains(fingerprint);
        Path tls = folder.resolve("data/tls");
        for (String key : List.of("authority.key", "server.key")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(tls.resolve(key))))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void certificateThatEndsSoon_isRenewed() throws Exception {
        startSecure();
        servers.removeFirst().close();
        Path tls = folder.resolve("data/tls");
        authority()
                .server(List.of("localhost", "127.0.0.1"), Instant.now().minus(Duration.ofDays(340)))
                .write(tls.resolve("server.crt"), tls.resolve("server.key"));
        startSecure();
        X509Certificate now = Certificates.read(tls.resolve("server.crt")).getFirst();
        assertThat(now.getNotAfter().toInstant()).isAfter(Instant.now().plus(Duration.ofDays(300)));
    }

    @Test
    void startThatFails_leavesNoUserWhosePasswordNobodyHasSeen() throws Exception {
        try (java.net.ServerSocket taken = new java.net.ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String port = String.valueOf(taken.getLocalPort());
            assertThatThrownBy(() -> start(Map.of(Setting.SECURE, "true", Setting.PORT, port)))
                    .isInstanceOf(IOException.class);
        }
        assertThat(startSecure().protection().password()).isPresent();
    }

    @Test
    void textAndHttp_speakTlsToo_andKnowTheCertificate() throws Exception {
        RunningServer server = startSecure();
        SSLContext root = context(Optional.of(authority().client("root", Instant.now())));
        SSLContext nobody = context(Optional.empty());
        int textPort = server.text().orElseThrow().listening().port();
        assertThat(ask(root, textPort, "GET key\n")).isEqualTo("value\n");
        assertThat(ask(nobody, textPort, "GET key\n")).startsWith("ERROR ");
        URI metrics = URI.create(
                "https://127.0.0.1:" + server.web().orElseThrow().listening().port() + "/metrics");
        assertThat(fetch(root, metrics).body()).contains("longboat_keys 1.0");
        assertThat(fetch(root, metrics).version()).isEqualTo(HttpClient.Version.HTTP_2);
        assertThat(fetch(nobody, metrics).statusCode()).isEqualTo(401);
        assertThat(fetch(nobody, metrics.resolve("/health/ready")).statusCode()).isEqualTo(200);
    }

    /// After the handshake, `startHandshake` asks for new keys. TLS answers each request by itself.
    @Test
    void clientThatPilesUpRequestsForNewKeys_losesItsConnection() throws Exception {
        int port = startSecure().text().orElseThrow().listening().port();
        SSLSocketFactory sockets = context(Optional.empty()).getSocketFactory();
        try (HoardingSocket plain = new HoardingSocket(port);
                SSLSocket socket = (SSLSocket) sockets.createSocket(plain, "127.0.0.1", port, true)) {
            socket.setSoTimeout(HangTimeout.MILLIS);
            for (int i = 0; i < 50; i++) {
                socket.startHandshake();
                assertThat(isAnswered(socket)).isTrue();
            }
            plain.isHoarding = true;
            for (int i = 0; i < 5000; i++) {
                socket.getOutputStream().write(' '); // Records with data have no limit.
            }
            plain.isHoarding = false;
            assertThat(isAnswered(socket)).isTrue();
            plain.isHoarding = true;
            for (int i = 0; i < 100; i++) {
                socket.startHandshake();
            }
            plain.isHoarding = false;
            assertThat(isAnswered(socket)).isFalse();
        }
    }

    private static boolean isAnswered(SSLSocket socket) {
        try {
            socket.getOutputStream().write("GET key\n".getBytes(StandardCharsets.UTF_8));
            return socket.getInputStream().read(new byte[1000]) > 0;
        } catch (IOException _) {
            return false;
        }
    }

    /// A socket that can keep what is written, and then sends it all at once.
    private static final class HoardingSocket extends Socket {
        private boolean isHoarding;

        HoardingSocket(int port) throws IOException {
            super(InetAddress.getLoopbackAddress(), port);
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new BufferedOutputStream(super.getOutputStream(), 1 << 20) {
                @Override
                public synchronized void flush() throws IOException {
                    if (!isHoarding) {
                        super.flush();
                    }
                }
            };
        }
    }

    private SSLContext context(Optional<KeyedCertificate> own) throws Exception {
        return context(authority().own().certificate(), own);
    }

    private static SSLContext context(X509Certificate authority, Optional<KeyedCertificate> own) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", authority);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        if (own.isPresent()) {
            keys.setKeyEntry(
                    "own", own.get().key(), new char[0], own.get().chain().toArray(X509Certificate[]::new));
        }
        KeyManagerFactory key = KeyManagerFactory.getInstance("SunX509");
        key.init(keys, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(key.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static String ask(SSLContext context, int port, String command) throws IOException {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(HangTimeout.MILLIS);
            socket.getOutputStream().write(command.getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static HttpResponse<String> fetch(SSLContext context, URI uri) throws Exception {
        try (HttpClient client = HttpClient.newBuilder().sslContext(context).build()) {
            return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void plaintextOnPortWithTls_andTheReverse_areToldSo() throws Exception {
        RunningServer secure = startSecure();
        ManagedChannel plain = NettyChannelBuilder.forAddress(
                        "127.0.0.1", secure.listening().port())
                .usePlaintext()
                .build();
        channels.add(plain);
        assertThat(refused(plain).toString()).contains("this port speaks TLS");
        assertThat(say(secure.listening().port(), "GET / HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 400 ");
        assertThat(say(secure.text().orElseThrow().listening().port(), "GET key\n"))
                .isEqualTo("ERROR this port speaks TLS\n");
        X509Certificate trusted = authority().own().certificate();
        servers.removeFirst().close();
        RunningServer open = start(Map.of());
        assertThat(refused(connect(open, trusted, Optional.empty())).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    private static String say(int port, String words) throws IOException {
        try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
            socket.setSoTimeout(HangTimeout.MILLIS);
            socket.getOutputStream().write(words.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void ownFiles_areTakenWhenTheyChange_butNotWhenTheyDoNotFit() throws Exception {
        Authority authority = Authority.create("Operator", Instant.now());
        Path certificate = folder.resolve("server.crt");
        Path key = folder.resolve("server.key");
        KeyedCertificate first = server(authority);
        first.write(certificate, key);
        Tls tls = Tls.open(new TlsFiles(certificate, key, Optional.empty(), false, true));

        server(authority).write(folder.resolve("other.crt"), key);
        tls.look();
        tls.look();
        assertThat(tls.certificate()).isEqualTo(first.certificate());

        KeyedCertificate second = server(authority);
        second.write(certificate, key);
        tls.look();
        assertThat(tls.certificate()).isEqualTo(first.certificate());
        tls.look();
        assertThat(tls.certificate()).isEqualTo(second.certificate());
    }

    @Test
    void changedFiles_cutNoConnection() throws Exception {
        Authority authority = Authority.create("Operator", Instant.now());
        Path certificate = folder.resolve("server.crt");
        Path key = folder.resolve("server.key");
        server(authority).write(certificate, key);
        RunningServer server = start(Map.of(
                Setting.TLS_CERT, certificate.toString(), Setting.TLS_KEY, key.toString(), Setting.TEXT_PORT, "0"));
        server.store().put(Key.of("key"), "value".getBytes(StandardCharsets.UTF_8));
        SSLContext context = context(authority.own().certificate(), Optional.empty());
        int port = server.text().orElseThrow().listening().port();
        try (SSLSocket before = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            before.startHandshake();
            KeyedCertificate next = server(authority);
            next.write(certificate, key);
            await().until(() -> presented(authority, port), next.certificate()::equals);
            before.setSoTimeout(HangTimeout.MILLIS);
            before.getOutputStream().write("GET key\n".getBytes(StandardCharsets.UTF_8));
            assertThat(before.getInputStream().readNBytes(6)).asString().isEqualTo("value\n");
        }
    }

    private static X509Certificate presented(Authority authority, int port) throws Exception {
        SSLContext fresh = context(authority.own().certificate(), Optional.empty()); // It continues no earlier session.
        try (SSLSocket socket = (SSLSocket) fresh.getSocketFactory().createSocket("127.0.0.1", port)) {
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    @Test
    void keyOfAnotherCertificate_refusesTheStart() throws Exception {
        Authority authority = Authority.create("Operator", Instant.now());
        server(authority).write(folder.resolve("a.crt"), folder.resolve("a.key"));
        server(authority).write(folder.resolve("b.crt"), folder.resolve("b.key"));
        Map<Setting, String> settings = Map.of(
                Setting.TLS_CERT, folder.resolve("a.crt").toString(),
                Setting.TLS_KEY, folder.resolve("b.key").toString());
        assertThatThrownBy(() -> start(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("does not belong to the certificate");
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void settingsThatDoNotGoTogether_areRefused() {
        assertRefused("leave it out", Setting.SECURE, Setting.TLS_CERT, Setting.TLS_KEY);
        assertRefused("needs --tls-key too", Setting.TLS_CERT);
        assertRefused("needs --tls-cert too", Setting.TLS_KEY);
        assertRefused("needs --tls-cert and --tls-key too", Setting.TLS_CLIENT_CA);
        assertRefused("needs --tls-client-ca too", Setting.TLS_REQUIRE_CLIENT_CERT);
    }

    private void assertRefused(String why, Setting... given) {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        for (Setting setting : given) {
            settings.put(setting, setting.parameter().isEmpty() ? "true" : "file.pem");
        }
        assertThatThrownBy(() -> config(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(why);
    }

    @Test
    void requiredCertificate_isNeededByGrpcAndText() throws Exception {
        Authority authority = Authority.create("Operator", Instant.now());
        server(authority).write(folder.resolve("server.crt"), folder.resolve("server.key"));
        authority.own().write(folder.resolve("ca.crt"), folder.resolve("ca.key"));
        RunningServer server = start(Map.of(
                Setting.TLS_CERT,
                folder.resolve("server.crt").toString(),
                Setting.TLS_KEY,
                folder.resolve("server.key").toString(),
                Setting.TLS_CLIENT_CA,
                folder.resolve("ca.crt").toString(),
                Setting.TLS_REQUIRE_CLIENT_CERT,
                "true",
                Setting.TEXT_PORT,
                "0"));
        server.store().put(Key.of("key"), "value".getBytes(StandardCharsets.UTF_8));
        X509Certificate trusted = authority.own().certificate();
        KeyedCertificate anna = authority.client("anna", Instant.now());
        assertThat(get(connect(server, trusted, Optional.of(anna)))).isEqualTo("value");
        assertThat(refused(connect(server, trusted, Optional.empty())).getCode())
                .isEqualTo(Status.Code.UNAVAILABLE);
        SSLContext nobody = context(trusted, Optional.empty());
        int textPort = server.text().orElseThrow().listening().port();
        assertThat(ask(context(trusted, Optional.of(anna)), textPort, "GET key\n"))
                .isEqualTo("value\n");
        assertThatThrownBy(() -> ask(nobody, textPort, "GET key\n")).isInstanceOf(IOException.class);
    }

    @Test
    void openToTheNetwork_needsUsers() throws Exception {
        server(Authority.create("Operator", Instant.now()))
                .write(folder.resolve("server.crt"), folder.resolve("server.key"));
        Map<Setting, String> settings = Map.of(
                Setting.LISTEN, "0.0.0.0",
                Setting.TLS_CERT, folder.resolve("server.crt").toString(),
                Setting.TLS_KEY, folder.resolve("server.key").toString());
        assertThatThrownBy(() -> start(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("no users")
                .hasMessageContaining("--secure");
        startSecure();
        servers.removeFirst().close();
        start(settings);
    }

    private static KeyedCertificate server(Authority authority) {
        return authority.server(List.of("127.0.0.1"), Instant.now());
    }

    @Test
    void certificateFromAClockThatWasAhead_isRenewed() throws Exception {
        List<String> hosts = List.of("localhost");
        OwnCertificates own = OwnCertificates.open(Files.createDirectory(folder.resolve("data")), hosts);
        TlsFiles files = own.files();
        authority().server(hosts, Instant.now().plus(Duration.ofDays(1000))).write(files.certificate(), files.key());

        own.renew();

        assertThat(Certificates.fault(Tls.open(files).certificate(), "localhost", Instant.now()))
                .isEmpty();
    }

    @Test
    void expiredCertificate_replacesNoGoodOne_andRefusesTheStart() throws Exception {
        Authority authority = Authority.create("Operator", Instant.now());
        TlsFiles files = new TlsFiles(folder.resolve("a.crt"), folder.resolve("a.key"), Optional.empty(), false, true);
        KeyedCertificate good = server(authority);
        good.write(files.certificate(), files.key());
        Tls tls = Tls.open(files);

        authority
                .server(List.of("127.0.0.1"), Instant.now().minus(Duration.ofDays(400)))
                .write(files.certificate(), files.key());
        tls.look();
        tls.look();

        assertThat(Certificates.fingerprint(tls.certificate())).isEqualTo(Certificates.fingerprint(good.certificate()));
        assertThatThrownBy(() -> Tls.open(files)).hasMessageContaining("expired on");
    }

    @Test
    void halfAHandshake_isExplainedInTheLog() throws Exception {
        try (ServerChild server = ServerChild.start(folder.resolve("data"), "--secure", "--ballast=0")) {
            try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), server.port())) {
                socket.getOutputStream().write(new byte[] {0x16, 3, 1, 0, 100, 1});
            }
            await().until(server::log, log -> log.contains("did not finish the TLS handshake"));
        }
    }

    @Test
    void settingsThatAStartGivesTheStore_areInTheAuditTrail() throws Exception {
        Access access = start(Map.of(Setting.SECURE, "true", Setting.RETENTION, "newest-1"))
                .protection()
                .access();
        await().untilAsserted(() -> assertThat(access.audit(Principal.EVERYBODY, 0, 10))
                .extracting(event -> event.what() + ": " + event.detail())
                .contains("settings: the server was started with --retention newest-1"));
    }
}
