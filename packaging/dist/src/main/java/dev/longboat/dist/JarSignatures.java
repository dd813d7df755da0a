package dev.longboat.dist;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// The program that removes the signatures of the gathered jars. Java would verify a signed jar at
/// every start, and keeps none of its classes in an AOT cache. The check protects nothing, since
/// Java accepts the same jar without a signature. Confined to the main thread.
public final class JarSignatures {
    private static final Pattern SIGNATURE = Pattern.compile("(?i)META-INF/([^/]+\\.(SF|RSA|DSA|EC)|SIG-[^/]+)");

    private JarSignatures() {}

    /// Takes the directory of the jars.
    public static void main(String[] arguments) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(arguments[0]), "*.jar")) {
            for (Path jar : jars) {
                if (isSigned(jar)) {
                    remove(jar);
                }
            }
        }
    }

    static boolean isSigned(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream().anyMatch(JarSignatures::isSignature);
        }
    }

    private static boolean isSignature(ZipEntry entry) {
        return SIGNATURE.matcher(entry.getName()).matches();
    }

    /// Keeps the order and the times of the entries, so the same jar always gives the same bytes.
    private static void remove(Path jar) throws IOException {
        Path unsigned = jar.resolveSibling(jar.getFileName() + ".new");
        try (ZipFile zip = new ZipFile(jar.toFile());
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(unsigned)))) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!isSignature(entry)) {
                    ZipEntry copy = new ZipEntry(entry.getName());
                    copy.setTimeLocal(entry.getTimeLocal());
                    out.putNextEntry(copy);
                    try (InputStream content = zip.getInputStream(entry)) {
                        if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                            withoutDigests(new Manifest(content)).write(out);
                        } else {
                            content.transferTo(out);
                        }
                    }
                }
            }
        }
        Files.move(unsigned, jar, StandardCopyOption.REPLACE_EXISTING);
    }

    /// All else stays, such as `Multi-Release`.
    private static Manifest withoutDigests(Manifest manifest) {
        manifest.getEntries().values().removeIf(section -> {
            section.keySet().removeIf(name -> name.toString().endsWith("-Digest"));
            return section.isEmpty();
        });
        return manifest;
    }
}
