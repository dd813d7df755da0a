package dev.longboat.peers;

import com.google.protobuf.ByteString;
import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.proto.peers.CaKey;
import dev.longboat.proto.peers.CaState;
import dev.longboat.proto.peers.Welcome;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Turns a [ClusterCa] into messages and back. They contain private keys. Immutable; holds no
/// state.
final class CaCodec {
    private CaCodec() {}

    static CaKey encode(Authority authority) {
        return CaKey.newBuilder()
                .setCertificate(der(authority.own().certificate()))
                .setKey(ByteString.copyFrom(authority.own().key().getEncoded()))
                .build();
    }

    static CaState encode(ClusterCa ca) {
        CaState.Builder state = CaState.newBuilder()
                .setStage(ca.stage())
                .setCurrent(encode(ca.current()))
                .addAllDropped(ca.dropped().stream().map(CaCodec::der).toList())
                .addAllOutgoingSecrets(ca.outgoingSecrets())
                .addAllRetiredSecrets(ca.retiredSecrets())
                .setBegunRevision(ca.begunRevision());
        ca.next().map(CaCodec::encode).ifPresent(state::setNext);
        return state.build();
    }

    private static ByteString der(X509Certificate certificate) {
        return ByteString.copyFrom(Certificates.encode(certificate));
    }

    static Welcome.Builder welcome(ClusterCa ca) {
        CaKey issuer = encode(ca.issuer());
        Welcome.Builder welcome =
                Welcome.newBuilder().setAuthority(issuer.getCertificate()).setAuthorityKey(issuer.getKey());
        return ca.hasHistory() ? welcome.setCaState(encode(ca)) : welcome;
    }

    static ClusterCa decode(Welcome welcome) throws IOException {
        return welcome.hasCaState()
                ? decode(welcome.getCaState())
                : ClusterCa.of(decode(CaKey.newBuilder()
                        .setCertificate(welcome.getAuthority())
                        .setKey(welcome.getAuthorityKey())
                        .build()));
    }

    static Authority decode(CaKey encoded) throws IOException {
        try {
            X509Certificate certificate =
                    Certificates.decode(encoded.getCertificate().toByteArray());
            PrivateKey key = KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(encoded.getKey().toByteArray()));
            return new Authority(new KeyedCertificate(key, List.of(certificate)));
        } catch (GeneralSecurityException e) {
            throw unreadable(e);
        }
    }

    static ClusterCa decode(CaState state) throws IOException {
        try {
            List<X509Certificate> dropped = new ArrayList<>();
            for (ByteString each : state.getDroppedList()) {
                dropped.add(Certificates.decode(each.toByteArray()));
            }
            return new ClusterCa(
                    state.getStage(),
                    decode(state.getCurrent()),
                    state.hasNext() ? Optional.of(decode(state.getNext())) : Optional.empty(),
                    List.copyOf(dropped),
                    List.copyOf(state.getOutgoingSecretsList()),
                    List.copyOf(state.getRetiredSecretsList()),
                    state.getBegunRevision());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw unreadable(e);
        }
    }

    private static IOException unreadable(Exception cause) {
        return new IOException("the certificate authority of the cluster cannot be read: " + cause.getMessage(), cause);
    }
}
