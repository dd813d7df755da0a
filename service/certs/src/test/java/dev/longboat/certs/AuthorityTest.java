package dev.longboat.certs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AuthorityTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final Authority AUTHORITY = Authority.create("Longboat", NOW);

    @TempDir
    Path folder;

    @Test
    void certificates_areSignedByTheAuthority() throws GeneralSecurityException {
        for (KeyedCertificate issued : List.of(
                AUTHORITY.server(List.of("localhost"), NOW),
                AUTHORITY.client("anna", NOW),
                AUTHORITY.node("n1", NOW),
                AUTHORITY.own())) {
            issued.certificate().verify(AUTHORITY.own().certificate().getPublicKey());
        }
    }

    /// Tests invariant U2.
    @Test
    void certificateOfUserOrNode_namesOnlyHimOrIt() {
        X509Certificate anna = AUTHORITY.client("anna", NOW).certificate();
        assertThat(Certificates.user(anna)).contains("anna");
        assertThat(Certificates.node(anna)).isEmpty();
        assertThat(Certificates.commonName(anna)).isEmpty();
        X509Certificate node = AUTHORITY.node("anna", NOW).certificate();
        assertThat(Certificates.user(node)).isEmpty();
        assertThat(Certificates.commonName(node)).isEmpty();
        assertThat(Certificates.node(node)).contains("anna");
        assertThat(Certificates.commonName(AUTHORITY.server(List.of("db"), NOW).certificate()))
                .contains("db");
    }

    @Test
    void certificateOfServer_isForItsNamesAlone() {
        X509Certificate server = AUTHORITY
                .server(List.of("db.example", "*.db.example", "127.0.0.1", "::1"), NOW)
                .certificate();
        assertThat(Stream.of("db.example", "DB.example", "a.db.example", "127.0.0.1", "0:0:0:0:0:0:0:1"))
                .allMatch(host -> Certificates.isFor(server, host));
        assertThat(Stream.of("example", "a.b.db.example", "127.0.0.2", "::2", "*.db", "adb.example"))
                .noneMatch(host -> Certificates.isFor(server, host));
        assertThatThrownBy(() -> AUTHORITY.server(List.of("not a name"), NOW)).hasMessageContaining("not a name");
    }

    @Test
    void fault_isSaidInASentence() {
        X509Certificate server = AUTHORITY.server(List.of("localhost"), NOW).certificate();
        assertThat(Certificates.fault(server, "localhost", NOW)).isEmpty();
        assertThat(Certificates.fault(server, "", NOW)).isEmpty();
        assertThat(Certificates.fault(server, "example", NOW))
                .contains("the certificate of localhost is not for example: it is for localhost");
        assertThat(Certificates.fault(server, "localhost", NOW.plus(Duration.ofDays(366))))
                .contains("the certificate of localhost expired on 1 Mar 2027 12:00 UTC: make a new one");
        assertThat(Certificates.fault(server, "localhost", NOW.minus(Duration.ofDays(1)))
                        .orElseThrow())
                .contains("good only from 1 Mar 2026 11:00 UTC on");
    }

    @Test
    void explain_saysWhoseAndForWhat() {
        assertThat(Certificates.explain(AUTHORITY.client("anna", NOW).certificate()))
                .contains("belongs to   the user anna", "good for     logging in", "good until   1 Mar 2027 12:00 UTC")
                .anyMatch(line -> line.startsWith("signed by    Longboat "))
                .anyMatch(line -> line.matches("fingerprint  sha256:[0-9a-f]{64}"));
        assertThat(Certificates.explain(AUTHORITY.own().certificate()))
                .contains("good for     signing other certificates", "good until   27 Feb 2036 12:00 UTC");
    }

    /// Tests invariant U1.
    @Test
    void writtenFiles_areReadAgain_andOnlyTheOwnerReadsTheKey() throws IOException {
        KeyedCertificate anna = AUTHORITY.client("anna", NOW);
        Path certificate = folder.resolve("anna.crt");
        Path key = folder.resolve("anna.key");
        anna.write(certificate, key);
        anna.write(certificate, key);
        assertThat(KeyedCertificate.read(certificate, key)).isEqualTo(anna);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
                .isEqualTo("rw-------");
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactlyInAnyOrder(certificate, key);
        }
        assertThat(anna.toString()).doesNotContain("PRIVATE");
    }

    @Test
    void filesThatDoNotFit_areRefusedWithASentence() throws IOException {
        AUTHORITY.client("anna", NOW).write(folder.resolve("anna.crt"), folder.resolve("anna.key"));
        AUTHORITY.client("bob", NOW).write(folder.resolve("bob.crt"), folder.resolve("bob.key"));
        assertRefused("anna.crt", "bob.key", "does not belong to the certificate");
        assertRefused("anna.crt", "none.key", "there is no file");
        assertRefused("anna.crt", "anna.crt", "has no private key");
        assertRefused("anna.key", "anna.key", "has no certificate");
        Files.writeString(
                folder.resolve("cut.crt"),
                Files.readString(folder.resolve("anna.crt")).substring(0, 200));
        assertRefused("cut.crt", "anna.key", "cannot be read");
    }

    /// An operator's own authority may have a key of any of these kinds.
    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA", "Ed25519", "RSASSA-PSS"})
    @Tag("ci")
    void keysOfEveryKind_canSign(String kind) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(kind);
        if (kind.startsWith("RSA")) {
            generator.initialize(1024); // Longer keys take seconds to make.
        }
        assertSigns(generator);
    }

    @Test
    void keyOfRsaPssThatNamesItsParameters_signsWithThem() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSASSA-PSS");
        PSSParameterSpec only = new PSSParameterSpec("SHA-384", "MGF1", MGF1ParameterSpec.SHA384, 48, 1);
        generator.initialize(new RSAKeyGenParameterSpec(1024, RSAKeyGenParameterSpec.F4, only));
        assertSigns(generator);
    }

    private void assertSigns(KeyPairGenerator generator) throws Exception {
        KeyPair pair = generator.generateKeyPair();
        X500Name name = new X500Name("CN=operator");
        X509Certificate own = new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                name, BigInteger.ONE, Date.from(NOW), Date.from(NOW), name, pair.getPublic())
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .build(new Signer(pair.getPrivate())));
        new KeyedCertificate(pair.getPrivate(), List.of(own))
                .write(folder.resolve("own.crt"), folder.resolve("own.key"));

        Authority read = new Authority(KeyedCertificate.read(folder.resolve("own.crt"), folder.resolve("own.key")));

        X509Certificate signed = read.client("anna", NOW).certificate();
        assertThatCode(() -> signed.verify(pair.getPublic())).doesNotThrowAnyException();
        assertThat(Signer.fits(pair.getPrivate(), generator.generateKeyPair().getPublic()))
                .isFalse();
    }

    private void assertRefused(String certificate, String key, String why) {
        assertThatThrownBy(() -> KeyedCertificate.read(folder.resolve(certificate), folder.resolve(key)))
                .isInstanceOf(CertificateFileException.class)
                .hasMessageContaining(why);
    }
}
