package dev.longboat.tidy;

import java.lang.module.ModuleDescriptor.Version;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the marks of a diary in a Markdown page: commit hashes, the numbers of rows, runs and
/// issues, and figures of earlier releases. Immutable.
final class Diary {
    /// The one page that names the releases by their commits.
    private static final String RELEASES = "testing/testdata/releases/README.md";

    private static final Pattern FENCED = Pattern.compile("(?s)```.*?```");
    private static final Pattern HASH =
            Pattern.compile("(?<![\\w#-])(?=[a-f]*\\d)(?=\\d*[a-f])(?:[0-9a-f]{7,12}|[0-9a-f]{40})(?![\\w-])");
    private static final Pattern NUMBERED = Pattern.compile("(?i)\\b(?:rows?|runs?|issues?) #?\\d+\\b(?![,.]\\d)");

    private static final Pattern VERSION = Pattern.compile("(?<![\\w.])1\\.\\d+\\.\\d+(?!\\.?\\d)");

    private static final Pattern RELEASE =
            Pattern.compile(VERSION + "|\\b(?:first|second|last|previous|earlier|older) releases?\\b");
    private static final Pattern STATEMENT_END = Pattern.compile("(?<=[.?])\\s+|\n(?=[\n|#-])");
    private static final Pattern TABLE_HEAD = Pattern.compile("(?m)^\\|.*(?=\n[-|: ]+\n.*\\| [\\d,.]+( \\S+)? \\|)");

    /// The words of a measurement. A limit or a format of an earlier release has none of them.
    private static final Pattern MEASURED = Pattern.compile(
            "(?i)\\b(?:measured|figures|ratios?|speed|throughput|latency|median|p9\\d|faster|slower|times as|soak)\\b"
                    + "|\\b(?:took|was|were|had|reached|needed) (?:[a-z]+ ){0,2}\\d");

    private Diary() {}

    /// Returns the marks in the prose of a page. Code blocks may hold checksums, and the pages of
    /// formats count the rows and runs of tables.
    static Stream<String> marks(Source page) {
        String prose = FENCED.matcher(page.text()).replaceAll("");
        Stream<MatchResult> hashes = page.path().equals(RELEASES)
                ? Stream.empty()
                : HASH.matcher(prose).results();
        Stream<MatchResult> numbers = page.path().startsWith("docs/formats/")
                ? Stream.empty()
                : NUMBERED.matcher(prose).results();
        return Stream.concat(hashes, numbers).map(mark -> page.path() + ": " + mark.group());
    }

    /// Returns the earlier releases that a page names in a measurement, or in the head of a column
    /// of numbers.
    ///
    /// @param measured the release whose figures the manual shows. The version of the build would
    ///     not do, because it is raised long before that release is measured
    static Stream<String> oldFigures(Source page, String measured) {
        String prose = FENCED.matcher(page.text()).replaceAll("");
        Stream<String> sentences = STATEMENT_END.splitAsStream(prose).filter(MEASURED.asPredicate());
        Stream<String> heads = TABLE_HEAD.matcher(prose).results().map(MatchResult::group);
        return Stream.concat(sentences, heads)
                .flatMap(text -> RELEASE.matcher(text).results().map(MatchResult::group))
                .filter(release -> !VERSION.matcher(release).matches()
                        || Version.parse(release).compareTo(Version.parse(measured)) < 0)
                .distinct()
                .map(release -> page.path() + ": a figure of " + release);
    }
}
