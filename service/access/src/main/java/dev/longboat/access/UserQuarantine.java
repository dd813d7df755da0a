package dev.longboat.access;

import java.util.List;
import java.util.Optional;

/// The state of a salvaged store whose users may be lost, outdated or back from a deletion. Only
/// the user `root` is admitted until it has confirmed the others (A9). The salvage has already
/// removed all tokens and the password of `root`. Safe for concurrent use.
public final class UserQuarantine {
    static final String ROOT = "root";

    static final String REFUSAL = "this store was recovered from damage, and its earlier tokens have ended: only root"
            + " can log in, with a new password, until it has run `lbclient user confirm`";

    /// A caller without credentials, who is told [#REFUSAL].
    static final Principal STRANGER = new Principal("", Rights.of(List.of()));

    private final Access access;
    private final Register register;
    private final PasswordChecks passwords;

    UserQuarantine(Access access, Register register, PasswordChecks passwords) {
        this.access = access;
        this.register = register;
        this.passwords = passwords;
    }

    /// Whether the users wait to be confirmed. Never blocks.
    public boolean isActive() {
        return register.known().people().isQuarantined();
    }

    /// Whether `root` is known to have had this password before the salvage. Takes long on purpose.
    public boolean isFormerPassword(String password) {
        return register.known().people().quarantine().stream()
                .flatMap(mark -> mark.formerPasswords().stream())
                .anyMatch(hash -> passwords.matches(password, hash));
    }

    /// Refuses to give `root` its former password back while the quarantine lasts.
    void requireNew(String user, Optional<String> password) {
        if (user.equals(ROOT) && password.filter(this::isFormerPassword).isPresent()) {
            throw RefusedChangeException.invalid(
                    "root had this password before the store was recovered: choose a new one");
        }
    }

    /// Gives `root` a password while the quarantine lasts. It needs no right, so it is only for
    /// whoever starts the server.
    ///
    /// @param replaces whether it replaces one that was set since the salvage
    /// @return whether `root` has this password now
    public boolean offerPassword(String password, boolean replaces) {
        Optional<String> hash = Optional.of(passwords.hash(password));
        Committed<Boolean> set = access.change(
                ROOT,
                people -> people.isQuarantined()
                                && (replaces || hashOfRoot(people).isEmpty())
                        ? PeopleChange.resetRoot(hash)
                        : PeopleChange.NOTHING);
        if (access.noted(Principal.EVERYBODY, "user", "gave root a new password after a recovery", set)) {
            return true;
        }
        // An earlier offer may have been committed although it failed.
        return hashOfRoot(register.current())
                .filter(present -> passwords.matches(password, present))
                .isPresent();
    }

    private static Optional<String> hashOfRoot(People people) {
        return people.user(ROOT).flatMap(StoredUser::password);
    }

    /// Ends the quarantine: all users count as they are now, with their passwords and certificates.
    ///
    /// @return whether there was one
    public boolean confirm(Principal by) {
        access.requireAdmin(by, "confirm the users");
        return access.noted(
                by, "user", "confirmed the users after a recovery", access.change(by.name(), PeopleChange::confirm));
    }

    /// Refuses a change that would open the store or lock out `root`, if there is a quarantine.
    static void requireNone(People people) {
        if (people.isQuarantined()) {
            throw RefusedChangeException.invalid("this store was recovered from damage, so it needs logins and the"
                    + " user root with its role: run `lbclient user confirm` first");
        }
    }
}
