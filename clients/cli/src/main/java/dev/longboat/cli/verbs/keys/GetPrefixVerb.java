package dev.longboat.cli.verbs.keys;

import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Implements `lbclient getprefix`. Confined to the main thread.
@Command(
        name = "getprefix",
        aliases = "getPrefix",
        description = "List the pairs whose keys start with a prefix, in the order of their bytes.",
        footer = {
            "",
            "Examples:",
            "  lbclient getprefix user/",
            "  lbclient getprefix user/ --limit 10 --keys-only",
            "  lbclient getprefix log/ --reverse --limit 1   (the last)",
            "  lbclient getprefix '' --count                 (all keys)",
            "  lbclient getprefix user/ -o json | jq '.[].key'"
        })
public final class GetPrefixVerb extends ListVerb {
    @Parameters(index = "0", paramLabel = "PREFIX", description = "What the keys start with; '' is every key.")
    private String prefix = "";

    GetPrefixVerb with(String prefix) {
        this.prefix = prefix;
        return this;
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        return list(call, call.prefix(prefix), false);
    }
}
