package dev.longboat.dist;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Writes the third-party notices: each jar with foreign code, and then every license and NOTICE
/// that these refer to, once. Confined to the thread that calls [#of].
final class Notices {
    private static final String OURS = "longboat-";
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i)(.*/)?[^/]*(licen[cs]e|notice|copying)[^/.]*(\\.txt|\\.md)?");

    private final StringBuilder index = new StringBuilder();
    private final List<String> texts = new ArrayList<>();

    private Notices() {}

    /// Returns the notices for these jars. Foreign ones must lie in a Maven repository.
    ///
    /// @throws IOException if the text of a jar's license is not known
    static String of(List<Path> jars) throws IOException {
        Notices notices = new Notices();
        for (Path jar :
                jars.stream().sorted(Comparator.comparing(Notices::name)).toList()) {
            notices.add(jar);
        }
        StringBuilder all = new StringBuilder("""
            Third-party software in Longboat
            ================================

            Longboat is under the Apache License 2.0; see LICENSE. These jars in lib/ contain the work
            of others. The numbers refer to the licenses and notices after the list.
            """).append(notices.index);
        for (int i = 0; i < notices.texts.size(); i++) {
            all.append("\n======== [%d] ========\n\n%s\n".formatted(i + 1, notices.texts.get(i)));
        }
        return all.toString();
    }

    private void add(Path jar) throws IOException {
        List<String> lines = new ArrayList<>(contained(jar));
        lines.addAll(supplements(jar));
        if (!name(jar).startsWith(OURS)) {
            Pom pom = new Pom(jar.resolveSibling(""));
            List<String> licenses = pom.licenses();
            String declared = pom.coordinates() + ", under " + String.join("; ", licenses);
            if (licenses.stream().anyMatch(license -> license.matches(".*Apache.*2.*"))) {
                declared += reference(resource("Apache-2.0.txt"));
            } else if (lines.isEmpty()) {
                throw new IOException(declared + ", has no license file; add it to supplements.txt in packaging/dist");
            }
            lines.addFirst(declared);
            if (JarSignatures.isSigned(jar)) {
                lines.add("The signature of this jar has been removed. No class is changed.");
            }
        }
        if (!lines.isEmpty()) {
            index.append("\n" + name(jar) + "\n    " + String.join("\n    ", lines) + "\n");
        }
    }

    /// Returns a line for each legal file in a jar. In our jars, `META-INF` holds only our own.
    private List<String> contained(Path jar) throws IOException {
        List<String> lines = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                boolean isOurs = name(jar).startsWith(OURS) && entry.getName().startsWith("META-INF/");
                if (!isOurs && LEGAL_FILE.matcher(entry.getName()).matches()) {
                    lines.add(entry.getName() + reference(read(zip.getInputStream(entry))));
                }
            }
        }
        return lines;
    }

    private List<String> supplements(Path jar) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line : resource("supplements.txt").lines().toList()) {
            String[] columns = line.split(" *\\| *", -1);
            if (!line.startsWith("#") && name(jar).startsWith(columns[0])) {
                lines.add(columns[2] + reference(resource(columns[1])));
            }
        }
        return lines;
    }

    private String reference(String text) {
        if (!texts.contains(text)) {
            texts.add(text);
        }
        return " [" + (texts.indexOf(text) + 1) + "]";
    }

    private static String name(Path jar) {
        return String.valueOf(jar.getFileName());
    }

    private static String resource(String name) throws IOException {
        return read(Objects.requireNonNull(Notices.class.getResourceAsStream(name), name));
    }

    private static String read(InputStream in) throws IOException {
        try (in) {
            return new String(in.readAllBytes(), UTF_8).replace("\r\n", "\n").strip();
        }
    }
}
