package dev.longboat.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.cli.LbClient;
import dev.longboat.cli.language.Words;
import dev.longboat.server.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the references of commands and settings, which the website generates from the help.
final class ReferenceTest {
    private static final Pattern LINK = Pattern.compile("(?<!\\\\)]\\(([^)#]*)#?([^)]*)\\)");

    @TempDir
    private static Path site;

    @BeforeAll
    static void writeSite() throws IOException {
        Site.main(new String[] {Checkout.root().toString(), site.toString()});
    }

    @Test
    void commands_hasEveryVerb() {
        List<String> headings = ManPage.subcommands(LbClient.grammar(Words.ENGLISH))
                .map(verb -> "\n### " + verb.qualifiedName() + "\n")
                .toList();

        assertThat(page("commands.md")).content().contains(headings).contains("| `--skip-conflicts` |");
    }

    @Test
    void settings_hasEverySetting() {
        List<String> options = Stream.of(Setting.values())
                .map(setting -> "| `" + setting.option())
                .toList();

        assertThat(page("settings.md")).content().contains(options).contains("### lbserver config check");
    }

    @ParameterizedTest
    @ValueSource(strings = {"commands.md", "settings.md"})
    void page_isInTheSidebar_andItsLinksHold(String name) throws IOException {
        assertThat(site.resolve("mkdocs.yml")).content().contains(": docs/" + name + "\n");
        assertThat(LINK.matcher(Files.readString(page(name))).results())
                .isNotEmpty()
                .allSatisfy(link -> assertThat(page(link.group(1).isEmpty() ? name : link.group(1)))
                        .content()
                        .containsPattern("(?im)^#+ " + link.group(2).replace("-", "[- ]")));
    }

    @Test
    void description_isNotTakenForMarkup() {
        assertThat(Reference.prose("Like --if-rev, *.org or <file>%n  at", "etcd://[USER@]HOST, 5 %% of [N]."))
                .isEqualTo("Like `--if-rev`, \\*.org or &lt;file> at `etcd://[USER@]HOST`, 5 % of \\[N\\].");
    }

    private static Path page(String name) {
        return site.resolve("pages/docs").resolve(name);
    }
}
