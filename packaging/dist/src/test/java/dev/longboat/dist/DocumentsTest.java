package dev.longboat.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.server.LbServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.CommandSpec;

/// Tests the manual, the man pages and the completions of a package.
final class DocumentsTest {
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s#:]+)[#)]");

    @Test
    void manual_hasOnlyLinksIntoThePackage(@TempDir Path target) throws IOException {
        Manual.ofPackage(Checkout.root()).copyTo(target);

        List<Path> linked = new ArrayList<>();
        try (Stream<Path> files = Files.walk(target)) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                LINK.matcher(Files.readString(page))
                        .results()
                        .forEach(link ->
                                linked.add(page.resolveSibling(link.group(1)).normalize()));
            }
        }
        assertThat(linked)
                .hasSizeGreaterThan(100)
                .allSatisfy(file -> assertThat(file).exists().startsWith(target));
        assertThat(target.resolve("README.md"))
                .content()
                .doesNotContain("make run")
                .contains("(docs/overview.md)");
        assertThat(target.resolve("docs/README.md")).content().contains("[Overview](overview.md)");
        assertThat(target.resolve("ARCHITECTURE.md")).content().contains("| disk |");
    }

    @Test
    void site_hasTheSidebarOfTheIndex(@TempDir Path target) throws IOException {
        Site.main(new String[] {Checkout.root().toString(), target.toString()});

        assertThat(target.resolve("mkdocs.yml"))
                .content()
                .contains("nav:\n- 'Start':\n  - 'Overview': README.md\n  - 'Tutorial': docs/tutorial.md\n")
                .contains("- 'Guides':\n  - 'Work with data':\n    - 'Command line': docs/cli.md\n")
                .contains("    - 'Contributing': CONTRIBUTING.md\n");
        assertThat(target.resolve("pages/README.md")).content().contains("make run", "(docs/tutorial.md)");
    }

    @Test
    void commandPages_describeBothProgramsAndTheirSubcommands(@TempDir Path share) throws IOException {
        Documents.writeCommandPages(share, "9.9");

        assertThat(share.resolve("man/man1/lbserver.1"))
                .content()
                .contains("Longboat 9.9", ".SS \"lbserver config check\"", "\\fB\\-\\-repair\\fR")
                .containsSubsequence("Examples:", ".SS Backups", "\\fB\\-\\-backup\\-to DIR", ".SS Cluster")
                .containsOnlyOnce("\\fB\\-\\-data DIR\\fR");
        assertThat(share.resolve("man/man1/lbclient.1"))
                .content()
                .containsSubsequence(
                        ".SH LOOK BACK AND UNDO",
                        ".SS \"lbclient undo REVISION\"",
                        ".SH IMPORT AND EXPORT",
                        ".SH EXIT STATUS")
                .doesNotContain("%n", "${");
        assertThat(share.resolve("bash-completion/completions/lbserver"))
                .content()
                .contains("--secure");
        assertThat(share.resolve("fish/vendor_completions.d/lbclient.fish"))
                .content()
                .contains("-a import");
    }

    @Test
    void sampleConfiguration_namesOnlySettingsOfTheServer() throws IOException {
        String sample = Files.readString(Checkout.root().resolve("packaging/debian/longboat.yaml"));

        assertThat(Pattern.compile("(?m)^#?([a-z-]+): ")
                        .matcher(sample)
                        .results()
                        .map(line -> "--" + line.group(1)))
                .contains("--data", "--secure")
                .isSubsetOf(LbServer.grammar().optionsMap().keySet());
    }

    @Test
    void manPage_hidesTextFromRoff() {
        CommandSpec program = CommandSpec.create().name("p");
        program.usageMessage().description("d").footer(".env has \\n,", "'100%%' …");

        assertThat(ManPage.of(program, "1", List.of(), List.of()))
                .contains("\n\\&.env has \\en,\n\\(aq100%\\(aq \\[u2026]\n");
    }
}
