package dev.longboat.certs;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/// Reads certificates and says in plain words what they are. Immutable.
public final class Certificates {
    static final String USER = "longboat:user/";
    static final String NODE = "longboat:node/";

    private static final String OURS = "longboat:";
    private static final int FILE_BYTES_MAX = 1 << 20;
    private static final int DNS = 2;
    private static final int URI = 6;
    private static final int ADDRESS = 7;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMM uuuu HH:mm 'UTC'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private Certificates() {}

    /// Reads all certificates of a PEM file, at least one.
    ///
    /// @throws CertificateFileException when the file cannot be read or has none
    public static List<X509Certificate> read(Path file) throws CertificateFileException {
        String text = text(file);
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            int from = text.indexOf("-----BEGIN CERTIFICATE-----");
            while (from >= 0) {
                int next = text.indexOf("-----BEGIN ", from + 1);
                String one = text.substring(from, next < 0 ? text.length() : next);
                certificates.add(decode(one.getBytes(StandardCharsets.ISO_8859_1)));
                from = text.indexOf("-----BEGIN CERTIFICATE-----", from + 1);
            }
        } catch (GeneralSecurityException e) {
            throw new CertificateFileException("a certificate in " + file + " cannot be read: " + e.getMessage(), e);
        }
        if (certificates.isEmpty()) {
            throw new CertificateFileException(file + " has no certificate in the PEM form");
        }
        return List.copyOf(certificates);
    }

    static String text(Path file) throws CertificateFileException {
        try {
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new CertificateFileException(file + " is too long for a certificate or a key");
            }
            // The content is ASCII. Comments, byte order marks and the zeros of UTF-16 are not.
            return Files.readString(file, StandardCharsets.ISO_8859_1).replaceAll("[^\\x01-\\x7f]", "");
        } catch (CertificateFileException e) {
            throw e;
        } catch (NoSuchFileException e) {
            throw new CertificateFileException("there is no file " + file, e);
        } catch (AccessDeniedException e) {
            throw new CertificateFileException("this user may not read " + file, e);
        } catch (IOException e) {
            throw new CertificateFileException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /// Returns a certificate in the PEM form.
    public static String pem(X509Certificate certificate) {
        return PemKey.text("CERTIFICATE", encode(certificate));
    }

    /// Returns certificates in the PEM form, one after the other.
    public static String pemOfAll(List<X509Certificate> certificates) {
        return certificates.stream().map(Certificates::pem).collect(Collectors.joining());
    }

    /// Returns the SHA-256 of a certificate as it is shown and compared, such as `sha256:3f…`.
    public static String fingerprint(X509Certificate certificate) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
            return "sha256:" + HexFormat.of().formatHex(digest);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the certificate has no fingerprint", e);
        }
    }

    /// Reads a certificate in DER.
    public static X509Certificate decode(byte[] der) throws CertificateException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
    }

    /// Returns a certificate in DER.
    public static byte[] encode(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the certificate has no encoding", e);
        }
    }

    /// Whether a certificate names this issuer, and has its signature.
    public static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /// Returns the first certificate of a file and its issuers, without any that merely come along.
    public static List<X509Certificate> path(List<X509Certificate> file) {
        List<X509Certificate> path = new ArrayList<>();
        Optional<X509Certificate> next = file.stream().findFirst();
        while (next.isPresent() && !path.contains(next.get())) {
            path.add(next.get());
            next = issuer(next.get(), file);
        }
        return path;
    }

    /// Returns the certificate with the name of the issuer; of several, the last to end.
    public static Optional<X509Certificate> issuer(X509Certificate certificate, List<X509Certificate> among) {
        return among.stream()
                .filter(it -> it.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()))
                .max(Comparator.comparing(X509Certificate::getNotAfter));
    }

    /// Returns the user that a certificate names by its URI `longboat:user/NAME`; empty if it names
    /// none, or anything else of ours as well.
    public static Optional<String> user(X509Certificate certificate) {
        return ours(certificate, USER);
    }

    /// Returns the node that a certificate names by its URI `longboat:node/NAME`; empty if it names
    /// none, or anything else of ours beside it.
    public static Optional<String> node(X509Certificate certificate) {
        return ours(certificate, NODE);
    }

    /// Returns when a certificate was made. If it is not one of ours, this is when it begins.
    public static Instant made(X509Certificate certificate) {
        return Authority.made(certificate)
                .orElseGet(() -> certificate.getNotBefore().toInstant());
    }

    private static Optional<String> ours(X509Certificate certificate, String kind) {
        List<String> uris = uris(certificate);
        return uris.size() == 1 && uris.getFirst().startsWith(kind)
                ? Optional.of(uris.getFirst().substring(kind.length()))
                : Optional.empty();
    }

    /// Returns the common name of a certificate that names nobody by a URI of ours. To be trusted
    /// only if the operator's own authority has signed it.
    public static Optional<String> commonName(X509Certificate certificate) {
        return uris(certificate).isEmpty() ? name(certificate.getSubjectX500Principal()) : Optional.empty();
    }

    private static List<String> uris(X509Certificate certificate) {
        return names(certificate, URI).stream()
                .filter(uri -> uri.toLowerCase(Locale.ROOT).startsWith(OURS))
                .toList();
    }

    /// Returns the names and addresses for which a server's certificate is good.
    public static List<String> hosts(X509Certificate certificate) {
        List<String> hosts = new ArrayList<>(names(certificate, DNS));
        hosts.addAll(names(certificate, ADDRESS));
        return List.copyOf(hosts);
    }

    /// Whether a server's certificate is good for a name or an address.
    public static boolean isFor(X509Certificate certificate, String host) {
        Optional<InetAddress> address = address(host);
        if (address.isPresent()) {
            return names(certificate, ADDRESS).stream()
                    .anyMatch(name -> address(name).equals(address));
        }
        String name = host.toLowerCase(Locale.ROOT);
        int dot = name.indexOf('.');
        String any = dot < 0 ? name : "*" + name.substring(dot);
        return names(certificate, DNS).stream()
                .map(known -> known.toLowerCase(Locale.ROOT))
                .anyMatch(known -> known.equals(name) || known.equals(any));
    }

    /// Says what is wrong with a certificate at a moment; empty if nothing is.
    ///
    /// @param host the name or address under which its server was called; empty to leave that out
    public static Optional<String> fault(X509Certificate certificate, String host, Instant now) {
        String whose = "the certificate of " + owner(certificate);
        if (now.isAfter(certificate.getNotAfter().toInstant())) {
            return Optional.of(whose + " expired on " + time(certificate.getNotAfter()) + ": make a new one");
        }
        if (now.isBefore(certificate.getNotBefore().toInstant())) {
            return Optional.of(whose + " is good only from "
                    + time(certificate.getNotBefore())
                    + " on: check the clock of this machine");
        }
        if (!host.isEmpty() && !isFor(certificate, host)) {
            return Optional.of(whose + " is not for " + host + ": it is for "
                    + (hosts(certificate).isEmpty() ? "no server" : String.join(", ", hosts(certificate))));
        }
        return Optional.empty();
    }

    /// Says why clients refuse a certificate from a server, whatever its names and dates; empty if
    /// it has no extended key usage, or one that allows it (RFC 5280, section 4.2.1.12).
    public static Optional<String> unfitForServer(X509Certificate certificate) {
        String whose = "the certificate of " + owner(certificate);
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            return purposes == null
                            || purposes.contains(KeyPurposeId.id_kp_serverAuth.getId())
                            || purposes.contains(KeyPurposeId.anyExtendedKeyUsage.getId())
                    ? Optional.empty()
                    : Optional.of(whose + " is not for a server: its extended key usage lacks serverAuth");
        } catch (CertificateParsingException _) {
            return Optional.of(whose + " has an extended key usage that cannot be read");
        }
    }

    /// Explains a certificate in a few lines: whose it is, for what, until when, and signed by
    /// whom.
    public static List<String> explain(X509Certificate certificate) {
        X500Principal issuer = certificate.getIssuerX500Principal();
        boolean isOwn = issuer.equals(certificate.getSubjectX500Principal());
        String signer = name(issuer).orElse(issuer.getName());
        return List.of(
                "belongs to   " + owner(certificate),
                "good for     " + purpose(certificate),
                "good from    " + time(certificate.getNotBefore()),
                "good until   " + time(certificate.getNotAfter()),
                "signed by    " + (isOwn ? "itself" : signer),
                "fingerprint  " + fingerprint(certificate));
    }

    /// Returns who a certificate names, such as `the user anna`.
    static String owner(X509Certificate certificate) {
        return user(certificate)
                .map(name -> "the user " + name)
                .or(() -> node(certificate).map(name -> "the node " + name))
                .or(() -> name(certificate.getSubjectX500Principal()))
                .orElseGet(() -> certificate.getSubjectX500Principal().getName());
    }

    private static String purpose(X509Certificate certificate) {
        if (certificate.getBasicConstraints() >= 0) {
            return "signing other certificates";
        }
        if (user(certificate).isPresent()) {
            return "logging in";
        }
        if (node(certificate).isPresent()) {
            return "a node of a cluster, never for logging in";
        }
        List<String> hosts = hosts(certificate);
        return hosts.isEmpty() ? "nothing that Longboat knows" : "a server at " + String.join(", ", hosts);
    }

    private static String time(Date moment) {
        return TIME.format(moment.toInstant());
    }

    private static Optional<String> name(X500Principal principal) {
        X500Name name = X500Name.getInstance(principal.getEncoded());
        List<String> found = Arrays.stream(name.getRDNs(BCStyle.CN))
                .flatMap(part -> Arrays.stream(part.getTypesAndValues()))
                .filter(attribute -> attribute.getType().equals(BCStyle.CN))
                .map(attribute -> IETFUtils.valueToString(attribute.getValue()))
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private static List<String> names(X509Certificate certificate, int kind) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> name.getFirst().equals(kind))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList();
        } catch (CertificateParsingException _) {
            return List.of();
        }
    }

    /// Returns an address that is written out; empty for a name.
    static Optional<InetAddress> address(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
