package dev.longboat.web;

import dev.longboat.access.Access;
import dev.longboat.access.Authenticator;
import dev.longboat.access.Authorization;
import dev.longboat.access.CertifiedUser;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/// Finds out who asks, by the token or the certificate that they show. Safe for concurrent use.
///
/// @param users returns the user that a verified certificate names
/// @param admitted whether a client has shown a certificate, if it must
public record Visitors(
        Access access, Function<SSLSession, Optional<CertifiedUser>> users, Predicate<Optional<SSLSession>> admitted) {
    /// Refuses a client that lacks a required certificate, whatever else it shows.
    void requireAdmitted(Optional<SSLSession> encryption) {
        if (!admitted.test(encryption)) {
            throw new RefusedException(ErrorReason.UNAUTHENTICATED, "this server requires a client certificate");
        }
    }

    /// Returns the store as somebody may use it. Never blocks. What counts first is the header
    /// `Authorization`, then the cookie of a login, then the certificate. A cookie that is not good
    /// any more counts as none: browsers send it with every request, also with the next login.
    ///
    /// @param authenticator that of [#access], or the one that goes by the users last known
    /// @param encryption empty if the connection has none
    /// @throws UnauthenticatedException when the credentials are wrong
    GuardedStore store(Authenticator authenticator, Head head, Optional<SSLSession> encryption) {
        String header = head.header("authorization");
        if (!header.isEmpty()) {
            return authenticator.by(Authorization.of(header));
        }
        return Optional.ofNullable(head.headers().get("cookie"))
                .flatMap(cookies -> LoginCookie.of(head, encryption.isPresent()).login(cookies))
                .flatMap(shown -> storeOfLogin(authenticator, shown))
                .or(() -> encryption.flatMap(users).map(authenticator::by))
                .orElseGet(authenticator::withoutCredentials);
    }

    private static Optional<GuardedStore> storeOfLogin(Authenticator authenticator, Authorization shown) {
        try {
            return Optional.of(authenticator.by(shown));
        } catch (UnauthenticatedException _) {
            return Optional.empty();
        }
    }
}
