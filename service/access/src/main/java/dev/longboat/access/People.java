package dev.longboat.access;

import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.engine.Snapshot;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All users and roles of a store at one moment. Immutable.
///
/// @param roles all roles, among them `root` as it is built in
/// @param storedRoles the roles that have a key in the store
/// @param certificatesEnded for some names, until when the certificates were made that no longer
///     count, in milliseconds since 1970. There are names among them that no user has any more
/// @param isWhole whether all users could be read. Those whose rows are damaged have no rights
record People(
        NavigableMap<String, StoredUser> users,
        NavigableMap<String, Role> roles,
        NavigableMap<String, StoredRole> storedRoles,
        Map<String, Long> certificatesEnded,
        LastChange lastChange,
        Optional<QuarantineMark> quarantine,
        boolean isWhole) {
    private static final Role ROOT = new Role(Role.ROOT, List.of(new Grant(Right.ADMIN, KeyRange.all())));

    /// Reads them. May block on disk.
    static People read(Snapshot snapshot) {
        Found<StoredUser> users = Found.of(snapshot, AccessKeys.USERS, StoredUser::of);
        NavigableMap<String, StoredUser> usersByName = new TreeMap<>();
        users.all().forEach(user -> usersByName.put(user.name(), user));
        NavigableMap<String, Role> roles = new TreeMap<>();
        NavigableMap<String, StoredRole> storedRoles = new TreeMap<>();
        for (StoredRole role :
                Found.of(snapshot, AccessKeys.ROLES, StoredRole::decode).all()) {
            roles.put(role.name(), role.shown());
            storedRoles.put(role.name(), role);
        }
        roles.put(Role.ROOT, ROOT);
        Found<Map.Entry<String, Long>> ended = Found.of(snapshot, AccessKeys.CERTIFICATES, People::ended);
        return new People(
                usersByName,
                roles,
                storedRoles,
                ended.all().stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                LastChange.read(snapshot),
                QuarantineMark.read(snapshot),
                users.isWhole() && ended.isWhole());
    }

    private static Map.Entry<String, Long> ended(KeyValue stored) {
        return Map.entry(
                AccessKeys.name(stored.key()),
                Fields.decode(stored.value().text()).number("ended"));
    }

    /// Whether the store has the mark "not enforced". It does not count when users are damaged.
    boolean isSuspended() {
        return isWhole && !isQuarantined() && lastChange.isSuspended();
    }

    /// Whether there are users, or may have been some that can no longer be read.
    boolean isAny() {
        return !users.isEmpty() || !isWhole || isQuarantined();
    }

    boolean isQuarantined() {
        return quarantine.isPresent();
    }

    /// Whether a user is not shut out by a [UserQuarantine].
    boolean admits(String name) {
        return !isQuarantined() || name.equals(UserQuarantine.ROOT);
    }

    /// Returns the refusal of credentials. A quarantine is the likelier reason, if there is one.
    UnauthenticatedException refusal(String reason) {
        return new UnauthenticatedException(isQuarantined() ? UserQuarantine.REFUSAL : reason);
    }

    Optional<StoredUser> user(String name) {
        return Optional.ofNullable(users.get(name));
    }

    /// Whether a certificate still counts. It does not if it was made before the certificates of
    /// its user were ended, which also happens when the user is deleted. None counts when it cannot
    /// be read any more whether they were.
    boolean accepts(CertifiedUser shown) {
        return isWhole && shown.madeMillis() > certificatesEnded.getOrDefault(shown.name(), Long.MIN_VALUE);
    }

    /// Returns everything that these roles grant.
    List<Grant> grants(Collection<String> names) {
        return roles.values().stream()
                .filter(role -> names.contains(role.name()))
                .flatMap(role -> role.grants().stream())
                .toList();
    }

    /// Returns the sum of these roles.
    Rights rights(Collection<String> names) {
        List<KeyRange> writeOnly = names.stream()
                .flatMap(name -> Stream.ofNullable(storedRoles.get(name)))
                .flatMap(role -> role.writeOnly().stream())
                .toList();
        return names.contains(Role.ROOT) ? Rights.ALL : Rights.of(grants(names), writeOnly);
    }

    /// Whether somebody could still change everything if a user were replaced by another one, or
    /// were there no more. An administrator without a password
    /// counts only if there is none with a password.
    boolean isLedAfter(String name, Optional<StoredUser> replacement) {
        boolean hasOnlyCertified = isWhole && isAny() && users.values().stream().noneMatch(StoredUser::canLead);
        Predicate<StoredUser> leads = hasOnlyCertified ? user -> user.roles().contains(Role.ROOT) : StoredUser::canLead;
        boolean ledByOthers =
                users.values().stream().anyMatch(user -> !user.name().equals(name) && leads.test(user));
        return ledByOthers || replacement.map(leads::test).orElse(false);
    }
}
