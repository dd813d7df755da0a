package dev.longboat.certs;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/// A certificate with its private key. Immutable.
///
/// @param key the private key, which belongs to the first certificate
/// @param chain the certificate, followed by those of its issuers, if any
public record KeyedCertificate(PrivateKey key, List<X509Certificate> chain) {
    public KeyedCertificate {
        chain = List.copyOf(chain);
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("a key needs a certificate");
        }
    }

    /// Reads a certificate and its key from two PEM files, or from one that has both.
    ///
    /// @throws CertificateFileException when a file cannot be read, or the key belongs to another
    ///     certificate
    public static KeyedCertificate read(Path certificate, Path key) throws CertificateFileException {
        KeyedCertificate read = new KeyedCertificate(PemKey.read(key), Certificates.read(certificate));
        if (!Signer.fits(read.key(), read.certificate().getPublicKey())) {
            throw new CertificateFileException("the key in " + key + " does not belong to the certificate in "
                    + certificate + ": name the two files that were made together");
        }
        return read;
    }

    /// Writes both files, which are durable when it returns. Each is replaced atomically, the key
    /// first, so a power cut never leaves the new certificate without its key.
    public void write(Path certificate, Path key) throws IOException {
        TlsFile.replace(key, PemKey.text("PRIVATE KEY", this.key.getEncoded()), true);
        TlsFile.replace(certificate, Certificates.pemOfAll(chain), false);
    }

    /// Returns the certificate that the key belongs to.
    public X509Certificate certificate() {
        return chain.getFirst();
    }

    /// Says whose the key is, and never what it is.
    @Override
    public String toString() {
        return "the key of " + certificate().getSubjectX500Principal();
    }
}
