package dev.longboat.tidy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the links of a Markdown page to files and headings of the repository. Immutable.
final class Links {
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s#]*)#?([^)\\s]*)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Path ROOT = Repository.here().root();

    private Links() {}

    /// Returns the relative links whose file or heading does not exist.
    static Stream<String> dead(Source page) {
        return LINK.matcher(page.text())
                .results()
                .filter(link -> !link.group(1).contains(":"))
                .filter(link -> !exists(page, link.group(1), link.group(2)))
                .map(link -> page.path() + ": " + link.group());
    }

    private static boolean exists(Source page, String file, String anchor) {
        if (file.isEmpty()) {
            return hasHeading(page.text(), anchor);
        }
        Path target = ROOT.resolve(page.path()).resolveSibling(file);
        return Files.exists(target)
                && (anchor.isEmpty() || !file.endsWith(".md") || hasHeading(Repository.read(target), anchor));
    }

    static boolean hasHeading(String page, String anchor) {
        return HEADING.matcher(page)
                .results()
                .map(heading -> anchor(heading.group(1)))
                .anyMatch(anchor::equals);
    }

    /// An anchor is its heading in lower case, without punctuation, and with hyphens for spaces.
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\d _-]", "")
                .replace(' ', '-');
    }
}
