package dev.longboat.cli.verbs.keys;

import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Implements `lbclient range`. Confined to the main thread.
@Command(
        name = "range",
        description = "List the pairs whose keys lie from one key up to another, which is not included.",
        footer = {
            "",
            "Examples:",
            "  lbclient range a m",
            "  lbclient range user/7 ''              (to the end of the store)",
            "  lbclient range a m --reverse --limit 5"
        })
public final class RangeVerb extends ListVerb {
    @Parameters(index = "0", paramLabel = "FROM", description = "The first key; '' is the first of the store.")
    private String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "The key to end before; '' is the end of the store.")
    private String to = "";

    @Override
    public ExitCode run(Call call) throws IOException {
        return list(call, call.between(from, to), false);
    }
}
