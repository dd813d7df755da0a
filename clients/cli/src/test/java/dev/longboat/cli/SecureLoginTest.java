package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.cli.contexts.Contexts;
import dev.longboat.cli.contexts.LoginContext;
import dev.longboat.cli.contexts.Servers;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.client.AccessCalls.Login;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.testkit.HangTimeout;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyServerBuilder;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nothing secret is sent to a server whose authority nobody has confirmed (L7). Certificates that
/// the program makes are what such a server needs, and their keys are for their owner alone (L6).
@Tag("ci")
final class SecureLoginTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final Map<String, String> env = new HashMap<>();

    private ExitCode run(String... arguments) {
        said.reset();
        env.put("HOME", folder.toString());
        env.put("LB_TIMEOUT", HangTimeout.TEXT);
        ProcessEnvironment here = new ProcessEnvironment(
                new ByteArrayInputStream("secret\n".getBytes(StandardCharsets.UTF_8)),
                new ByteArrayOutputStream(),
                new PrintStream(said, true, StandardCharsets.UTF_8),
                env,
                false,
                false,
                false,
                ZoneOffset.UTC,
                Words.ENGLISH);
        int code = LbClient.run(List.of(arguments), here);
        return List.of(ExitCode.values()).get(code);
    }

    private String said() {
        return said.toString(StandardCharsets.UTF_8);
    }

    private ExitCode cert(String... arguments) {
        String[] all = new String[arguments.length + 3];
        all[0] = "cert";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        all[all.length - 2] = "--out=" + folder;
        all[all.length - 1] = "--ca=" + folder;
        return run(all);
    }

    private Server start() throws IOException {
        KeyedCertificate own = KeyedCertificate.read(folder.resolve("server.crt"), folder.resolve("server.key"));
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                .sslContext(
                        GrpcSslContexts.configure(SslContextBuilder.forServer(own.key(), own.chain()), SslProvider.JDK)
                                .build())
                .build()
                .start();
    }

    /// Starts a server that answers as a secure one does to a client without TLS.
    private static Server startRefusingPlaintext() throws IOException {
        ServerInterceptor refusal = new ServerInterceptor() {
            @Override
            public <A, B> ServerCall.Listener<A> interceptCall(
                    ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
                call.close(Status.UNAVAILABLE.withDescription("this port speaks TLS"), new Metadata());
                return new ServerCall.Listener<>() {};
            }
        };
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                .addService(new LongboatGrpc.LongboatImplBase() {})
                .intercept(refusal)
                .build()
                .start();
    }

    private String fingerprint() throws IOException {
        return new Authority(KeyedCertificate.read(folder.resolve("authority.crt"), folder.resolve("authority.key")))
                .fingerprint();
    }

    @Test
    void keys_areForTheirOwner_andNothingIsReplacedUnasked() throws IOException {
        assertThat(cert("server", "localhost")).isEqualTo(ExitCode.LOCAL_FILE);
        assertThat(cert("ca")).isEqualTo(ExitCode.OK);
        assertThat(cert("client", "ada")).isEqualTo(ExitCode.OK);
        assertThat(cert("client", "no user")).isEqualTo(ExitCode.USAGE);
        byte[] first = Files.readAllBytes(folder.resolve("ada.key"));
        assertThat(cert("client", "ada")).isEqualTo(ExitCode.USAGE);
        assertThat(said()).contains("ada.crt exists already; --force replaces it");
        assertThat(folder.resolve("ada.key")).hasBinaryContent(first);
        assertThat(cert("client", "ada", "--force")).isEqualTo(ExitCode.OK);
        assertThat(Files.readAllBytes(folder.resolve("ada.key"))).isNotEqualTo(first);
        for (String key : List.of("ada.key", "authority.key")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(key))))
                    .isEqualTo("rw-------");
        }
        assertThat(Certificates.user(
                        Certificates.read(folder.resolve("ada.crt")).getFirst()))
                .contains("ada");
    }

    @Test
    void cert_makesTheDirectoryForItsFiles() {
        assertThat(run("cert", "ca", "--out=" + folder.resolve("new/pki"))).isEqualTo(ExitCode.OK);
        assertThat(folder.resolve("new/pki/authority.key")).exists();
    }

    @Test
    void cert_ca_isNotMadeElsewhereThanWasMeant() {
        assertThat(run("cert", "ca", "--ca=data/tls", "--out=" + folder)).isEqualTo(ExitCode.USAGE);
        assertThat(said()).contains("ca takes no --ca");
    }

    @Test
    void cert_withoutAnAuthority_saysHowToGetOne() {
        assertThat(cert("client", "ada")).isEqualTo(ExitCode.LOCAL_FILE);
        assertThat(said()).contains("--ca data/tls", "lbclient cert ca");
    }

    @Test
    void authority_isConfirmedBeforeThePasswordIsSent() throws IOException {
        assertThat(cert("ca")).isEqualTo(ExitCode.OK);
        assertThat(cert("server", "localhost", "127.0.0.1")).isEqualTo(ExitCode.OK);
        String fingerprint = fingerprint();
        Server server = start();
        try {
            String url = "longboat://ada@127.0.0.1:" + server.getPort();
            assertThat(run("login", url, "--password-file=-")).isEqualTo(ExitCode.USAGE);
            assertThat(said()).contains("has the fingerprint " + fingerprint);
            String wrong = "sha256:" + "0".repeat(64);
            assertThat(run("login", url, "--password-file=-", "--ca-fingerprint=" + wrong))
                    .isEqualTo(ExitCode.USAGE);
            assertThat(said()).contains("another fingerprint").contains("nothing was sent");
            assertThat(run("login", url, "--password-file=-", "--ca-fingerprint=" + fingerprint))
                    .isEqualTo(ExitCode.REFUSED);
            assertThat(said()).contains("Method not found"); // The call came through: this server has none.
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void loginAtSeveralNodes_confirmsTheAuthorityOfOneThatAnswers() throws IOException {
        assertThat(cert("ca")).isEqualTo(ExitCode.OK);
        assertThat(cert("server", "127.0.0.1")).isEqualTo(ExitCode.OK);
        Server server = start();
        try {
            String url = "longboat://root@127.0.0.1:1,127.0.0.1:" + server.getPort() + ",127.0.0.1:2";

            run("login", url, "--password-file=-", "--ca-fingerprint=" + fingerprint());

            assertThat(said()).contains("Method not found"); // The call came through.
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void secureServerThatTheLoginDidNotName_isToldApartFromAMissingLogin() throws IOException {
        Contexts contexts = Contexts.of(Map.of("HOME", folder.toString()));
        contexts.put(new LoginContext("work", Servers.parse("db1:7"), "PEM", "ada", new Login("lbt_secret", "1", 0)));
        contexts.use("work");
        contexts.save();
        Server front = startRefusingPlaintext();
        try {
            String address = "127.0.0.1:" + front.getPort();

            assertThat(run("get", "greeting", "--endpoint=" + address)).isEqualTo(ExitCode.UNAVAILABLE);

            assertThat(said())
                    .contains("your login is only for db1:7", "lbclient login longboat://ada@db1:7," + address)
                    .doesNotContain("USER@HOST");
        } finally {
            front.shutdownNow();
        }
    }

    /// The address 0.0.0.0 reaches this machine, but does not say so.
    @Test
    void password_isNotSentInPlaintext_whereNobodyCanBeAsked() throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                .build()
                .start();
        try {
            assertThat(run("login", "longboat://ada@0.0.0.0:" + server.getPort(), "--password-file=-"))
                    .isEqualTo(ExitCode.USAGE);
            assertThat(said()).contains("speaks plaintext").contains("nothing was sent");
            assertThat(run("login", "longboat://ada@127.0.0.1:" + server.getPort() + ",192.0.2.1", "--password-file=-"))
                    .isEqualTo(ExitCode.USAGE);
            assertThat(said()).contains("speaks plaintext");
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void certificate_mustBeForTheHostOfTheListThatIsReached() throws IOException {
        assertThat(cert("ca")).isEqualTo(ExitCode.OK);
        assertThat(cert("server", "localhost")).isEqualTo(ExitCode.OK);
        env.put("LONGBOAT_CA", folder.resolve("authority.crt").toString());
        Server server = start();
        try {
            run("whoami", "--url=longboat://localhost:1,127.0.0.1:" + server.getPort());
            assertThat(said()).contains("is not for this name or address");
            run("whoami", "--url=longboat://127.0.0.1:1,localhost:" + server.getPort());
            assertThat(said()).contains("Method not found"); // The call came through.
        } finally {
            server.shutdownNow();
        }
    }
}
