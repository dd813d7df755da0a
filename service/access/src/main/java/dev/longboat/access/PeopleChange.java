package dev.longboat.access;

import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A change of users or roles: what is written, after everything about it has been found right.
/// Immutable.
///
/// @param operations what is written; empty when there is nothing to change
/// @param result what the caller is told: whether somebody is new, or was there
/// @param suspends whether users are not enforced afterwards; empty when that stays as it is
/// @param loggedOut the user who gets a new password, and whose logins end in the same commit
record PeopleChange(
        List<Operation> operations, boolean result, Optional<Boolean> suspends, Optional<String> loggedOut) {
    static final int USERS_MAX = 10_000;
    static final int ROLES_MAX = 1000;
    static final int GRANTS_MAX = 1000;
    private static final int ROLE_BYTES_MAX = 256 << 10;
    static final PeopleChange NOTHING = new PeopleChange(List.of(), false);

    private PeopleChange(List<Operation> operations, boolean result) {
        this(operations, result, Optional.empty(), Optional.empty());
    }

    /// Returns this change, after which users are not enforced, or are again.
    PeopleChange suspending(boolean isSuspended) {
        return new PeopleChange(operations, result, Optional.of(isSuspended), loggedOut);
    }

    /// Whether there is nothing to write.
    boolean isEmpty() {
        return operations.isEmpty() && suspends.isEmpty();
    }

    /// Makes a user, or changes what is given of one, if an administrator remains (A6). Users who
    /// were not enforced are from now on if this one is an administrator with a password, just as
    /// if it were the first one.
    static PeopleChange putUser(People people, String name, Optional<String> password, Optional<List<String>> roles) {
        StoredUser user = changed(people, name, password, roles);
        PeopleChange change = put(people, user);
        if (people.isSuspended() && people.isAny()) {
            return user.canLead() ? change.suspending(false) : change;
        }
        if (!people.isLedAfter(name, Optional.of(user))) {
            throw RefusedChangeException.invalid(
                    people.isAny()
                            ? lastLeader(name)
                            : "the first user must have the role root and a password, because nobody else could"
                                    + " make others");
        }
        return people.isAny() ? change : change.suspending(false);
    }

    /// Like [#putUser], for a caller who sees to it that an administrator remains.
    static PeopleChange putAnyUser(
            People people, String name, Optional<String> password, Optional<List<String>> roles) {
        return put(people, changed(people, name, password, roles));
    }

    private static PeopleChange put(People people, StoredUser user) {
        Optional<StoredUser> before = people.user(user.name());
        if (before.equals(Optional.of(user))) {
            return NOTHING;
        }
        Optional<String> loggedOut =
                before.filter(old -> !old.password().equals(user.password())).map(StoredUser::name);
        return new PeopleChange(List.of(put(user)), before.isEmpty(), Optional.empty(), loggedOut);
    }

    private static StoredUser changed(
            People people, String name, Optional<String> password, Optional<List<String>> roles) {
        Optional<StoredUser> before = people.user(name);
        if (before.isEmpty() && people.users().size() >= USERS_MAX) {
            throw RefusedChangeException.invalid(
                    "there are " + USERS_MAX + " users already, and there may not be more");
        }
        if (before.isEmpty() && !people.isWhole()) {
            throw RefusedChangeException.invalid("some users are damaged, so nobody can tell whether there is a user "
                    + name + ": restore the store from a backup");
        }
        StoredUser user = before.orElseGet(() -> new StoredUser(name, Optional.empty(), List.of(), 0));
        if (password.isPresent()) {
            user = user.withPassword(password.get());
        }
        if (roles.isPresent()) {
            user = user.withRoles(checked(people, name, roles.get()));
        }
        return user;
    }

    private static List<String> checked(People people, String user, List<String> roles) {
        for (String role : roles) {
            if (!people.roles().containsKey(role)) {
                throw RefusedChangeException.notFound("there is no role " + role);
            }
        }
        if (user.equals(UserQuarantine.ROOT) && !roles.contains(Role.ROOT)) {
            UserQuarantine.requireNone(people);
        }
        if (user.equals(StoredUser.GUEST) && roles.contains(Role.ROOT)) {
            throw RefusedChangeException.invalid(
                    "the user guest stands for everybody without credentials, and cannot have the role root");
        }
        return roles;
    }

    private static String lastLeader(String name) {
        return "the user " + name + " is the last one with the role root and a password";
    }

    /// Deletes a user with their tokens, and ends their certificates.
    static PeopleChange deleteUser(People people, String name, long nowMillis) {
        if (people.user(name).isEmpty() && people.isWhole()) {
            return NOTHING;
        }
        if (!people.isSuspended() && !people.isLedAfter(name, Optional.empty())) {
            throw RefusedChangeException.invalid(lastLeader(name)
                    + ". Give another user that role first, or let everybody do everything: lbclient auth disable");
        }
        return deleteAnyUser(people, name, nowMillis);
    }

    /// Like [#deleteUser], for a caller who sees to it that an administrator remains.
    static PeopleChange deleteAnyUser(People people, String name, long nowMillis) {
        if (name.equals(UserQuarantine.ROOT)) {
            UserQuarantine.requireNone(people);
        }
        return new PeopleChange(
                List.of(
                        new Operation.Delete(KeyRange.only(AccessKeys.user(name))),
                        new Operation.Purge(AccessKeys.tokens(name)),
                        endCertificates(people, name, nowMillis)),
                true);
    }

    /// Makes `root` an administrator with this hash of a password, or with none.
    static PeopleChange resetRoot(Optional<String> password) {
        StoredUser root = new StoredUser(UserQuarantine.ROOT, password, List.of(Role.ROOT), 0);
        return new PeopleChange(List.of(put(root)), true, Optional.empty(), Optional.of(root.name()));
    }

    /// Ends a [UserQuarantine].
    static PeopleChange confirm(People people) {
        return people.isQuarantined()
                ? new PeopleChange(List.of(new Operation.Purge(KeyRange.only(AccessKeys.QUARANTINE))), true)
                : NOTHING;
    }

    /// The end never goes back, even if the clock does.
    private static Operation endCertificates(People people, String user, long nowMillis) {
        long ended = Math.max(nowMillis, people.certificatesEnded().getOrDefault(user, nowMillis));
        return new Operation.Put(
                AccessKeys.certificates(user),
                NewValue.of(Fields.NONE.with("ended", ended).encode()));
    }

    /// Ends the certificates of a user that were made until now.
    static PeopleChange revokeCertificates(People people, String name, long nowMillis) {
        return people.user(name).isEmpty()
                ? NOTHING
                : new PeopleChange(List.of(endCertificates(people, name, nowMillis)), true);
    }

    /// Makes a role, or replaces its grants.
    static PeopleChange putRole(People people, Role role) {
        requireNotRoot(role.name());
        return putAnyRole(people, StoredRole.of(role));
    }

    /// Like [#putRole], but what the role allows to write without reading stays.
    static PeopleChange changeGrants(People people, Role role) {
        requireNotRoot(role.name());
        StoredRole before = people.storedRoles().getOrDefault(role.name(), StoredRole.of(role));
        return putAnyRole(people, new StoredRole(role.name(), role.grants(), before.writeOnly()));
    }

    /// Like [#putRole], also for `root`, which allows everything whatever is stored of it.
    static PeopleChange putAnyRole(People people, StoredRole role) {
        boolean isNew = !people.roles().containsKey(role.name());
        if (isNew && people.roles().size() > ROLES_MAX) {
            throw RefusedChangeException.invalid(
                    "there are " + ROLES_MAX + " roles already, and there may not be more");
        }
        byte[] bytes = role.encode();
        if (role.grants().size() + role.writeOnly().size() > GRANTS_MAX || bytes.length > ROLE_BYTES_MAX) {
            throw RefusedChangeException.invalid(
                    "a role has at most " + GRANTS_MAX + " grants, whose keys take at most 128 KiB together");
        }
        return new PeopleChange(List.of(new Operation.Put(AccessKeys.role(role.name()), NewValue.of(bytes))), isNew);
    }

    /// Deletes a role, and takes it from all who have it.
    static PeopleChange deleteRole(People people, String name) {
        requireNotRoot(name);
        return deleteAnyRole(people, name);
    }

    /// Like [#deleteRole], also for `root`.
    static PeopleChange deleteAnyRole(People people, String name) {
        if (!people.roles().containsKey(name)) {
            return NOTHING;
        }
        List<Operation> operations = new ArrayList<>();
        operations.add(new Operation.Delete(KeyRange.only(AccessKeys.role(name))));
        people.users().values().stream()
                .filter(user -> user.roles().contains(name))
                .map(user -> user.withRoles(
                        user.roles().stream().filter(role -> !role.equals(name)).toList()))
                .forEach(user -> operations.add(put(user)));
        return new PeopleChange(operations, true);
    }

    private static void requireNotRoot(String role) {
        if (role.equals(Role.ROOT)) {
            throw RefusedChangeException.invalid("the role root allows everything and cannot be changed");
        }
    }

    /// Gives a user a new hash of the same password, unless the user has been changed meanwhile.
    static PeopleChange rehash(People people, StoredUser before, StoredUser now) {
        return people.user(before.name()).equals(Optional.of(before))
                ? new PeopleChange(List.of(put(now)), true)
                : NOTHING;
    }

    private static Operation put(StoredUser user) {
        return new Operation.Put(AccessKeys.user(user.name()), NewValue.of(user.encode()));
    }
}
