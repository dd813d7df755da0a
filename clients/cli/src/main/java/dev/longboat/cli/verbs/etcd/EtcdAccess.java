package dev.longboat.cli.verbs.etcd;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.verbs.access.PasswordOption;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdTls;
import dev.longboat.etcdproto.internal.connection.EtcdUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Says how an etcd is reached: its certificates and the login. Nothing of the login at the
/// Longboat server is sent there (L6). Confined to the main thread.
///
/// @param flag what the names of the options for TLS begin with, such as `--source`
public record EtcdAccess(
        String flag,
        @Nullable Path authority,
        @Nullable Path certificate,
        @Nullable Path key,
        PasswordOption password) {
    boolean isGiven() {
        return files().findAny().isPresent() || password.isGiven();
    }

    private Stream<Path> files() {
        return Stream.concat(
                Stream.ofNullable(authority), Stream.concat(Stream.ofNullable(certificate), Stream.ofNullable(key)));
    }

    /// Returns the etcd at a URL. Nothing is sent to it yet.
    EtcdConnection connect(Call call, String location) throws IOException {
        EtcdUrl url = EtcdUrl.parse(location);
        refuseIf(url.user().isEmpty() && password.isGiven(), "--password-file needs a user: etcd://USER@HOST:PORT");
        refuseIf(url.hasPassword(), "others can see a password in a URL; give --password-file FILE, or type it");
        refuseIf(certificate == null && key != null, "%s-key needs %s-cert", flag, flag);
        String secret = url.user().isPresent()
                ? password.present(call, url.user().get()).text()
                : "";
        boolean isSecure = url.isSecure() || files().findAny().isPresent();
        return new EtcdConnection(url, secret, isSecure ? Optional.of(reader()) : Optional.empty(), flag);
    }

    /// A pipe can be read only once.
    private EtcdTls.Reader reader() throws IOException {
        if (files().allMatch(Files::isRegularFile)) {
            return this::read;
        }
        EtcdTls once = read();
        return () -> once;
    }

    private EtcdTls read() throws IOException {
        List<X509Certificate> trusted = authority == null ? List.of() : Certificates.read(authority);
        if (certificate == null) {
            return new EtcdTls(Optional.empty(), List.of(), trusted);
        }
        KeyedCertificate own = KeyedCertificate.read(certificate, key == null ? certificate : key);
        return new EtcdTls(Optional.of(own.key()), own.chain(), trusted);
    }
}
