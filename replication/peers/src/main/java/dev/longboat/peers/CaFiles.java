package dev.longboat.peers;

import dev.longboat.certs.Authority;
import dev.longboat.certs.TlsFile;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.SealedText;
import dev.longboat.proto.peers.CaState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;

/// Keeps a [ClusterCa] in the directory `tls` of a node. Confined to one thread at a time.
///
/// A first CA needs only `authority.crt` and `authority.key`. Two files cannot be replaced at once,
/// so from the first rotation on the file `rotation` has everything, and those two follow from it.
record CaFiles(MemberDirectory memberDirectory) {
    private static final String ROTATION = DataDirectory.TLS + "/rotation";
    private static final String HEAD = "Longboat rotation\nformat 1\n";
    private static final int BYTES_MAX = 1 << 20;

    /// @throws DamagedFileException when the files are missing, or cannot be used
    ClusterCa read() throws DamagedFileException {
        String fault;
        try {
            if (memberDirectory.real().exists(ROTATION)) {
                return readRotation();
            }
            Optional<Authority> found = Authority.find(directory());
            if (found.isPresent()) {
                return ClusterCa.of(checked(found.get()));
            }
            fault = "is missing";
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            fault = "cannot be used (" + e.getMessage() + ")";
        }
        throw new DamagedFileException(
                DataDirectory.TLS,
                0,
                "the cluster's certificate authority " + fault
                        + ": copy tls/authority.crt and tls/authority.key from another node, with tls/rotation if it has one");
    }

    private ClusterCa readRotation() throws IOException {
        String body = SealedText.bodyOf(SealedText.read(memberDirectory.real(), ROTATION, BYTES_MAX))
                .filter(text -> text.startsWith(HEAD))
                .orElseThrow(() -> new IOException(ROTATION + " is damaged, or of a later release"));
        return CaCodec.decode(CaState.parseFrom(
                Base64.getDecoder().decode(body.substring(HEAD.length()).strip())));
    }

    /// A changed byte may leave a certificate readable. One that a node has made signs itself.
    private static Authority checked(Authority authority) throws GeneralSecurityException, IOException {
        X509Certificate own = authority.own().certificate();
        if (isMadeByNode(own)) {
            own.verify(own.getPublicKey());
            if (authority.own().chain().stream().skip(1).anyMatch(CaFiles::isMadeByNode)) {
                throw new IOException("there are two, and " + ROTATION + " is missing");
            }
        }
        return authority;
    }

    private static boolean isMadeByNode(X509Certificate certificate) {
        return Stream.of(certificate.getSubjectX500Principal(), certificate.getIssuerX500Principal())
                .anyMatch(name -> name.getName().contains(PeerTls.AUTHORITY));
    }

    /// Writes all files.
    void keep(ClusterCa ca) throws IOException {
        memberDirectory.real().syncDirectory(""); // This is refused if the directory is lost.
        publish(ca);
        if (ca.hasHistory() || memberDirectory.real().exists(ROTATION)) {
            commit(ca);
        }
    }

    /// Makes a stage durable by one rename.
    void commit(ClusterCa ca) throws IOException {
        String body =
                HEAD + Base64.getEncoder().encodeToString(CaCodec.encode(ca).toByteArray()) + "\n";
        TlsFile.replace(
                memberDirectory.root().resolve(ROTATION),
                new String(SealedText.of(body), StandardCharsets.US_ASCII),
                true);
    }

    /// Brings `authority.crt` and `authority.key` up to date.
    void publish(ClusterCa ca) throws IOException {
        if (!isPublished(ca)) {
            ca.published().keep(directory());
        }
    }

    private boolean isPublished(ClusterCa ca) {
        try {
            Optional<Authority> found = Authority.find(directory());
            return found.isPresent()
                    && found.get().own().chain().equals(ca.published().own().chain());
        } catch (IOException | IllegalArgumentException _) {
            return false;
        }
    }

    /// Whether no file is damaged or missing.
    boolean areSound(ClusterCa inUse) {
        try {
            ClusterCa found = read();
            return !inUse.hasHistory() || (found.hasHistory() && isPublished(inUse));
        } catch (DamagedFileException _) {
            return false;
        }
    }

    private Path directory() {
        return memberDirectory.root().resolve(DataDirectory.TLS);
    }
}
