package dev.longboat.cli.verbs.access;

import static dev.longboat.cli.process.UsageException.refuseArgument;
import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.required;

import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.AccessCalls;
import dev.longboat.client.AccessCalls.User;
import dev.longboat.client.AccessCalls.WhoAmI;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
            "  lbclient user grant-role ada audit",
            "  lbclient user passwd ada",
            "  lbclient user set ada --end-certificates",
            "  lbclient user remove ada",
            "  lbclient user list"
        })
public final class UserVerb implements Verb {
    /// The actions as they are written on the command line.
    enum Action {
        add,
        set,
        passwd,
        grant_role,
        revoke_role,
        get,
        list,
        confirm,
        remove,
        delete;

        @Override
        public String toString() {
            return name().replace('_', '-');
        }
    }

    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            description =
                    "add, set, passwd, grant-role, revoke-role, get, list, remove (also delete), or confirm, which lets the users in again after lbserver recover.")
    private Action action = Action.list;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The name of the user.")
    private @Nullable String name;

    @Parameters(index = "2", arity = "0..1", paramLabel = "ROLE", description = "The role to grant or revoke.")
    private @Nullable String role;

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
        refuseArgument(role != null && action != Action.grant_role && action != Action.revoke_role, action, role);
        if (action != Action.add && action != Action.set && action != Action.passwd) {
            refuseArgument(roles != null, action, "--roles");
            refuseArgument(password.isGiven(), action, "--password-file");
            refuseArgument(newPassword, action, "--new-password");
            refuseArgument(noPassword, action, "--no-password");
            refuseArgument(endCertificates, action, "--end-certificates");
        }
        return switch (action) {
            case add -> add(call, access, name());
            case set, passwd -> set(call, access, name());
            case grant_role, revoke_role -> changeRole(call, access, name(), required(role, "ROLE"));
            case get -> get(call, access, name());
            case confirm -> confirm(call, access);
            case list -> list(call, access);
            case remove, delete -> access.deleteUser(name()) ? ExitCode.OK : missing(call, name());
        };
    }

    private String name() {
        return required(name, "NAME");
    }

    private ExitCode add(Call call, AccessCalls access, String user) throws IOException {
        if (newPassword || endCertificates || (noPassword && password.isGiven())) {
            throw new UsageException("add asks for a password, unless --password-file or --no-password is given");
        }
        WhoAmI caller = access.whoAmI();
        // Users who may not list the others know at least that they exist themselves.
        if (caller.user().equals(user) || find(access, user).isPresent()) {
            return call.fail(ExitCode.EXHAUSTED, "there is a user %s already; lbclient user set changes one", user);
        }
        Optional<String> chosen = noPassword ? Optional.empty() : Optional.of(password.chosen(call, user));
        List<String> given = names(roles == null ? "" : roles);
        access.addUser(user, chosen, given);
        if (caller.user().isEmpty() && !noPassword && given.contains("root")) {
            call.say("from now on, this server asks who you are: lbclient login %s", user);
        }
        return ExitCode.OK;
    }

    private ExitCode set(Call call, AccessCalls access, String user) throws IOException {
        boolean changesPassword = action == Action.passwd || newPassword || password.isGiven();
        boolean changesUser = roles != null || changesPassword;
        refuseIf(
                noPassword || !(changesUser || endCertificates),
                "set changes what you name: --roles, --new-password, --password-file or --end-certificates");
        boolean isCaller = access.whoAmI().user().equals(user); // Callers may be unable to list users.
        Optional<User> found = isCaller ? Optional.empty() : find(access, user);
        if (!isCaller && found.isEmpty()) {
            return missing(call, user);
        }
        if (endCertificates) {
            access.revokeCertificates(user);
        }
        if (!changesUser) {
            return ExitCode.OK;
        }
        Optional<String> chosen = changesPassword ? Optional.of(password.chosen(call, user)) : Optional.empty();
        Optional<List<String>> named = Optional.ofNullable(roles).map(UserVerb::names);
        if (isCaller) {
            access.putUser(user, chosen, named);
            if (chosen.isPresent()) {
                LoginVerb.renew(call, chosen.get());
            }
        } else {
            access.changeUser(found.orElseThrow(), chosen, named);
        }
        return ExitCode.OK;
    }

    private ExitCode changeRole(Call call, AccessCalls access, String user, String role) {
        Optional<User> found = find(access, user);
        if (found.isEmpty()) {
            return missing(call, user);
        }
        Set<String> held = new LinkedHashSet<>(found.get().roles());
        if (action == Action.grant_role) {
            held.add(role);
        } else if (!held.remove(role)) {
            return call.fail(ExitCode.NOT_FOUND, "the user %s does not have the role %s", user, role);
        }
        access.changeUser(found.get(), Optional.empty(), Optional.of(List.copyOf(held)));
        return ExitCode.OK;
    }

    private static Optional<User> find(AccessCalls access, String user) {
        return access.users().stream().filter(each -> each.name().equals(user)).findFirst();
    }

    private static ExitCode missing(Call call, String user) {
        return call.fail(ExitCode.NOT_FOUND, "there is no user %s; lbclient user list shows all", user);
    }

    private static List<String> names(String joined) {
        return Arrays.stream(joined.split(","))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    private static ExitCode get(Call call, AccessCalls access, String user) throws IOException {
        Optional<User> found = find(access, user);
        return found.isPresent() ? show(call, List.of(found.get())) : missing(call, user);
    }

    private ExitCode list(Call call, AccessCalls access) throws IOException {
        refuseIf(name != null, "list takes no %s", name);
        return show(call, access.users());
    }

    private ExitCode confirm(Call call, AccessCalls access) {
        refuseArgument(name != null, action, name);
        if (!access.confirmUsers()) {
            call.say("no users are waiting to be confirmed");
        } else if (access.users().size() == 1) {
            call.say("confirmed; root is the only user. If this server needs no logins: lbclient auth disable");
        } else {
            call.say("confirmed; all users can log in again. Programs need new tokens: lbclient token add USER");
        }
        return ExitCode.OK;
    }

    private static ExitCode show(Call call, List<User> shown) throws IOException {
        Records users = new Records("users", "user", "roles", "password");
        for (User user : shown) {
            users.row(user.name(), String.join(",", user.roles()), user.hasPassword());
        }
        return call.succeed(users);
    }
}
