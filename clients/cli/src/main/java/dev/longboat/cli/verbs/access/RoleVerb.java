package dev.longboat.cli.verbs.access;

import static dev.longboat.cli.process.UsageException.refuseArgument;
import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.required;

import dev.longboat.api.KeyRange;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.AccessCalls;
import dev.longboat.client.AccessCalls.User;
import dev.longboat.client.Grant;
import dev.longboat.client.Role;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient role`. Confined to the main thread.
@Command(
        name = "role",
        description = {
            "Make, change, remove or list roles. A role says what its users may do with which keys.",
            "KEYS are all, key:KEY, prefix:PREFIX or range:FROM..TO. Each option may be given several times."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient role set ops --write prefix:app/ --read all",
            "  lbclient role set auditor --read prefix:app/ --read key:config",
            "  lbclient role grant-permission ops --write key:motd",
            "  lbclient role revoke-permission ops --read all",
            "  lbclient role remove ops",
            "  lbclient role list"
        })
public final class RoleVerb implements Verb {
    /// The role that every server has, and does not list.
    private static final Role ROOT = new Role("root", List.of(new Grant(Grant.Right.ADMIN, KeyRange.all())));

    /// The name of etcd's permission to write without reading.
    private static final String WRITE_ONLY = "write-only";

    /// The actions as they are written on the command line.
    enum Action {
        add,
        set,
        grant_permission,
        revoke_permission,
        get,
        list,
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
            description = "add, set, grant-permission, revoke-permission, get, list, or remove (also delete).")
    private Action action = Action.list;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The name of the role.")
    private @Nullable String name;

    @Option(names = "--read", paramLabel = "KEYS", description = "May read these keys and their history.")
    private List<String> read = new ArrayList<>();

    @Option(names = "--write", paramLabel = "KEYS", description = "May also put and delete these keys.")
    private List<String> write = new ArrayList<>();

    @Option(
            names = "--admin",
            paramLabel = "KEYS",
            description = "May do everything with these keys, also remove versions permanently.")
    private List<String> admin = new ArrayList<>();

    @Override
    public ExitCode run(Call call) throws IOException {
        AccessCalls access = call.client().access();
        if (action == Action.list) {
            refuseIf(name != null, "list takes no %s", name);
            return show(call, access.roles());
        }
        String named = required(name, "NAME");
        List<Grant> given = given(call);
        Optional<Role> found = Stream.concat(Stream.of(ROOT), access.roles().stream())
                .filter(role -> role.name().equals(named))
                .findFirst();
        if (found.isEmpty() && action != Action.add && action != Action.set) {
            return missing(call, named);
        }
        Role role = found.orElse(new Role(named, List.of()));
        return switch (action) {
            case add -> found.isEmpty() ? add(call, new Role(named, given)) : exists(call, role);
            case set -> set(call, role, given);
            case grant_permission -> grant(call, role, given);
            case revoke_permission -> revoke(call, role, given);
            case get, list -> show(call, List.of(role));
            case remove, delete -> remove(call, role);
        };
    }

    /// Returns the grants that the options name.
    private List<Grant> given(Call call) {
        List<Grant> grants = GrantedKeys.grants(call, read, write, admin);
        switch (action) {
            case set, grant_permission, revoke_permission ->
                refuseIf(grants.isEmpty(), "say what the role allows: --read, --write or --admin KEYS");
            case get, list, remove, delete -> refuseArgument(!grants.isEmpty(), action, "KEYS");
            case add -> {}
        }
        return grants;
    }

    private static ExitCode add(Call call, Role role) {
        call.client().access().addRole(role);
        return ExitCode.OK;
    }

    private static ExitCode set(Call call, Role before, List<Grant> grants) {
        List<KeyRange> writeOnly = writeOnly(call, before);
        call.client().access().putRole(new Role(before.name(), grants));
        sayTaken(call, before, grants, writeOnly);
        return ExitCode.OK;
    }

    /// Like [#set], for grants that were worked out from those before.
    private static ExitCode change(Call call, Role before, List<Grant> grants) {
        call.client().access().changeGrants(before, grants);
        sayTaken(call, before, grants, List.of());
        return ExitCode.OK;
    }

    private static ExitCode grant(Call call, Role role, List<Grant> given) {
        List<Grant> grants = new ArrayList<>(role.grants());
        grants.addAll(without(given, role.grants()));
        return change(call, role, grants);
    }

    private static ExitCode revoke(Call call, Role role, List<Grant> given) {
        List<Grant> unknown = without(given, role.grants());
        for (Grant grant : unknown) {
            call.say("the role %s has no grant %s; nothing was changed", role.name(), GrantedKeys.option(grant));
        }
        return unknown.isEmpty() ? change(call, role, without(role.grants(), given)) : ExitCode.NOT_FOUND;
    }

    private static ExitCode remove(Call call, Role role) {
        AccessCalls access = call.client().access();
        List<String> holders = access.users().stream()
                .filter(user -> user.roles().contains(role.name()))
                .map(User::name)
                .toList();
        List<KeyRange> writeOnly = writeOnly(call, role);
        if (!access.deleteRole(role.name())) {
            return missing(call, role.name());
        }
        sayTaken(call, role, List.of(), writeOnly);
        if (!holders.isEmpty()) {
            call.say("users who have lost the role %s: %s", role.name(), String.join(", ", holders));
        }
        return ExitCode.OK;
    }

    private static List<Grant> without(List<Grant> grants, List<Grant> others) {
        return grants.stream().filter(grant -> !others.contains(grant)).toList();
    }

    /// Names the grants that a role has not kept, and the keys that it could only write.
    private static void sayTaken(Call call, Role role, List<Grant> kept, List<KeyRange> writeOnly) {
        Stream.concat(
                        without(role.grants(), kept).stream().map(GrantedKeys::option),
                        writeOnly.stream().map(keys -> WRITE_ONLY + " " + GrantedKeys.shown(keys)))
                .forEach(taken -> call.say("taken from the role %s: %s", role.name(), taken));
    }

    private static List<KeyRange> writeOnly(Call call, Role role) {
        return call.client().access().writeOnly().getOrDefault(role.name(), List.of());
    }

    private static ExitCode exists(Call call, Role role) {
        return call.fail(ExitCode.EXHAUSTED, "there is a role %s already; lbclient role set changes one", role.name());
    }

    private static ExitCode missing(Call call, String role) {
        return call.fail(ExitCode.NOT_FOUND, "there is no role %s; lbclient role list shows all", role);
    }

    private static ExitCode show(Call call, List<Role> roles) throws IOException {
        Records rows = new Records("roles", "role", "right", "keys");
        Map<String, List<KeyRange>> writeOnly = call.client().access().writeOnly();
        for (Role role : roles) {
            List<KeyRange> written = writeOnly.getOrDefault(role.name(), List.of());
            if (role.grants().isEmpty() && written.isEmpty()) {
                rows.row(role.name(), "", "");
            }
            for (Grant grant : role.grants()) {
                rows.row(role.name(), GrantedKeys.right(grant), GrantedKeys.shown(grant.keys()));
            }
            written.forEach(keys -> rows.row(role.name(), WRITE_ONLY, GrantedKeys.shown(keys)));
        }
        return call.succeed(rows);
    }
}
