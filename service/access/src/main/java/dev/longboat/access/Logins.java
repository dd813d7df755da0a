package dev.longboat.access;

import java.util.Optional;

/// Exchanges passwords for tokens. Safe for concurrent use.
record Logins(
        Access access,
        Register register,
        PasswordChecks passwords,
        Tokens tokens,
        AuditTrail trail,
        SharedLogins shared) {
    /// Does what [Access#login] says.
    CreatedToken login(String user, String password, long ttlMillis, Origin from, Optional<Authorization> before) {
        long expires = tokens.loginExpires(ttlMillis);
        return newLogin(checkPassword(user, password, from, before, false), expires, from);
    }

    /// Does what [Accounts#login] says.
    CreatedToken sharedLogin(String user, String password, Origin from, Optional<Authorization> before) {
        Optional<CreatedToken> earlier = shared.find(register.known().people().user(user), password);
        StoredUser found = checkPassword(user, password, from, before, earlier.isPresent());
        return earlier.orElseGet(() -> {
            CreatedToken created = newLogin(found, tokens.loginExpires(0), from);
            shared.add(found, password, created);
            return created;
        });
    }

    /// Returns the user whose password this is, with the hash that the store has.
    private StoredUser checkPassword(
            String user, String password, Origin from, Optional<Authorization> before, boolean isRemembered) {
        People present = register.known().people();
        Optional<StoredUser> known = present.user(user).filter(_ -> present.admits(user));
        String tried = Access.NAME.matcher(user).matches() ? user : ""; // Others need no memory of their own.
        Lane lane = before.filter(Authorization::hasToken)
                .flatMap(shown -> register.token(shown.hash()))
                .filter(token -> token.login() && token.about().user().equals(user))
                .map(_ -> Lane.of(user))
                .orElseGet(() -> Lane.of(from));
        Optional<StoredUser> found = passwords.check(tried, known, password, lane, isRemembered);
        if (found.isEmpty()) {
            trail.noteFailedLogin(user, from);
            throw present.refusal(Tokens.WRONG_PASSWORD);
        }
        if (found.equals(known)) {
            return found.get();
        }
        Committed<Boolean> rehashed =
                access.change(user, people -> PeopleChange.rehash(people, known.orElseThrow(), found.get()));
        if (rehashed.result()) {
            register.await(rehashed.revision());
            return found.get();
        }
        register.awaitNewest(); // Another login has renewed the hash, or the user has changed.
        return checkPassword(user, password, from, before, false);
    }

    private CreatedToken newLogin(StoredUser user, long expiresMillis, Origin from) {
        Committed<CreatedToken> created =
                tokens.create(user.name(), user, "login from " + from.address(), expiresMillis, true);
        register.await(created.revision()); // If this fails, the login is not done: nobody gets the token.
        Principal who =
                register.known().store(user.name()).map(GuardedStore::principal).orElse(Principal.NOBODY);
        trail.noteLogin(who, from, created.result().about().id());
        return created.result();
    }
}
