package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.LongboatException;
import dev.longboat.client.SurveyCalls;
import java.io.IOException;
import java.time.ZoneId;
import picocli.CommandLine.Command;

/// Implements `lbclient stat`. Confined to the main thread.
@Command(
        name = "stat",
        aliases = "status",
        description = "Show what the server is and has done since it started.",
        footer = {"", "Examples:", "  lbclient stat", "  lbclient stat -o json | jq .revision"})
public final class StatVerb implements Verb {
    @Override
    public ExitCode run(Call call) throws IOException {
        SurveyCalls survey = call.client().survey();
        ZoneId zone = call.here().zone();
        call.report().stat(call.client().stat(), survey.prefixHorizons(), survey.waitingRules(), zone);
        try {
            var _ = ClockVerb.warnIfAhead(call, call.client().clock().read());
        } catch (LongboatException _) {
            // The statistics stand without this.
        }
        return ExitCode.OK;
    }
}
