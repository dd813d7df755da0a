package dev.longboat.tidy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the pages of the manual that messages, help texts, comments, scripts and packages cite. A
/// citation is a path such as `docs/a.md` or `docs/a.md#a-heading`, or has the form `"A heading" in
/// docs/a.md`. Immutable.
final class Citations {
    private static final Pattern CITATION = Pattern.compile(
            "(?:\"(?<heading>[^\"\n\\\\]+)\\\\?\" (?:in|of) `?)?\\b(?<page>docs/[\\w/-]+\\.md)(?:#(?<anchor>[\\w-]+))?");

    /// Where Java continues a string, or a comment, on the next line.
    private static final Pattern CONTINUED = Pattern.compile("\"\\s+\\+ \"|\n *///");

    /// The README of a checkout has this name in a package.
    private static final String OVERVIEW = "docs/overview.md";

    private static final Path ROOT = Repository.here().root();

    private Citations() {}

    /// Returns the citations in a file whose page or heading does not exist.
    static Stream<String> dead(Source source) {
        return !source.text().contains("docs/")
                ? Stream.empty()
                : CITATION.matcher(CONTINUED.matcher(source.text()).replaceAll(""))
                        .results()
                        .filter(citation -> !exists(citation))
                        .map(citation -> source.path() + ": " + citation.group());
    }

    private static boolean exists(MatchResult citation) {
        Path page = ROOT.resolve(citation.group("page").replace(OVERVIEW, "README.md"));
        return Files.exists(page)
                && Stream.of(citation.group("anchor"), citation.group("heading"))
                        .filter(Objects::nonNull)
                        .allMatch(heading -> Links.hasHeading(Repository.read(page), Links.anchor(heading)));
    }
}
