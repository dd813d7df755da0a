package dev.longboat.cli.verbs.keys;

import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Implements `lbclient keys`. Confined to the main thread.
@Command(
        name = "keys",
        aliases = {"ls", "list"},
        description = "List keys without their values: all, or those that start with a prefix.",
        footer = {
            "",
            "Examples:",
            "  lbclient keys",
            "  lbclient keys user/ --limit 10",
            "  lbclient keys user/ --count"
        })
public final class KeysVerb extends ListVerb {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "What the keys start with; '' is every key.")
    private String prefix = "";

    KeysVerb with(String prefix) {
        this.prefix = prefix;
        return this;
    }

    @Override
    public boolean isRawForPipes() {
        return true;
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        return list(call, call.prefix(prefix), true);
    }
}
