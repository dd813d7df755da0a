package dev.longboat.access;

import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.LeaseRights;

/// Who makes a request, and what he may do. Immutable.
///
/// @param name the name of a user; empty when nobody is known
/// @param isProgram whether he shows a token that was made for a program. It does not let him deal
///     with the password and the tokens of its user, so whoever finds it cannot keep the access
/// @param since the revision at which the user was made. Older leases with this name belong to an
///     earlier user
public record Principal(String name, Rights rights, boolean isProgram, long since) {
    /// Anybody who comes to a store without users.
    public static final Principal EVERYBODY = new Principal("", Rights.ALL);

    /// A caller without credentials, where these are needed.
    public static final Principal NOBODY = new Principal("", Rights.NONE);

    /// Makes a principal whose name nobody has had before.
    public Principal(String name, Rights rights, boolean isProgram) {
        this(name, rights, isProgram, 0);
    }

    Principal(String name, Rights rights) {
        this(name, rights, false);
    }

    /// Whether the principal may read every key.
    public boolean seesAll() {
        return rights.allowOnAll(Right.READ);
    }

    /// Whether he has shown who he is.
    public boolean hasCredentials() {
        return !name.isEmpty() && !name.equals(StoredUser.GUEST);
    }

    /// Whether this is the user himself. A guest never is, because everybody is a guest.
    boolean is(String user) {
        return !isProgram && !user.isEmpty() && user.equals(name) && !user.equals(StoredUser.GUEST);
    }

    /// Returns what they may do to leases: use their own, or all if they are an administrator.
    LeaseRights leaseRights() {
        return rights == Rights.ALL
                ? LeaseRights.ALL
                : new LeaseRights(
                        rights.allowOnAll(Right.ADMIN), name, since, rights.allowedParts(Right.WRITE, KeyRange.all()));
    }
}
