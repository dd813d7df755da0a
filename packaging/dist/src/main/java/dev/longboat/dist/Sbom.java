package dev.longboat.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The program that makes Maven's SBOM describe the jars as they are shipped. A jar that has lost
/// its [signature][JarSignatures] gets its own hashes, and the published jar becomes its ancestor.
/// Confined to the main thread.
public final class Sbom {
    private Sbom() {}

    /// Takes the SBOM in CycloneDX, the directory of the shipped jars, and the file to write.
    public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
        JsonMapper json = JsonMapper.shared();
        JsonNode sbom = json.readTree(Path.of(arguments[0]));
        for (JsonNode component : sbom.path("components")) {
            String name = component.path("name").asString();
            Path jar =
                    Path.of(arguments[1], name + "-" + component.path("version").asString() + ".jar");
            // A jar with a classifier has the name and the version of another one, or no such file.
            if (Files.exists(jar) && !component.path("purl").asString().contains("classifier=")) {
                describe((ObjectNode) component, Files.readAllBytes(jar));
            }
        }
        json.writerWithDefaultPrettyPrinter().writeValue(Path.of(arguments[2]), sbom);
    }

    private static void describe(ObjectNode component, byte[] jar) throws NoSuchAlgorithmException {
        ObjectNode published = component.deepCopy();
        for (JsonNode hash : component.path("hashes")) {
            byte[] digest =
                    MessageDigest.getInstance(hash.path("alg").asString()).digest(jar);
            ((ObjectNode) hash).put("content", HexFormat.of().formatHex(digest));
        }
        if (!component.equals(published) && !component.path("group").asString().equals("dev.longboat")) {
            published.retain("type", "group", "name", "version", "hashes", "purl");
            ObjectNode pedigree = component.putObject("pedigree");
            pedigree.putArray("ancestors").add(published);
            pedigree.put("notes", "The published jar without its signature. No class is changed.");
        }
    }
}
