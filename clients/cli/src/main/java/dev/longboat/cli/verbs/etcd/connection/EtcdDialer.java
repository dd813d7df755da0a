package dev.longboat.cli.verbs.etcd.connection;

import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.verbs.access.PasswordOption;
import dev.longboat.etcdproto.AuthenticateRequest;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Says how an etcd is reached: its certificates and the login. Nothing of the login at the
/// Longboat server is sent there (L6). Confined to the main thread.
///
/// @param flag what the names of the options for TLS begin with, such as `--source`
public record EtcdDialer(
        String flag,
        @Nullable Path authority,
        @Nullable Path certificate,
        @Nullable Path key,
        PasswordOption password) {
    private static final int PORT = 2379;
    private static final int PORT_MAX = 65_535;
    private static final Pattern URL = Pattern.compile("etcd(?<secure>s?)://(?:(?<user>.+)@)?(?<members>[^/]+)/?");
    private static final Pattern MEMBER = Pattern.compile(
            "(?:\\[(?<address>[0-9A-Fa-f:.]+)]|(?<host>[A-Za-z0-9][A-Za-z0-9._-]*))(?::(?<port>\\d{1,5}))?");

    private record Address(String host, int port) {}

    public boolean isGiven() {
        return asksForTls() || password.isGiven();
    }

    private boolean asksForTls() {
        return authority != null || certificate != null || key != null;
    }

    /// Returns the etcd at a URL. Nothing is sent to it yet.
    public EtcdConnection connect(Call call, String location) throws IOException {
        Matcher url = URL.matcher(location);
        if (!url.matches()) {
            throw malformed();
        }
        List<Address> addresses = Stream.of(url.group("members").split(",", -1))
                .map(EtcdDialer::address)
                .toList();
        Optional<AuthenticateRequest> login = login(call, url.group("user"));
        Optional<SslContext> tls =
                !url.group("secure").isEmpty() || asksForTls() ? Optional.of(tls()) : Optional.empty();
        return new EtcdConnection(
                addresses.stream().map(address -> member(address, tls)).toList(), login, flag);
    }

    private static Address address(String text) {
        Matcher member = MEMBER.matcher(text);
        int port = !member.matches() ? 0 : member.group("port") == null ? PORT : Integer.parseInt(member.group("port"));
        if (port < 1 || port > PORT_MAX) {
            throw malformed();
        }
        return new Address(member.group("host") == null ? member.group("address") : member.group("host"), port);
    }

    private static UsageException malformed() {
        return new UsageException("an etcd is written as etcd://[USER@]HOST[:PORT][,HOST[:PORT]...]");
    }

    private static EtcdConnection.Member member(Address address, Optional<SslContext> tls) {
        NettyChannelBuilder channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                .disableServiceConfigLookUp()
                .maxInboundMessageSize(Integer.MAX_VALUE);
        tls.ifPresentOrElse(channel::sslContext, channel::usePlaintext);
        return new EtcdConnection.Member(address.host() + ":" + address.port(), channel.build());
    }

    private Optional<AuthenticateRequest> login(Call call, @Nullable String user) throws IOException {
        if (user == null) {
            if (password.isGiven()) {
                throw new UsageException("--password-file needs a user: etcd://USER@HOST:PORT");
            }
            return Optional.empty();
        }
        if (user.contains(":")) {
            throw new UsageException("others can see a password in a URL; give --password-file FILE, or type it");
        }
        return Optional.of(AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword(password.present(call, user).text())
                .build());
    }

    private SslContext tls() throws IOException {
        SslContextBuilder builder = SslContextBuilder.forClient();
        if (certificate != null) {
            KeyedCertificate own = KeyedCertificate.read(certificate, key == null ? certificate : key);
            builder.keyManager(own.key(), own.chain());
        } else if (key != null) {
            throw new UsageException("%s-key needs %s-cert", flag, flag);
        }
        if (authority != null) {
            builder.trustManager(Certificates.read(authority));
        }
        return GrpcSslContexts.configure(builder, SslProvider.JDK)
                .protocols("TLSv1.3", "TLSv1.2")
                .build();
    }
}
