package dev.longboat.access;

import dev.longboat.api.KeyValue;
import java.util.List;
import java.util.Optional;

/// A user as the store keeps it. Immutable.
///
/// @param password the hash of their password; see [Passwords]
/// @param roles the names of their roles, in order
/// @param createRevision the revision at which the user was made. It distinguishes this user from
///     an earlier one with the same name
record StoredUser(String name, Optional<String> password, List<String> roles, long createRevision) {
    /// The name of the user that callers without credentials are.
    static final String GUEST = "guest";

    static StoredUser of(KeyValue stored) {
        Fields fields = Fields.decode(stored.value().text());
        long created = stored.version().createRevision();
        return new StoredUser(AccessKeys.name(stored.key()), fields.first("password"), fields.all("role"), created);
    }

    byte[] encode() {
        return Fields.NONE
                .with("password", password.stream())
                .with("role", roles.stream())
                .encode();
    }

    StoredUser withPassword(String hash) {
        return new StoredUser(name, Optional.of(hash), roles, createRevision);
    }

    StoredUser withRoles(List<String> others) {
        return new StoredUser(
                name, password, others.stream().distinct().sorted().toList(), createRevision);
    }

    /// Whether the user can log in and then change everything.
    boolean canLead() {
        return password.isPresent() && roles.contains(Role.ROOT);
    }

    User shown() {
        return new User(name, roles, password.isPresent());
    }
}
