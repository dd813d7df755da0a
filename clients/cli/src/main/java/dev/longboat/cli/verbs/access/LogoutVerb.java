package dev.longboat.cli.verbs.access;

import dev.longboat.cli.contexts.Contexts;
import dev.longboat.cli.contexts.LoginContext;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.AccessCalls;
import dev.longboat.client.LongboatException;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;

/// Implements `lbclient logout`. Confined to the main thread.
@Command(
        name = "logout",
        description = "End the login of the context in use, or of --context. The context itself stays.",
        footer = {"", "Examples:", "  lbclient logout", "  lbclient logout --context production"})
public final class LogoutVerb implements Verb {
    @Override
    public ExitCode run(Call call) throws IOException {
        Optional<LoginContext> known = call.target().context();
        if (known.isEmpty()) {
            call.say(
                    call.options().variablesSayWho()
                            ? "LONGBOAT_TOKEN or LONGBOAT_CERT says who you are; unset it instead"
                            : "you are not logged in at this server");
            return ExitCode.NOT_FOUND;
        }
        LoginContext context = known.get();
        if (!revoke(call.client().access(), context)) {
            call.say("the token was forgotten here, but the server accepts it until it expires");
        }
        Contexts contexts = Contexts.of(call.here().env());
        contexts.put(context.loggedOut());
        contexts.save();
        return call.succeed(new Facts().text("context", context.name()).text("user", context.user()));
    }

    /// Revokes the token of a context.
    ///
    /// @return false if the server may still accept the token
    private static boolean revoke(AccessCalls access, LoginContext context) {
        try {
            return access.revokeToken(context.login().id());
        } catch (LongboatException.NotPermitted _) {
            return true; // The server does not accept the token any more.
        } catch (LongboatException _) {
            return false;
        }
    }
}
