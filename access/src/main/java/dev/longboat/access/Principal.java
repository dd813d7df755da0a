package dev.longboat.access;

/// Who makes a request, and what they may do. Immutable.
///
/// @param name the name of a user; empty when nobody is known
/// @param isProgram whether the caller shows a token that was made for a program. It does not let
///     them deal with the password and the tokens of its user, so whoever finds it cannot keep the
///     access
public record Principal(String name, Rights rights, boolean isProgram) {
    /// Anybody who comes to a store without users.
    public static final Principal EVERYBODY = new Principal("", Rights.ALL);

    /// A caller without credentials, where these are needed.
    public static final Principal NOBODY = new Principal("", Rights.NONE);

    Principal(String name, Rights rights) {
        this(name, rights, false);
    }

    /// Whether the principal may read every key.
    public boolean seesAll() {
        return rights.allowOnAll(Right.READ);
    }

    /// Whether this is the user in person. A guest never is, because everybody is a guest.
    boolean is(String user) {
        return !isProgram && !user.isEmpty() && user.equals(name) && !user.equals(StoredUser.GUEST);
    }
}
