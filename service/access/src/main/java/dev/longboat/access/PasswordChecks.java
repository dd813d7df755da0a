package dev.longboat.access;

import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.disk.Clock;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Checks passwords and hashes new ones. Both take long on purpose, so whoever tries many holds up
/// mostly themselves. Safe for concurrent use.
final class PasswordChecks {
    private static final int BYTES_MIN = 8;
    private static final int BYTES_MAX = 1024;

    /// How long a caller waits when enough other passwords are being checked.
    private static final long BUSY_MILLIS = 50;

    private final Passwords passwords;
    private final Attempts attempts;
    private final HashingSlots slots = HashingSlots.here();

    PasswordChecks(Passwords passwords, Clock clock) {
        this.passwords = passwords;
        this.attempts = new Attempts(clock);
    }

    /// Returns a user if the password is right. If the old hash was made at another cost, the user
    /// gets a new one. Takes as long when there is no such user.
    ///
    /// @param name the name that was tried; empty for names that no user can have
    /// @param isRemembered whether the password is already known to be right, so that it need not
    ///     be hashed. The attempt takes its turn all the same, or guesses would not be slowed down
    /// @throws UnauthenticatedException when the password was not looked at, because there were too
    ///     many attempts
    Optional<StoredUser> check(
            String name, Optional<StoredUser> user, String password, Lane lane, boolean isRemembered) {
        try (HashingSlots.Place _ =
                slots.tryTake(lane).orElseThrow(() -> UnauthenticatedException.tooEarly(BUSY_MILLIS))) {
            attempts.begin(name, lane);
            Optional<String> hash = user.flatMap(StoredUser::password);
            if (!isRemembered
                    && !hash.map(it -> passwords.matches(password, it))
                            .orElseGet(() -> passwords.matchesNobody(password))) {
                return Optional.empty();
            }
            attempts.succeed(name, lane);
            return hash.filter(passwords::isOutdated).isPresent()
                    ? user.map(known -> known.withPassword(passwords.hash(password)))
                    : user;
        }
    }

    /// Whether a password has a hash. Waits while enough others are being hashed.
    boolean matches(String password, String hash) {
        try (HashingSlots.Place _ = slots.take()) {
            return passwords.matches(password, hash);
        }
    }

    /// Returns the hash of a new password. Waits while enough others are being hashed.
    String hash(String password) {
        return hash(password, BYTES_MIN);
    }

    /// Like [#hash(String)], for a password that may be as short as one byte.
    String hashShort(String password) {
        return hash(password, 1);
    }

    private String hash(String password, int bytesMin) {
        checkLength(password, bytesMin);
        try (HashingSlots.Place _ = slots.take()) {
            return passwords.hash(password);
        }
    }

    /// Returns the hash of the new password of a user who changes it themselves. This does not
    /// wait, because one user could then occupy every thread that reads for others.
    String hashOwn(String user, String password) {
        checkLength(password, BYTES_MIN);
        try (HashingSlots.Place _ = slots.tryTake(Lane.of(user))
                .orElseThrow(() -> new ResourceExhaustedException(
                        ResourceExhaustedException.Reason.OVERLOADED,
                        "the server is busy with other passwords: try again"))) {
            return passwords.hash(password);
        }
    }

    private static void checkLength(String password, int bytesMin) {
        int bytes = password.getBytes(StandardCharsets.UTF_8).length;
        if (bytes < bytesMin || bytes > BYTES_MAX) {
            throw RefusedChangeException.invalid(
                    "a password has " + bytesMin + " to " + BYTES_MAX + " bytes, not " + bytes);
        }
    }
}
