package dev.longboat.cli.verbs.access;

import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.required;

import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.AccessCalls;
import dev.longboat.client.AccessCalls.CreatedToken;
import dev.longboat.client.AccessCalls.Token;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient token`. Confined to the main thread.
@Command(
        name = "token",
        description = {
            "Make, revoke or list tokens, with which programs say who they are.",
            "lbclient finds one in LONGBOAT_TOKEN. Other programs send it as 'authorization: Bearer TOKEN'."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient token add                     (for yourself)",
            "  lbclient token add app --note 'the web shop' --ttl 90d",
            "  lbclient token list app",
            "  lbclient token revoke 3f9a0c1e2b4d   (its id, not the token)"
        })
public final class TokenVerb implements Verb {
    /// The actions as they are written on the command line.
    enum Action {
        add,
        revoke,
        list
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "add, revoke or list.")
    private Action action = Action.list;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "USER|ID",
            description = "To revoke, the id of the token; else a user. Default: yourself to add, all users to list.")
    private @Nullable String subject;

    @Option(names = "--note", paramLabel = "TEXT", description = "add: what the token is for.")
    private String note = "";

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "add: how long the token is good for, such as 90d; default for ever.")
    private @Nullable String ttl;

    @Override
    public boolean isRawForPipes() {
        return action == Action.add;
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(action != Action.add && (ttl != null || !note.isEmpty()), "--note and --ttl belong to add");
        refuseIf("".equals(subject), "missing: %s", action == Action.revoke ? "ID" : "USER");
        AccessCalls access = call.client().access();
        return switch (action) {
            case add -> add(call, access);
            case revoke -> revoke(call, access);
            case list -> list(call, access);
        };
    }

    private ExitCode add(Call call, AccessCalls access) throws IOException {
        Duration lasting = ttl == null ? Duration.ZERO : TimeoutConverter.time("--ttl", ttl);
        CreatedToken made = access.createToken(Optional.ofNullable(subject), note, lasting);
        Facts facts = new Facts()
                .text("token", made.token())
                .text("id", made.about().id())
                .text("user", made.about().user());
        if (made.about().expiresMillis() != 0) {
            Instant expires = Instant.ofEpochMilli(made.about().expiresMillis());
            facts.instant("expires", expires, call.here().zone());
        }
        if (call.format() == OutputFormat.raw) {
            call.stdout().line(made.token());
        } else {
            call.report().facts(facts);
        }
        call.say("keep the token now; nobody can show it again");
        return ExitCode.OK;
    }

    private ExitCode revoke(Call call, AccessCalls access) {
        String id = required(subject, "ID");
        return access.revokeToken(id)
                ? ExitCode.OK
                : call.fail(ExitCode.NOT_FOUND, "there is no token with the id %s; lbclient token list shows all", id);
    }

    private ExitCode list(Call call, AccessCalls access) throws IOException {
        Records rows = new Records("tokens", "id", "user", "note", "created", "expires");
        for (Token token : access.tokens(Optional.ofNullable(subject))) {
            rows.row(
                    token.id(),
                    token.user(),
                    token.note(),
                    Instant.ofEpochMilli(token.createdMillis()),
                    token.expiresMillis() == 0 ? "" : Instant.ofEpochMilli(token.expiresMillis()));
        }
        return call.succeed(rows);
    }
}
