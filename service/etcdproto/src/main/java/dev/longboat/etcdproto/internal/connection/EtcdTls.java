package dev.longboat.etcdproto.internal.connection;

import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;

/// What a connection to etcd shows and trusts. Immutable.
///
/// @param chain the certificates of the key
/// @param authorities none for those of the machine
public record EtcdTls(Optional<PrivateKey> key, List<X509Certificate> chain, List<X509Certificate> authorities) {
    public static final EtcdTls NONE = new EtcdTls(Optional.empty(), List.of(), List.of());

    /// Reads the files as they are now. Safe for concurrent use.
    public interface Reader {
        EtcdTls read() throws IOException;
    }

    ChannelCredentials credentials() throws IOException {
        try {
            TlsChannelCredentials.Builder builder = TlsChannelCredentials.newBuilder();
            if (key.isPresent()) {
                KeyStore own = emptyStore();
                own.setKeyEntry("own", key.get(), new char[0], chain.toArray(X509Certificate[]::new));
                KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
                keys.init(own, new char[0]);
                builder.keyManager(keys.getKeyManagers());
            }
            if (!authorities.isEmpty()) {
                KeyStore trusted = emptyStore();
                for (X509Certificate authority : authorities) {
                    trusted.setCertificateEntry("ca" + trusted.size(), authority);
                }
                TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                trust.init(trusted);
                builder.trustManager(trust.getTrustManagers());
            }
            return builder.build();
        } catch (GeneralSecurityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        return store;
    }

    /// Never shows the key.
    @Override
    public String toString() {
        return "the certificates for etcd";
    }
}
