package dev.longboat.server.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.certs.Authority;
import dev.longboat.certs.CertificateFileException;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.web.StartupHealth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The TLS of health checks while there is no store to serve. It is made for the first of them.
/// Safe for concurrent use.
///
/// It shows the server's certificate. With `--secure` there is none before the first store, because
/// a cluster has no CA before it is founded. It then shows one that nobody trusts, which is enough
/// for probes that do not check it, such as those of Kubernetes.
public final class StartupTls implements StartupHealth.Encryption {
    private final ServerConfig config;

    @GuardedBy("this")
    private Optional<Tls> servers = Optional.empty();

    @GuardedBy("this")
    private Optional<SslContext> context = Optional.empty();

    public StartupTls(ServerConfig config) {
        this.config = config;
    }

    /// Uses the server's TLS from now on, which follows its files.
    public synchronized void use(Tls tls) {
        servers = Optional.of(tls);
        context = Optional.empty();
    }

    @Override
    public synchronized Optional<SslContext> context() throws IOException {
        if (config.isEncrypted() && context.isEmpty()) {
            context = Optional.of(servers.isPresent() ? servers.get().forHttp1() : fromFiles());
        }
        return context;
    }

    private SslContext fromFiles() throws IOException {
        try {
            return Tls.open(config.tls().orElseGet(() -> OwnCertificates.files(config.data())))
                    .forHttp1();
        } catch (CertificateFileException _) {
            Instant now = Instant.now();
            KeyedCertificate untrusted =
                    Authority.create("Longboat is starting", now).server(List.of("localhost"), now);
            return SslContextBuilder.forServer(untrusted.key(), untrusted.chain())
                    .sslProvider(SslProvider.JDK)
                    .build();
        }
    }
}
