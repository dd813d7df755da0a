package dev.longboat.cli;

import dev.longboat.client.AccessCalls;
import dev.longboat.client.User;
import dev.longboat.client.WhoAmI;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient user`. Confined to the main thread.
@Command(
        name = "user",
        description = {
            "Add, change, remove or list the users of the server.",
            "While there are none, everybody may do everything. The first one needs the role root, which allows",
            "everything. From then on, every call needs a login or a token."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient user add root --roles root    (asks for the password)",
            "  lbclient user add app --roles app --no-password",
            "  lbclient user set ada --roles ops,app  (all the roles that ada has from now on)",
            "  lbclient user set ada --new-password",
            "  lbclient user set ada --end-certificates",
            "  lbclient user remove ada",
            "  lbclient user list"
        })
final class UserVerb implements Verb {
    /// The actions as they are written on the command line.
    enum Action {
        add,
        set,
        remove,
        list
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "add, set, remove or list.")
    private Action action = Action.list;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The name of the user.")
    private @Nullable String name;

    @Option(
            names = "--roles",
            paramLabel = "ROLES",
            description = "The names of the user's roles, with commas between them; '' for none.")
    private @Nullable String roles;

    @Mixin
    private PasswordOption password = new PasswordOption();

    @Option(names = "--new-password", description = "set: ask for a new password.")
    private boolean newPassword;

    @Option(
            names = "--end-certificates",
            description = "set: certificates of the user that were made until now are no longer valid.")
    private boolean endCertificates;

    @Option(names = "--no-password", description = "add: the user has only tokens.")
    private boolean noPassword;

    @Override
    public ExitCode run(Call call) throws IOException {
        AccessCalls access = call.client().access();
        if (action == Action.list) {
            list(call, access);
            return ExitCode.OK;
        }
        if (name == null) {
            throw new UsageException("missing: %s", "NAME");
        }
        return switch (action) {
            case add -> add(call, access, name);
            case set -> set(call, access, name);
            case remove -> access.deleteUser(name) ? ExitCode.OK : missing(call, name);
            case list -> ExitCode.OK;
        };
    }

    private ExitCode add(Call call, AccessCalls access, String user) throws IOException {
        if (newPassword || endCertificates || (noPassword && password.isGiven())) {
            throw new UsageException("add asks for a password, unless --password-file or --no-password is given");
        }
        WhoAmI caller = access.whoAmI();
        if (exists(access, caller, user)) {
            call.say("there is a user %s already; lbclient user set changes one", user);
            return ExitCode.EXHAUSTED;
        }
        Optional<String> chosen = noPassword ? Optional.empty() : Optional.of(password.chosen(call, user));
        access.putUser(user, chosen, Optional.of(names(roles == null ? "" : roles)));
        if (caller.user().isEmpty() && !noPassword) {
            call.say("from now on, this server asks who you are: lbclient login %s", user);
        }
        return ExitCode.OK;
    }

    private ExitCode set(Call call, AccessCalls access, String user) throws IOException {
        boolean changesPassword = newPassword || password.isGiven();
        boolean changesUser = roles != null || changesPassword;
        if (noPassword || !(changesUser || endCertificates)) {
            throw new UsageException(
                    "set changes what you name: --roles, --new-password, --password-file or --end-certificates");
        }
        if (!exists(access, access.whoAmI(), user)) {
            return missing(call, user);
        }
        if (endCertificates) {
            access.revokeCertificates(user);
        }
        if (!changesUser) {
            return ExitCode.OK;
        }
        access.putUser(
                user,
                changesPassword ? Optional.of(password.chosen(call, user)) : Optional.empty(),
                Optional.ofNullable(roles).map(UserVerb::names));
        return ExitCode.OK;
    }

    /// Returns whether there is such a user. Users who may not list the others know at least that
    /// they exist themselves.
    private static boolean exists(AccessCalls access, WhoAmI caller, String user) {
        return caller.user().equals(user)
                || access.users().stream().anyMatch(each -> each.name().equals(user));
    }

    private static ExitCode missing(Call call, String user) {
        call.say("there is no user %s; lbclient user list shows all", user);
        return ExitCode.NOT_FOUND;
    }

    private static List<String> names(String joined) {
        return Arrays.stream(joined.split(","))
                .map(String::strip)
                .filter(role -> !role.isEmpty())
                .toList();
    }

    private void list(Call call, AccessCalls access) throws IOException {
        if (name != null) {
            throw new UsageException("list takes no %s", name);
        }
        Records users = new Records("users", "user", "roles", "password");
        for (User user : access.users()) {
            users.row(user.name(), String.join(",", user.roles()), user.hasPassword());
        }
        call.report().records(new Facts(), users);
    }
}
