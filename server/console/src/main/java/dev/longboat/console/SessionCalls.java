package dev.longboat.console;

import dev.longboat.access.Access;
import dev.longboat.access.Authorization;
import dev.longboat.access.CreatedToken;
import dev.longboat.access.Identity;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.web.Answer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Lets people in and out, and tells them who they are. A login is a token in a cookie, which no
/// script can read and no other site can send. Safe for concurrent use.
record SessionCalls(Access access) {
    /// How long a caller waits at most because others have tried passwords before them.
    private static final long WAIT_MILLIS_MAX = 20_000;

    /// Who somebody is.
    ///
    /// @param user empty if nobody is known
    /// @param hasUsers whether the server has users at all. If not, everybody is in
    /// @param seesAll whether they may read every key
    /// @param admin whether they may do everything
    /// @param grants what they may do to which keys
    private record Session(
            Optional<String> user,
            List<String> roles,
            boolean hasUsers,
            boolean seesAll,
            boolean admin,
            List<ShownGrant> grants) {}

    private Session session(Principal principal) {
        Identity identity = access.identity(principal);
        return new Session(
                Json.ifText(identity.user()),
                identity.roles(),
                access.isOn(),
                principal.seesAll(),
                principal.rights().allowOnAll(Right.ADMIN),
                ShownGrant.all(identity.grants()));
    }

    Answer get(Question question) {
        return Answers.document(session(question.store().principal()));
    }

    Answer login(Question question) {
        CreatedToken created = awaitToken(question);
        Principal principal =
                access.by(Authorization.of("Bearer " + created.token())).principal();
        return Answers.document(
                session(principal),
                Map.of("Set-Cookie", question.visitor().cookie().with(created.token())));
    }

    /// Returns a call that changes something. If the login that the browser remembers has ended,
    /// the caller is asked who they are. Otherwise the change would be made by `guest`, and they
    /// would not notice.
    Call changing(Function<Question, Object> change) {
        return question -> {
            requireValidLogin(question);
            return Answers.document(change.apply(question));
        };
    }

    /// Refuses a change as [#changing] does. Never blocks.
    void requireValidLogin(Question question) {
        if (question.request().header("authorization").isEmpty()) {
            shown(question).ifPresent(access::by);
        }
    }

    /// Returns the login that the browser remembers, which may have ended.
    private static Optional<Authorization> shown(Question question) {
        String cookies = question.request().header("cookie").orElse("");
        return question.visitor().cookie().login(cookies);
    }

    /// Logs in. After wrong passwords the next ones are not looked at for a while, so this waits
    /// and tries again.
    ///
    /// Whoever shows an earlier login does not wait for strangers.
    private CreatedToken awaitToken(Question question) {
        String user = question.text("name").orElse("");
        String password = question.text("password").orElse("");
        long waited = 0;
        while (true) {
            try {
                return access.login(user, password, 0, question.visitor().origin(), shown(question));
            } catch (UnauthenticatedException e) {
                long wait = e.waitMillis();
                waited += wait;
                if (wait == 0 || waited > WAIT_MILLIS_MAX) {
                    throw e;
                }
                pause(wait);
            }
        }
    }

    /// Waits, unless the visitor leaves. No limit of connections counts him after that, so what he
    /// has sent must not stay in memory.
    private static void pause(long millis) {
        try {
            var _ = new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("nobody waits for the login any more");
        }
    }

    /// Revokes the token of the cookie, and clears the cookie.
    Answer logout(Question question) {
        shown(question).ifPresent(login -> access.logout(question.store().principal(), login));
        Principal nobody = access.lastKnown().withoutCredentials().principal();
        return Answers.document(
                session(nobody),
                Map.of("Set-Cookie", question.visitor().cookie().cleared()));
    }
}
