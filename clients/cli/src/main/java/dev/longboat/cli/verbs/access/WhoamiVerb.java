package dev.longboat.cli.verbs.access;

import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.AccessCalls.WhoAmI;
import dev.longboat.client.Grant;
import java.io.IOException;
import picocli.CommandLine.Command;

/// Implements `lbclient whoami`. Confined to the main thread.
@Command(
        name = "whoami",
        description = "Show who you are for the server, and what you may do there.",
        footer = {"", "Examples:", "  lbclient whoami", "  lbclient whoami -o json | jq -r .user"})
public final class WhoamiVerb implements Verb {
    @Override
    public ExitCode run(Call call) throws IOException {
        WhoAmI known = call.client().access().whoAmI();
        Records grants = new Records("grants", "right", "keys");
        for (Grant grant : known.grants()) {
            grants.row(GrantedKeys.right(grant), GrantedKeys.shown(grant.keys()));
        }
        if (known.user().isEmpty() && known.grants().isEmpty() && call.target().certified()) {
            call.say(call.target().unknownUser());
        } else if (known.user().isEmpty()) {
            call.say(
                    known.grants().isEmpty()
                            ? "you are not logged in at this server"
                            : "the server does not ask who you are");
        }
        Facts head = new Facts().text("user", known.user()).text("roles", String.join(",", known.roles()));
        call.report().records(head.text("server", call.target().toString()), grants);
        return ExitCode.OK;
    }
}
