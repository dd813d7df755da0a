package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.LoginRequest;
import dev.longboat.proto.v1.LoginResponse;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.Installed;
import io.grpc.Server;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Logs in at a server that shows its certificate and an intermediate CA, but not the root (L7).
@Tag("ci")
final class CompanyLoginTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final Map<String, String> env = new HashMap<>();
    private String host = "127.0.0.1";
    private int port;

    @BeforeEach
    void makeAuthorities() throws Exception {
        env.put("HOME", folder.toString());
        env.put("LB_TIMEOUT", HangTimeout.TEXT);
        authority("root");
        authority("stranger");
        authority("first", "-CA", "root.crt", "-CAkey", "root.key");
        authority("second", "-CA", "root.crt", "-CAkey", "root.key");
    }

    private void authority(String name, String... issuer) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(Installed.program("openssl", "openssl").toString()));
        command.addAll(List.of("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc"));
        command.addAll(List.of("-subj", "/CN=" + name, "-out", name + ".crt", "-keyout", name + ".key"));
        command.addAll(List.of(issuer));
        assertThat(new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    private Path certificate(String name) {
        return folder.resolve(name + ".crt");
    }

    private String pin(String name) throws IOException {
        return "--ca-fingerprint="
                + Certificates.fingerprint(Certificates.read(certificate(name)).getFirst());
    }

    private Server start(String issuer) throws IOException {
        KeyedCertificate own = new Authority(
                        KeyedCertificate.read(certificate(issuer), folder.resolve(issuer + ".key")))
                .server(List.of(host), Instant.now());
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port))
                .sslContext(
                        GrpcSslContexts.configure(SslContextBuilder.forServer(own.key(), own.chain()), SslProvider.JDK)
                                .build())
                .addService(new AccessGrpc.AccessImplBase() {
                    @Override
                    public void login(LoginRequest request, StreamObserver<LoginResponse> reply) {
                        reply.onNext(
                                LoginResponse.newBuilder().setToken("lbt_1").build());
                        reply.onCompleted();
                    }
                })
                .build()
                .start();
    }

    /// Logs in at the same address as before, where the certificate is now from this issuer.
    private ExitCode logIn(String issuer, String... options) throws Exception {
        Server server = start(issuer);
        try {
            port = server.getPort();
            said.reset();
            List<String> words =
                    new ArrayList<>(List.of("login", "longboat://ada@127.0.0.1:" + port, "--password-file=-"));
            words.addAll(List.of(options));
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
            return List.of(ExitCode.values()).get(LbClient.run(words, here));
        } finally {
            server.shutdownNow().awaitTermination();
        }
    }

    private String said() {
        return said.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"SSL_CERT_FILE, false", "SSL_CERT_FILE, true", "LONGBOAT_CA, false", "LONGBOAT_CA, true"})
    void knownRoot_isKept_andOutlastsTheIntermediate(String variable, boolean isPinned) throws Exception {
        env.put(variable, certificate("root").toString());
        assertThat(isPinned ? logIn("first", pin("root")) : logIn("first")).isEqualTo(ExitCode.OK);
        assertThat(said()).isEmpty();
        env.remove(variable);
        assertThat(logIn("second")).isEqualTo(ExitCode.OK);
    }

    @Test
    void unknownRoot_isAskedFor() throws Exception {
        assertThat(logIn("first")).isEqualTo(ExitCode.USAGE);
        assertThat(said()).contains("not that of a root CA", "LONGBOAT_CA");
        assertThat(logIn("first", pin("root"))).isEqualTo(ExitCode.USAGE);
        assertThat(said()).contains("does not show its root CA", "LONGBOAT_CA");
    }

    @Test
    void pinnedIntermediate_warns_andGivesWayOnlyToItsOwnRoot() throws Exception {
        assertThat(logIn("first", pin("first"))).isEqualTo(ExitCode.OK);
        assertThat(said()).contains("a renewal can lock you out");
        assertThat(logIn("second")).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(said()).contains("LONGBOAT_CA");
        env.put("SSL_CERT_FILE", certificate("stranger").toString());
        assertThat(logIn("stranger")).isEqualTo(ExitCode.UNAVAILABLE);
        env.put("SSL_CERT_FILE", certificate("root").toString());
        assertThat(logIn("second")).isEqualTo(ExitCode.OK);
        assertThat(said()).contains("their common root");
    }

    @Test
    void trustOfTheMachine_excusesNoOtherFingerprintOrName() throws Exception {
        env.put("SSL_CERT_FILE", certificate("root").toString());
        assertThat(logIn("first", pin("stranger"))).isEqualTo(ExitCode.USAGE);
        host = "elsewhere";
        assertThat(logIn("first")).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(said()).contains("is not for this name");
    }
}
