package dev.longboat.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Tests the list of commands in the help of `lbbench`.
final class CommandGroupsTest {
    private static final Pattern COMMAND = Pattern.compile("(?m)(?<=^  )[a-z][a-z-]+");

    @Test
    void help_listsEveryCommandOnce_inAGroup() {
        CommandLine program = LbBench.program();
        String help = program.getUsageMessage(CommandLine.Help.Ansi.OFF);

        assertThat(help).contains("See it work:\n  demo ", "Test under faults:\n  crash ");
        assertThat(COMMAND.matcher(help).results().map(MatchResult::group))
                .containsExactlyInAnyOrderElementsOf(
                        program.getHelp().subcommands().keySet());
    }
}
