package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that each test that the table of defects names is still there.
final class DefectsTest {
    private static final Pattern NAMED = Pattern.compile("`(\\w+Test)\\.?(\\w*)`");
    private static final List<Source> SOURCES = House.here().javaFiles();

    @Test
    void namedTests_exist() {
        assertThat(missing(House.read(House.here().root().resolve("docs/reliability.md"))))
                .isEmpty();
    }

    @Test
    void missingTest_isSeen() {
        assertThat(missing("`DefectsTest`, `DefectsTest.namedTests_exist`, `DefectsTest.gone`, `GoneTest`"))
                .containsExactly("`DefectsTest.gone`", "`GoneTest`");
    }

    private static List<String> missing(String page) {
        return NAMED.matcher(page)
                .results()
                .filter(name -> SOURCES.stream().noneMatch(source -> declares(source, name.group(1), name.group(2))))
                .map(MatchResult::group)
                .toList();
    }

    private static boolean declares(Source source, String type, String method) {
        return source.path().endsWith("/" + type + ".java")
                && (method.isEmpty() || source.text().contains(" " + method + "("));
    }
}
