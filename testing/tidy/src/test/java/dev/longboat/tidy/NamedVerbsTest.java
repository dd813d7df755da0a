package dev.longboat.tidy;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that every verb of `lbclient` that a page names exists. The verbs are those of the golden
/// help text, which a test of `cli` compares with the program.
final class NamedVerbsTest {
    private static final Repository REPOSITORY = Repository.here();
    private static final Pattern NAMED = Pattern.compile("(?<![\\w-])lbclient +([a-z][a-z-]*)");
    private static final Pattern LISTED = Pattern.compile("(?m)^  ([a-z][a-z-]*(?:, [\\w-]+)*)(?:  +[A-Z]|$)");

    /// `classic` has a parser of its own, and so is not in the list of verbs.
    private static final Set<String> VERBS =
            Stream.concat(listed(), Stream.of("classic")).collect(toSet());

    @Test
    void everyVerbOfTheManual_exists() {
        assertThat(REPOSITORY.files().stream()
                        .filter(file -> file.path().endsWith(".md"))
                        .flatMap(NamedVerbsTest::unknown))
                .isEmpty();
    }

    @Test
    void verbThatDoesNotExist_isFound() {
        assertThat(unknown(new Source("a.md", "`lbclient` has `lbclient get`.\n$ bin/lbclient shred a\n")))
                .containsExactly("a.md: lbclient shred");
    }

    private static Stream<String> listed() {
        String help = Repository.read(REPOSITORY.root().resolve("clients/cli/src/test/resources/cli/help.txt"));
        return LISTED.matcher(help)
                .results()
                .flatMap(line -> Stream.of(line.group(1).split(", ")));
    }

    private static Stream<String> unknown(Source page) {
        return NAMED.matcher(page.text())
                .results()
                .filter(named -> !VERBS.contains(named.group(1)))
                .map(named -> page.path() + ": " + named.group());
    }
}
