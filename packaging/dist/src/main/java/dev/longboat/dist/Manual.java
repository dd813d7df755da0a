package dev.longboat.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Copies the documentation of a checkout into a package or the website. Links follow the files to
/// their new places, and a link to what is not shipped, such as source code, becomes plain text.
/// Immutable.
///
/// @param places files and directories of the checkout, and where their copies go
/// @param linksDirectories whether a link to a directory stays; a web server cannot show one
record Manual(Path checkout, Map<String, String> places, boolean linksDirectories) {
    private static final String PLOTS = "testing/bench/results/report/plots";

    /// Files and directories of the checkout, and their places in a package.
    private static final Map<String, String> PLACES = Map.ofEntries(
            Map.entry("packaging/dist/README.md", "README.md"),
            Map.entry("README.md", "docs/overview.md"),
            Map.entry("ARCHITECTURE.md", "ARCHITECTURE.md"),
            Map.entry("CHANGELOG.md", "CHANGELOG.md"),
            Map.entry("LICENSE", "LICENSE"),
            Map.entry("SECURITY.md", "SECURITY.md"),
            Map.entry("docs", "docs"),
            Map.entry("examples/go", "examples/go"),
            Map.entry("examples/javascript", "examples/javascript"),
            Map.entry("examples/python", "examples/python"),
            Map.entry("packaging/monitoring", "monitoring"),
            Map.entry("packaging/debian/follow.conf", "systemd/follow.conf"),
            Map.entry("packaging/debian/longboat.service", "systemd/longboat.service"),
            Map.entry("packaging/debian/longboat.yaml", "systemd/longboat.yaml"),
            Map.entry("service/proto/src/main/protobuf", "proto"),
            Map.entry(PLOTS, "docs/plots"));

    /// A link or an image to a file. Its text may have one level of brackets.
    private static final Pattern LINK = Pattern.compile(
            "(?<image>!?)\\[(?<text>[^\\[\\]]*+(?:\\[[^\\[\\]]*+][^\\[\\]]*+)*+)]\\((?<file>[^)\\s#:]+)(?<anchor>#[^)\\s]*|)\\)");

    static Manual ofPackage(Path checkout) {
        return new Manual(checkout, PLACES, true);
    }

    /// The website begins with the README of the checkout, and is also read by contributors.
    static Manual ofSite(Path checkout) {
        Map<String, String> places = new HashMap<>(PLACES);
        places.remove("packaging/dist/README.md");
        places.put("README.md", "README.md");
        places.put("CONTRIBUTING.md", "CONTRIBUTING.md");
        places.put("packaging/site/tables.css", "tables.css");
        return new Manual(checkout, Map.copyOf(places), false);
    }

    void copyTo(Path target) throws IOException {
        for (String source : places.keySet()) {
            if (Files.exists(checkout.resolve(source))) {
                try (Stream<Path> files = Files.walk(checkout.resolve(source))) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        if (!source.equals(PLOTS) || isInReport(file)) {
                            copy(checkout.relativize(file), target);
                        }
                    }
                }
            }
        }
    }

    /// `make report` draws more plots than the report shows, and git ignores those.
    private boolean isInReport(Path plot) throws IOException {
        return Files.readString(checkout.resolve("docs/report.md")).contains("/" + plot.getFileName() + ")");
    }

    private void copy(Path file, Path target) throws IOException {
        Path copy = target.resolve(place(file).orElseThrow());
        Files.createDirectories(copy.resolveSibling(""));
        if (file.toString().endsWith(".md")) {
            String page = Files.readString(checkout.resolve(file));
            Files.writeString(copy, LINK.matcher(page).replaceAll(link -> Matcher.quoteReplacement(moved(file, link))));
        } else {
            Files.copy(checkout.resolve(file), copy);
        }
    }

    private String moved(Path page, MatchResult link) {
        Path linked = page.resolveSibling(link.group("file")).normalize();
        if (!Files.exists(checkout.resolve(linked))) {
            return link.group(); // code that only looks like a link
        }
        Path directory = place(page).orElseThrow().resolveSibling("");
        return place(linked)
                .filter(_ -> linksDirectories || !Files.isDirectory(checkout.resolve(linked)))
                .map(place -> directory.relativize(place) + link.group("anchor"))
                .map(target -> link.group("image") + "[" + link.group("text") + "](" + target + ")")
                .orElse(link.group("text"));
    }

    /// Returns where a file of the checkout is in a package, if it is shipped.
    private Optional<Path> place(Path file) {
        return places.entrySet().stream()
                .filter(place -> file.startsWith(place.getKey()))
                .map(place -> Path.of(place.getValue())
                        .resolve(Path.of(place.getKey()).relativize(file)))
                .findFirst();
    }
}
