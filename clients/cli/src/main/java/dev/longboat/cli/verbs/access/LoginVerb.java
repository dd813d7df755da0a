package dev.longboat.cli.verbs.access;

import dev.longboat.cli.contexts.Contexts;
import dev.longboat.cli.contexts.LoginContext;
import dev.longboat.cli.contexts.ServerUrl;
import dev.longboat.cli.contexts.Servers;
import dev.longboat.cli.contexts.Target;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Failure;
import dev.longboat.cli.run.GlobalOptions;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.AccessCalls.Login;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient login`. Confined to the main thread.
@Command(
        name = "login",
        description = {
            "Log in to a server. Later commands go there, as this user.",
            "The password is asked for. Only a token is kept, in a context; see lbclient context."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient login ada",
            "  lbclient login longboat://ada@db:50051 --context production",
            "  lbclient login longboat://root@db:50051 --ca-fingerprint sha256:3f...",
            "  lbclient login                        (again, as the same user)",
            "  lbclient login ci --password-file /run/secrets/longboat"
        })
public final class LoginVerb implements Verb {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "USER|URL",
            description = "The name of the user, alone or with the server: longboat://USER@HOST:PORT. Default that of"
                    + " the context.")
    private @Nullable String user;

    @Mixin
    private PasswordOption password = new PasswordOption();

    @Mixin
    private TrustOnFirstUse firstTrust = new TrustOnFirstUse();

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "How long the login lasts, such as 8h or 7d; default 30d.")
    private @Nullable String ttl;

    @Override
    public Target target(GlobalOptions options) {
        return options.loginTarget(given());
    }

    private Optional<ServerUrl> given() {
        return Optional.ofNullable(user).filter(ServerUrl::is).map(text -> ServerUrl.parse("URL", text));
    }

    private String name(Call call) {
        return Optional.ofNullable(user)
                .filter(text -> !ServerUrl.is(text))
                .or(() -> given().or(call.options()::url).map(ServerUrl::user).filter(named -> !named.isEmpty()))
                .or(() -> call.target().context().map(LoginContext::user))
                .orElseThrow(() -> new UsageException("missing: %s", "USER"));
    }

    /// Returns the options of a client that speaks only with the right server.
    private ClientOptions trusting(Call call) throws IOException {
        ClientOptions options = call.options().clientOptions(call.target());
        String authority = firstTrust.authority(call, options.deadline());
        return options.withTrust(authority.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        Duration lasting = ttl == null ? Duration.ZERO : TimeoutConverter.time("--ttl", ttl);
        Contexts contexts = Contexts.of(call.here().env());
        Servers servers = call.target().servers();
        String name = name(call);
        ClientOptions options;
        try {
            options = trusting(call);
        } catch (UnknownHostException _) {
            call.say(
                    "this machine does not know the name %s; write an address of the server in its place",
                    servers.all().getLast().host());
            return ExitCode.UNAVAILABLE;
        } catch (SocketException | SocketTimeoutException _) {
            return call.fail(ExitCode.UNAVAILABLE, "no answer from %s; nothing was changed", servers);
        }
        PasswordOption.Password typed = password.present(call, name);
        Login login;
        String before = contexts.of(servers, name).map(LoginContext::token).orElse("");
        try (LongboatClient client = LongboatClient.connectBriefly(servers.toString(), options.withToken(before))) {
            login = logIn(call, client, name, typed, lasting);
        } catch (LongboatException.NotPermitted refused) {
            if (!refused.reason().equals(Failure.UNAUTHENTICATED)) {
                throw refused;
            }
            call.say(
                    "%s was not let in; check the name and the password, or wait a moment: %s",
                    name, String.valueOf(refused.getMessage()));
            return ExitCode.NOT_PERMITTED;
        }
        String context = call.options()
                .context()
                .or(() -> contexts.of(servers, name).map(LoginContext::name))
                .orElse(name + "@" + servers);
        Contexts now = Contexts.of(call.here().env()); // Others may have changed them meanwhile.
        now.put(new LoginContext(context, servers, options.tls().authorities(), name, login));
        now.use(context);
        now.save();
        Facts facts = new Facts()
                .text("context", context)
                .text("server", servers.toString())
                .text("user", name);
        Instant expires = Instant.ofEpochMilli(login.expiresMillis());
        return call.succeed(facts.instant("expires", expires, call.here().zone()));
    }

    /// Replaces the login in use, if there is one, after its user's new password has ended it.
    static void renew(Call call, String password) throws IOException {
        Optional<LoginContext> ended =
                call.target().context().filter(it -> !it.token().isEmpty());
        if (ended.isPresent()) {
            LoginContext old = ended.get();
            long leftMillis = Math.max(1, old.login().expiresMillis() - System.currentTimeMillis());
            Login login = call.client().access().login(old.user(), password, Duration.ofMillis(leftMillis));
            Contexts contexts = Contexts.of(call.here().env());
            contexts.put(new LoginContext(old.name(), old.servers(), old.authority(), old.user(), login));
            contexts.save();
        }
    }

    /// Release 241a98a9 stored the byte order mark of a file as a part of the password. Whoever
    /// logs in with such a file is still let in, and told how to repair the password.
    private static Login logIn(
            Call call, LongboatClient client, String user, PasswordOption.Password password, Duration lasting) {
        try {
            return client.access().login(user, password.text(), lasting);
        } catch (LongboatException.NotPermitted refused) {
            if (!password.hadMark() || !refused.reason().equals(Failure.UNAUTHENTICATED)) {
                throw refused;
            }
        }
        Login login = client.access().login(user, password.withMark(), lasting);
        call.say(
                "warning: the stored password begins with the file's byte order mark, so it cannot be typed; set it"
                        + " again: lbclient user passwd %s --password-file FILE",
                user);
        return login;
    }
}
