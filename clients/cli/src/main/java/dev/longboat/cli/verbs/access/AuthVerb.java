package dev.longboat.cli.verbs.access;

import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Implements `lbclient auth`. Confined to the main thread.
@Command(
        name = "auth",
        description = {
            "Turn authentication off, or on again.",
            "While it is off, everybody may do everything. The users and roles stay."
        },
        footer = {"", "Examples:", "  lbclient auth disable", "  lbclient auth enable"})
public final class AuthVerb implements Verb {
    /// The actions as they are written on the command line.
    enum Action {
        enable,
        disable
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "enable or disable.")
    private Action action = Action.enable;

    @Override
    public ExitCode run(Call call) {
        call.client().access().setAuthEnabled(action == Action.enable);
        call.say(
                action == Action.enable
                        ? "authentication is on"
                        : "authentication is off: everybody may do everything");
        return ExitCode.OK;
    }
}
