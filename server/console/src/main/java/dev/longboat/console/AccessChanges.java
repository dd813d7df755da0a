package dev.longboat.console;

import dev.longboat.access.Access;
import dev.longboat.access.CreatedToken;
import dev.longboat.access.Principal;
import dev.longboat.access.Role;
import dev.longboat.access.User;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Makes, changes and removes users, roles and tokens. [Access] checks who may. A call that makes
/// something never replaces what has that name, and one that changes something never makes it.
/// Safe for concurrent use.
record AccessChanges(Access access) {
    /// The calls whose bodies have lists.
    static final Set<String> WITH_LISTS =
            Set.of("POST /access/user", "PUT /access/user", "POST /access/role", "PUT /access/role");

    /// @param ifRoles the change is made only if the user still has these
    private record UserBody(
            Optional<String> name,
            Optional<String> password,
            Optional<List<String>> roles,
            Optional<List<String>> ifRoles) {}

    /// @param ifRanges the change is made only if the role still has these
    private record RoleBody(
            Optional<String> name, Optional<List<ShownGrant>> ranges, Optional<List<ShownGrant>> ifRanges) {}

    /// The user or the role that was made, changed or removed.
    private record Named(String name) {}

    Object addUser(Question question) {
        UserBody body = Json.read(question.request().body(), UserBody.class);
        String name = required(body.name());
        Json.refuseIf(body.ifRoles().isPresent(), "a new user has no if_roles");
        if (access.users(by(question)).stream().map(User::name).anyMatch(name::equals)) {
            throw Json.conflict("there is a user " + name + " already");
        }
        Optional<List<String>> roles = Optional.of(body.roles().orElse(List.of()));
        access.putUser(by(question), name, password(body), roles, Optional::isEmpty);
        return new Named(name);
    }

    Object changeUser(Question question) {
        UserBody body = Json.read(question.request().body(), UserBody.class);
        String name = required(body.name());
        Json.refuseIf(body.password().isEmpty() && body.roles().isEmpty(), "give a password or roles");
        Predicate<User> isAsSeen =
                now -> body.ifRoles().stream().allMatch(seen -> Set.copyOf(seen).equals(Set.copyOf(now.roles())));
        access.putUser(by(question), name, password(body), body.roles(), existing("user", name, isAsSeen));
        return new Named(name);
    }

    private static Optional<String> password(UserBody body) {
        Json.refuseIf(
                body.password().filter(String::isEmpty).isPresent(),
                "the password is empty; give one, or leave the field out");
        return body.password();
    }

    Object removeUser(Question question) {
        String name = question.required("name");
        if (!access.deleteUser(by(question), name)) {
            throw missing("user", name);
        }
        return new Named(name);
    }

    Object addRole(Question question) {
        RoleBody body = Json.read(question.request().body(), RoleBody.class);
        Role role = role(body);
        Json.refuseIf(body.ifRanges().isPresent(), "a new role has no if_ranges");
        if (access.roles(by(question)).stream().map(Role::name).anyMatch(role.name()::equals)) {
            throw Json.conflict("there is a role " + role.name() + " already");
        }
        access.putRole(by(question), role, Optional::isEmpty);
        return new Named(role.name());
    }

    Object changeRole(Question question) {
        RoleBody body = Json.read(question.request().body(), RoleBody.class);
        Role role = role(body);
        Predicate<Role> isAsSeen = now -> body.ifRanges().stream().allMatch(ShownGrant.all(now.grants())::equals);
        access.changeGrants(by(question), role, existing("role", role.name(), isAsSeen));
        return new Named(role.name());
    }

    private static Role role(RoleBody body) {
        List<ShownGrant> ranges = body.ranges().orElseThrow(() -> Json.malformed("the ranges are missing"));
        return new Role(
                required(body.name()), ranges.stream().map(ShownGrant::grant).toList());
    }

    Object removeRole(Question question) {
        String name = question.required("name");
        if (!access.deleteRole(by(question), name)) {
            throw missing("role", name);
        }
        return new Named(name);
    }

    /// A new token, which is never shown again.
    private record NewToken(String id, String user, String token) {}

    Object addToken(Question question) {
        Optional<Long> ttlMillis = question.duration("ttl").map(Duration::toMillis);
        Json.refuseIf(
                ttlMillis.filter(millis -> millis <= 0).isPresent(),
                "ttl must be longer than 0; for a token that never expires, leave it out");
        Json.refuseIf(question.isEmpty("user"), "the user is empty; for a token of your own, leave the field out");
        CreatedToken created = access.createToken(
                by(question), question.text("user"), question.text("note").orElse(""), ttlMillis.orElse(0L));
        return new NewToken(created.about().id(), created.about().user(), created.token());
    }

    /// Whether a token was revoked.
    private record Revoked(boolean revoked) {}

    Object revokeToken(Question question) {
        String id = question.text("id").orElseThrow(() -> Json.malformed("the id of the token is missing"));
        if (!access.revokeToken(by(question), id)) {
            throw new NotFoundException("there is no such token, or it has expired");
        }
        return new Revoked(true);
    }

    private static <T> Predicate<Optional<T>> existing(String kind, String name, Predicate<T> isAsSeen) {
        return now -> isAsSeen.test(now.orElseThrow(() -> missing(kind, name)));
    }

    private static NotFoundException missing(String kind, String name) {
        return new NotFoundException("there is no " + kind + " " + name);
    }

    private static String required(Optional<String> name) {
        return name.orElseThrow(() -> Json.malformed("the name is missing"));
    }

    private static Principal by(Question question) {
        return question.store().principal();
    }
}
