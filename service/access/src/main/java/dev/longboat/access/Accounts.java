package dev.longboat.access;

import dev.longboat.access.AccountException.Reason;
import dev.longboat.api.KeyRange;
import dev.longboat.disk.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The users and roles of [Access], changed by etcd's rules: one step at a time, and enforced only
/// from [#enforce] on. Methods block, and throw an [AccountException] when such a rule is broken.
/// All but those that say otherwise need the right `ADMIN` on all keys. Safe for concurrent use.
///
/// Like etcd, it lets a user have the role `root` before that role was added, and lets the role
/// have permissions, which change nothing.
public final class Accounts {
    private static final String ROOT_USER = "root";

    private final Access access;
    private final Register register;
    private final LastKnown lastKnown;
    private final PasswordChecks passwords;
    private final Logins logins;
    private final Clock clock;

    Accounts(
            Access access,
            Register register,
            LastKnown lastKnown,
            PasswordChecks passwords,
            Logins logins,
            Clock clock) {
        this.access = access;
        this.register = register;
        this.lastKnown = lastKnown;
        this.passwords = passwords;
        this.logins = logins;
        this.clock = clock;
    }

    /// Whether callers must log in, and how often users and roles have been changed. Immutable.
    public record Status(boolean isEnforced, long changeCount) {}

    /// Returns whether users are enforced.
    public Status status(Principal by) {
        People people = access.people(by, "see whether users are enforced");
        return new Status(lastKnown.isOn(people), people.lastChange().count());
    }

    /// Makes every caller of every API log in from now on.
    public void enforce(Principal by) {
        enforceAfter(by, people -> {
            StoredUser root = people.user(ROOT_USER).orElseThrow(() -> new AccountException(Reason.ROOT_NOT_FOUND));
            require(root.roles().contains(Role.ROOT), Reason.ROOT_LACKS_ROLE);
        });
    }

    /// Like [#enforce], by Longboat's rule: any user with the role `root` and a password will do.
    ///
    /// @throws RefusedChangeException when there is no such user
    public void resume(Principal by) {
        enforceAfter(by, people -> {
            if (people.users().values().stream().noneMatch(StoredUser::canLead)) {
                throw RefusedChangeException.invalid("no user has the role root and a password, so nobody could"
                        + " log in. Make one: lbclient user add root --roles root");
            }
        });
    }

    private void enforceAfter(Principal by, Consumer<People> check) {
        change(by, "settings", "users are enforced", people -> {
            if (people.isAny() && !people.isSuspended()) {
                return PeopleChange.NOTHING;
            }
            check.accept(people);
            return PeopleChange.NOTHING.suspending(false);
        });
    }

    /// Lets every caller of every API do everything, and keeps the users for later.
    ///
    /// @throws RefusedChangeException when this server requires users
    public void suspend(Principal by) {
        change(by, "settings", "users are not enforced: everybody may do everything", people -> {
            UserQuarantine.requireNone(people);
            if (lastKnown.needsUsers()) {
                throw RefusedChangeException.invalid("this server always requires a login, because it runs with"
                        + " --secure or --root-password-file, or other machines can reach it");
            }
            return lastKnown.isOn(people) ? PeopleChange.NOTHING.suspending(true) : PeopleChange.NOTHING;
        });
    }

    /// Like [Access#login], but repeated logins of a user share one token. It needs no right.
    public CreatedToken login(String user, String password, Origin from, Optional<Authorization> before) {
        register.catchUp();
        require(access.isOn(), Reason.NOT_ENFORCED);
        return logins.sharedLogin(user, password, from, before);
    }

    /// Makes a user without roles. Even the first one does not make callers log in.
    ///
    /// @param password empty for a user who logs in by a certificate alone
    public void addUser(Principal by, String name, Optional<String> password) {
        access.requireAdmin(by, "change users");
        Access.checkName("user", name);
        if (name.equals(StoredUser.GUEST)) {
            throw RefusedChangeException.invalid("the user guest stands for everybody without credentials:"
                    + " choose another name, or make it with lbclient user add guest --no-password");
        }
        Optional<String> hash = password.map(this::hash);
        change(by, "user", "made " + name, people -> {
            require(people.user(name).isEmpty(), Reason.USER_EXISTS);
            PeopleChange change = PeopleChange.putAnyUser(people, name, hash, Optional.empty());
            return people.isAny() ? change : change.suspending(true);
        });
    }

    /// Deletes a user with their tokens, and ends their certificates.
    public void deleteUser(Principal by, String name) {
        change(by, "user", "deleted " + name, people -> {
            require(!(name.equals(ROOT_USER) && lastKnown.isOn(people)), Reason.ROOT_NEEDED);
            requireLed(people, user(people, name), Optional.empty());
            return PeopleChange.deleteAnyUser(people, name, clock.wallMillis());
        });
    }

    /// Gives a user another password, and ends their logins.
    public void changePassword(Principal by, String name, String password) {
        access.requireAdmin(by, "change users");
        access.quarantine().requireNew(name, Optional.of(password));
        Optional<String> hash = Optional.of(hash(password));
        change(
                by,
                "user",
                "changed " + name + ", with a new password",
                people -> PeopleChange.putAnyUser(people, user(people, name).name(), hash, Optional.empty()));
    }

    /// Takes a short password, as etcd does, unless this server requires users.
    private String hash(String password) {
        return lastKnown.needsUsers() ? passwords.hash(password) : passwords.hashShort(password);
    }

    /// Gives a role to a user, unless they have it.
    public void grantRole(Principal by, String name, String role) {
        change(by, "user", "gave " + name + " the role " + role, people -> {
            List<String> roles = new ArrayList<>(user(people, name).roles());
            require(people.roles().containsKey(role), Reason.ROLE_NOT_FOUND);
            roles.add(role);
            return PeopleChange.putAnyUser(people, name, Optional.empty(), Optional.of(roles));
        });
    }

    /// Takes a role from a user.
    public void revokeRole(Principal by, String name, String role) {
        change(by, "user", "took the role " + role + " from " + name, people -> {
            require(!(name.equals(ROOT_USER) && role.equals(Role.ROOT) && lastKnown.isOn(people)), Reason.ROOT_NEEDED);
            StoredUser user = user(people, name);
            List<String> roles = new ArrayList<>(user.roles());
            require(roles.remove(role), Reason.ROLE_NOT_GRANTED);
            requireLed(people, user, Optional.of(user.withRoles(roles)));
            return PeopleChange.putAnyUser(people, name, Optional.empty(), Optional.of(roles));
        });
    }

    /// Keeps the last administrator, whatever their name. A store without users would be open.
    private void requireLed(People people, StoredUser user, Optional<StoredUser> replacement) {
        require(!lastKnown.isOn(people) || people.isLedAfter(user.name(), replacement), Reason.ROOT_NEEDED);
    }

    /// Returns the roles of a user, in order. Everybody may see their own.
    public List<String> rolesOf(Principal by, String name) {
        boolean isOwn = by.hasCredentials() && by.name().equals(name);
        return user(isOwn ? register.current() : access.people(by, "see other users"), name)
                .roles();
    }

    /// Returns the names of all users, in order.
    public List<String> userNames(Principal by) {
        return List.copyOf(access.people(by, "see all users").users().keySet());
    }

    /// Makes a role that allows nothing.
    public void addRole(Principal by, String name) {
        change(by, "role", "made " + name, people -> {
            Access.checkName("role", name);
            require(!people.storedRoles().containsKey(name), Reason.ROLE_EXISTS);
            return PeopleChange.putAnyRole(people, new StoredRole(name, List.of(), List.of()));
        });
    }

    /// Deletes a role, and takes it from all who have it.
    public void deleteRole(Principal by, String name) {
        change(by, "role", "deleted " + name, people -> {
            require(!(name.equals(Role.ROOT) && lastKnown.isOn(people)), Reason.ROOT_NEEDED);
            return PeopleChange.deleteAnyRole(people, role(people, name).name());
        });
    }

    /// Gives a role a permission, in place of what it allowed on exactly these keys.
    public void grantPermission(Principal by, String role, Permission permission) {
        change(by, "role", "gave " + role + " " + permission.kind() + " on " + permission.keys(), people -> {
            Access.checkGrantable(permission.keys());
            return PeopleChange.putAnyRole(people, role(people, role).with(permission));
        });
    }

    /// Takes from a role what it allows on exactly these keys.
    public void revokePermission(Principal by, String role, KeyRange keys) {
        change(by, "role", "took " + keys + " from " + role, people -> {
            StoredRole before = role(people, role);
            StoredRole after = before.without(keys);
            require(!after.equals(before), Reason.PERMISSION_NOT_GRANTED);
            return PeopleChange.putAnyRole(people, after);
        });
    }

    /// Returns what a role allows, in the order of the keys. Everybody may see their own roles.
    public List<Permission> permissionsOf(Principal by, String role) {
        People people = register.current();
        if (people.user(by.name()).filter(user -> user.roles().contains(role)).isEmpty()) {
            access.requireAdmin(by, "see other roles");
        }
        StoredRole stored = role(people, role);
        return role.equals(Role.ROOT)
                ? List.of(new Permission(Permission.Kind.READ_WRITE, KeyRange.all()))
                : stored.permissions();
    }

    /// Returns the names of all roles that were added, in order.
    public List<String> roleNames(Principal by) {
        return List.copyOf(access.people(by, "see all roles").storedRoles().keySet());
    }

    /// @param what the kind of the event in the audit trail
    private void change(Principal by, String what, String detail, Function<People, PeopleChange> plan) {
        access.requireAdmin(by, "change users and roles");
        Committed<Boolean> committed = access.changeByEtcdRules(by, plan);
        access.noted(by, what, detail, new Committed<>(committed.revision() > 0, committed.revision()));
    }

    private static StoredUser user(People people, String name) {
        return people.user(name).orElseThrow(() -> new AccountException(Reason.USER_NOT_FOUND));
    }

    private static StoredRole role(People people, String name) {
        return Optional.ofNullable(people.storedRoles().get(name))
                .orElseThrow(() -> new AccountException(Reason.ROLE_NOT_FOUND));
    }

    private static void require(boolean holds, Reason otherwise) {
        if (!holds) {
            throw new AccountException(otherwise);
        }
    }
}
