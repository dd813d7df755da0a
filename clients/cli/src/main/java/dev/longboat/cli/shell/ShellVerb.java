package dev.longboat.cli.shell;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Declares `lbclient shell`, which a [Shell] carries out. Confined to the main thread.
@Command(
        name = "shell",
        description = {
            "Reads commands, line by line, in the grammar of this program without its name.",
            "On a terminal: Tab completes verbs, options and keys, the arrows bring back earlier lines, Ctrl-C ends"
                    + " a call and not the shell, Ctrl-D or exit ends the shell. An open quote continues on the"
                    + " next line. From a file or a pipe, the first line that fails ends the script with its exit"
                    + " code.",
            "What is said before or behind 'shell', such as --port or -o, holds for every line."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient shell",
            "  lbclient -o json shell",
            "  printf 'set a 1\\nget a\\n' | lbclient shell",
            "",
            "Environment: LB_HISTORY names the file of earlier lines; empty, none is kept."
        })
public final class ShellVerb {
    /// The one option that is not for the lines.
    public static final String KEEP_GOING = "--keep-going";

    @Option(
            names = KEEP_GOING,
            description =
                    "Run the rest of a script after a line has failed; the exit code is that of the first failure.")
    private boolean keepsGoing;

    public boolean keepsGoing() {
        return keepsGoing;
    }
}
