package dev.longboat.certs;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Map;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/// Private keys in PEM files, in each of the forms in which they are found. Immutable.
final class PemKey {
    private static final int LINE_CHARACTERS = 64;
    private static final Map<ASN1ObjectIdentifier, String> ALGORITHMS =
            Map.of(X9ObjectIdentifiers.id_ecPublicKey, "EC", PKCSObjectIdentifiers.rsaEncryption, "RSA");

    private PemKey() {}

    /// Reads the first private key of a file.
    static PrivateKey read(Path file) throws CertificateFileException {
        try (PEMParser parser = new PEMParser(new StringReader(Certificates.text(file)))) {
            for (Object found = parser.readObject(); found != null; found = parser.readObject()) {
                switch (found) {
                    case PrivateKeyInfo key -> {
                        return key(key);
                    }
                    case PEMKeyPair pair -> {
                        return key(pair.getPrivateKeyInfo());
                    }
                    case PEMEncryptedKeyPair _, PKCS8EncryptedPrivateKeyInfo _ ->
                        throw new CertificateFileException("the key in " + file
                                + " is encrypted by a password: give a key without one, readable by its owner alone");
                    default -> {
                        // A file may have other things beside the key.
                    }
                }
            }
        } catch (CertificateFileException e) {
            throw e;
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            throw new CertificateFileException("the key in " + file + " cannot be read: " + e.getMessage(), e);
        }
        throw new CertificateFileException(file + " has no private key in the PEM form");
    }

    private static PrivateKey key(PrivateKeyInfo key) throws IOException, GeneralSecurityException {
        var algorithm = key.getPrivateKeyAlgorithm().getAlgorithm();
        String name = ALGORITHMS.getOrDefault(algorithm, algorithm.getId());
        return KeyFactory.getInstance(name).generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));
    }

    /// Returns bytes in the PEM form.
    static String text(String what, byte[] bytes) {
        String body = Base64.getMimeEncoder(LINE_CHARACTERS, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + what + "-----\n" + body + "\n-----END " + what + "-----\n";
    }
}
