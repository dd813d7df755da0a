package dev.longboat.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.cli.LbClient;
import dev.longboat.cli.Verbs;
import dev.longboat.cli.language.Words;
import dev.longboat.server.LbServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Fails when the reference of commands or of settings differs from the help. With
/// `-Dlongboat.golden=rewrite`, it writes those pages anew.
final class ReferenceTest {
    @Test
    void commands_areThoseOfTheHelp() throws IOException {
        requireCurrent("commands.md", Reference.ofVerbs(LbClient.grammar(Words.ENGLISH), Verbs.GROUPS));
    }

    @Test
    void settings_areThoseOfTheHelp() throws IOException {
        requireCurrent("settings.md", Reference.ofSettings(LbServer.grammar()));
    }

    @Test
    void description_isNotTakenForMarkup() {
        assertThat(Reference.prose("Like --if-rev, *.org or <file>%n  at", "etcd://[USER@]HOST, 5 %% of [N]."))
                .isEqualTo("Like `--if-rev`, \\*.org or &lt;file> at `etcd://[USER@]HOST`, 5 % of \\[N\\].");
    }

    private static void requireCurrent(String name, String text) throws IOException {
        Path page = Checkout.root().resolve("docs/reference").resolve(name);
        if ("rewrite".equals(System.getProperty("longboat.golden"))) {
            Files.writeString(page, text);
        }
        assertThat(page)
                .as("the help has changed; run: make test TEST=ReferenceTest ARGS=-Dlongboat.golden=rewrite")
                .hasContent(text);
    }
}
