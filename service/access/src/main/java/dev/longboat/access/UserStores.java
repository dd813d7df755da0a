package dev.longboat.access;

import dev.longboat.engine.Store;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What requests need to know about users: the store as each of them may use it, ready to be handed
/// out. Immutable.
///
/// @param anonymous the store for callers without credentials while users are enforced
/// @param own the store for each user, by name
/// @param programs the store for each user's programs, by name
record UserStores(
        People people, GuardedStore anonymous, Map<String, GuardedStore> own, Map<String, GuardedStore> programs) {
    static UserStores of(Store store, AuditTrail trail, WriteFilter filter, People people) {
        Map<List<String>, Rights> sums = new HashMap<>(); // Many users have the same roles.
        Map<String, GuardedStore> own = new HashMap<>();
        Map<String, GuardedStore> programs = new HashMap<>();
        for (StoredUser user : people.users().values()) {
            if (!people.admits(user.name())) {
                continue;
            }
            Rights rights = sums.computeIfAbsent(user.roles(), people::rights);
            Principal inPerson = new Principal(user.name(), rights, false, user.createRevision());
            Principal program = new Principal(user.name(), rights, true, user.createRevision());
            own.put(user.name(), noted(store, trail, filter, inPerson));
            programs.put(user.name(), noted(store, trail, filter, program));
        }
        Principal stranger = people.isQuarantined() ? UserQuarantine.STRANGER : Principal.NOBODY;
        GuardedStore guest = own.getOrDefault(StoredUser.GUEST, new GuardedStore(store, stranger));
        return new UserStores(people, guest, Map.copyOf(own), Map.copyOf(programs));
    }

    private static GuardedStore noted(Store store, AuditTrail trail, WriteFilter filter, Principal principal) {
        return new GuardedStore(store, principal, filter, (what, detail) -> trail.note(principal, what, detail));
    }

    /// Returns the store for a user in person.
    Optional<GuardedStore> store(String user) {
        return Optional.ofNullable(own.get(user));
    }

    /// Returns the store for whoever shows a token.
    Optional<GuardedStore> store(StoredToken shown) {
        String user = shown.about().user();
        return Optional.ofNullable(shown.login() ? own.get(user) : programs.get(user));
    }
}
