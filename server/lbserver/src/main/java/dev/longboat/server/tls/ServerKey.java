package dev.longboat.server.tls;

import dev.longboat.certs.KeyedCertificate;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Gives new connections the newest certificate of the server, with its key. Java asks for the two
/// one after the other, by an alias. The previous certificate is kept, because it may be replaced
/// between the two calls. Safe for concurrent use.
final class ServerKey extends X509ExtendedKeyManager {
    private volatile Known known;

    /// The newest certificate and the one before. Immutable.
    private record Known(long number, KeyedCertificate newest, KeyedCertificate before) {
        @Nullable
        KeyedCertificate by(String alias) {
            if (alias.equals(String.valueOf(number))) {
                return newest;
            }
            return alias.equals(String.valueOf(number - 1)) ? before : null;
        }
    }

    ServerKey(KeyedCertificate first) {
        this.known = new Known(0, first, first);
    }

    /// Gives this certificate to all connections that begin from now on. Called by one thread.
    void replace(KeyedCertificate next) {
        Known last = known;
        known = new Known(last.number() + 1, next, last.newest());
    }

    List<X509Certificate> chain() {
        return known.newest().chain();
    }

    X509Certificate certificate() {
        return known.newest().certificate();
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        Known now = known;
        String type = now.newest().certificate().getPublicKey().getAlgorithm();
        return keyType.equals(type) || keyType.startsWith(type + "_") ? String.valueOf(now.number()) : null;
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return chooseEngineServerAlias(keyType, issuers, null);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        KeyedCertificate found = known.by(alias);
        return found == null ? null : found.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        KeyedCertificate found = known.by(alias);
        return found == null ? null : found.key();
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        String alias = chooseEngineServerAlias(keyType, issuers, null);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }
}
