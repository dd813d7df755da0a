package dev.longboat.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.bouncycastle.cert.X509CertificateHolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Uses the published jars of the class path. Bouncy Castle's are signed.
final class JarSignaturesTest {
    private final Path lib;

    JarSignaturesTest(@TempDir Path lib) {
        this.lib = lib;
    }

    @Test
    void signedJar_losesItsSignatureAndNothingElse() throws Exception {
        Path published = jarOf(X509CertificateHolder.class);
        Path jar = Files.copy(published, lib.resolve("bcpkix-1.jar"));
        Path again = Files.copy(published, lib.resolve("again-1.jar"));

        JarSignatures.main(new String[] {lib.toString()});

        assertThat(JarSignatures.isSigned(published)).isTrue();
        assertThat(JarSignatures.isSigned(jar)).isFalse();
        assertThat(checksumsOfContent(jar)).isNotEmpty().isEqualTo(checksumsOfContent(published));
        assertThat(again).hasSameBinaryContentAs(jar);
        try (JarFile before = new JarFile(published.toFile());
                JarFile after = new JarFile(jar.toFile())) {
            assertThat(after.isMultiRelease()).isTrue();
            assertThat(after.getManifest().getMainAttributes())
                    .isEqualTo(before.getManifest().getMainAttributes());
            assertThat(after.getManifest().getEntries()).isEmpty();
        }
    }

    @Test
    void sbom_hasTheHashesOfTheShippedJars_andNamesThePublishedOneOfAChangedJar() throws Exception {
        Path signed = Files.copy(jarOf(X509CertificateHolder.class), lib.resolve("signed-1.jar"));
        Path plain = Files.copy(jarOf(JsonNode.class), lib.resolve("plain-1.jar"));
        String signedBefore = sha256(signed);
        String plainBefore = sha256(plain);
        Path sbom = Files.writeString(lib.resolve("bom.json"), """
            {"components": [
              {"group": "a", "name": "signed", "version": "1", "hashes": [{"alg": "SHA-256", "content": "%s"}]},
              {"group": "a", "name": "plain", "version": "1", "hashes": [{"alg": "SHA-256", "content": "%s"}]}]}
            """.formatted(signedBefore, plainBefore));

        JarSignatures.main(new String[] {lib.toString()});
        Sbom.main(new String[] {sbom.toString(), lib.toString(), sbom.toString()});

        JsonNode components = JsonMapper.shared().readTree(sbom).path("components");
        assertThat(components.at("/0/hashes/0/content").asString()).isEqualTo(sha256(signed));
        assertThat(components.at("/0/pedigree/ancestors/0/hashes/0/content").asString())
                .isEqualTo(signedBefore)
                .isNotEqualTo(sha256(signed));
        assertThat(components.at("/1/hashes/0/content").asString()).isEqualTo(plainBefore);
        assertThat(components.path(1).has("pedigree")).isFalse();
    }

    private static Path jarOf(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static String sha256(Path file) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    }

    private static Map<String, Long> checksumsOfContent(Path jar) throws IOException {
        Map<String, Long> checksums = new TreeMap<>();
        try (JarFile file = new JarFile(jar.toFile())) {
            for (JarEntry entry : Collections.list(file.entries())) {
                if (!entry.getName().matches("META-INF/.*\\.(MF|SF|RSA|DSA)")) {
                    checksums.put(entry.getName(), entry.getCrc());
                }
            }
        }
        return checksums;
    }
}
