package dev.longboat.server.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.access.CredentialReview;
import dev.longboat.certs.Authority;
import dev.longboat.certs.TlsFile;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.FileErrors;
import dev.longboat.peers.internal.CaSource;
import dev.longboat.proto.v1.ShownCertificate;
import dev.longboat.transport.SparseLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// Lets the [Tls] of a node follow the CA of its cluster. It keeps the [ClientCertificates] in
/// `tls/clients`, so that a rotation also waits for a job that ran before the last restart. Safe
/// for concurrent use.
public final class NodeTls implements CaSource.Ports {
    private final Tls tls;
    private final Optional<OwnCertificates> own;
    private final CredentialReview review;
    private final Path file;
    private final SparseLog log = new SparseLog();

    @GuardedBy("this")
    private long savedAdditions;

    /// @param own empty if the operator supplies the certificates
    public NodeTls(Path data, Tls tls, Optional<OwnCertificates> own, CredentialReview review) {
        this.tls = tls;
        this.own = own;
        this.review = review;
        this.file = data.resolve(DataDirectory.TLS).resolve("clients");
    }

    /// Reads which certificates clients have shown before this start.
    public synchronized void load() {
        try {
            if (Files.exists(file)) {
                Files.readAllLines(file, StandardCharsets.ISO_8859_1).forEach(tls.clients()::decode);
            }
            savedAdditions = tls.clients().additions();
        } catch (IOException e) {
            log.warn("the list of client certificates cannot be read: " + FileErrors.describe(e));
        }
    }

    /// Writes them, if there is a new one.
    public synchronized void save() {
        long additions = tls.clients().additions();
        try {
            if (additions != savedAdditions) {
                TlsFile.replace(file, tls.clients().encode(), true);
                savedAdditions = additions;
            }
        } catch (IOException e) {
            log.warn("the list of client certificates cannot be kept: " + FileErrors.describe(e));
        }
    }

    @Override
    public void follow(Authority issuer, List<X509Certificate> dropped) throws IOException {
        tls.clients().drop(dropped);
        if (own.isPresent()) {
            own.get().issueFrom(issuer);
            tls.reload();
        }
    }

    @Override
    public X509Certificate certificate() {
        return tls.certificate();
    }

    @Override
    public List<ShownCertificate> shown(X509Certificate issuer) {
        save();
        return tls.clients().of(issuer, review::isValid);
    }
}
