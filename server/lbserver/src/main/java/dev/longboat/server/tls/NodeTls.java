package dev.longboat.server.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.access.CertifiedUser;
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
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Lets the [Tls] of a node follow the CA of its cluster. It keeps the [ClientCertificates] in
/// `tls/clients`, so that a rotation also waits for a job that ran before the last restart. Safe
/// for concurrent use.
public final class NodeTls implements CaSource.Ports {
    private static final long SAVE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Tls tls;
    private final Optional<OwnCertificates> own;
    private final Predicate<CertifiedUser> isValid;
    private final Path file;
    private final SparseLog log = new SparseLog();

    @GuardedBy("this")
    private long savedAdditions;

    @GuardedBy("this")
    private long savedNanos = System.nanoTime();

    @GuardedBy("this")
    private String saved = "";

    /// @param own empty if the operator supplies the certificates
    public NodeTls(Path data, Tls tls, Optional<OwnCertificates> own, Predicate<CertifiedUser> isValid) {
        this.tls = tls;
        this.own = own;
        this.isValid = isValid;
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

    /// Writes a new certificate at once, and later uses once a minute.
    public synchronized void saveIfDue() {
        if (tls.clients().additions() != savedAdditions || System.nanoTime() - savedNanos >= SAVE_NANOS) {
            save();
        }
    }

    /// Writes the certificates, if anything has changed.
    public synchronized void save() {
        savedAdditions = tls.clients().additions();
        savedNanos = System.nanoTime();
        String text = tls.clients().encode();
        try {
            if (!text.equals(saved)) {
                TlsFile.replace(file, text, true);
                saved = text;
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
        saveIfDue();
        return tls.clients().of(issuer, isValid);
    }
}
