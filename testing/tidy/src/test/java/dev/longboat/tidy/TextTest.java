package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Applies every [TextRule] to every file of the repository, and to the rule's own sample (H5).
final class TextTest {
    private static final List<Source> FILES = Repository.here().files();

    @ParameterizedTest
    @EnumSource
    void house_keepsTheRule(TextRule rule) {
        assertThat(FILES.parallelStream().flatMap(rule::violations))
                .describedAs(rule.why())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void rule_seesItsOwnSample(TextRule rule) {
        assertThat(rule.violations(rule.sample())).isNotEmpty();
    }
}
