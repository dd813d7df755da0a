package dev.longboat.client;

import java.nio.file.Path;
import java.util.Optional;

/// Which servers a client trusts, and the certificate by which they know it. The texts have the PEM
/// form. Those that come from a file are read again for each new connection. Immutable.
///
/// @param authorities the certificates of the authorities that sign those of the servers; empty for
///     plaintext
/// @param certificate the client's own certificate; empty for none
/// @param key         its private key; empty for none
/// @param authoritiesFile where `authorities` were read
/// @param certificateFile where `certificate` was read
/// @param keyFile where `key` was read
public record TlsSettings(
        String authorities,
        String certificate,
        String key,
        Optional<Path> authoritiesFile,
        Optional<Path> certificateFile,
        Optional<Path> keyFile) {
    /// Trusts whoever answers, in plaintext.
    public static final TlsSettings NONE =
            new TlsSettings("", "", "", Optional.empty(), Optional.empty(), Optional.empty());

    TlsSettings withTrust(String text, Optional<Path> file) {
        return new TlsSettings(text, certificate, key, file, certificateFile, keyFile);
    }

    TlsSettings withCertificate(String text, String keyText, Optional<Path> file, Optional<Path> fileOfKey) {
        return new TlsSettings(authorities, text, keyText, authoritiesFile, file, fileOfKey);
    }

    boolean isEncrypted() {
        return !authorities.isEmpty();
    }

    /// Says what there is, and never the key itself.
    @Override
    public String toString() {
        return (isEncrypted() ? "TLS" : "plaintext") + (key.isEmpty() ? "" : " with a certificate");
    }
}
