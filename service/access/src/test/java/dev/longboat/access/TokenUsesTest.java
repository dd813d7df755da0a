package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The use and the refusal of a token leave a trace, but calls do not become writes.
final class TokenUsesTest extends AccessGround {
    private List<String> details(Principal root, String what) {
        return access.audit(root, 0, 100).stream()
                .filter(event -> event.what().equals(what))
                .map(AuditEvent::detail)
                .toList();
    }

    @Test
    void use_isKnownAtOnce_isStoredOnceAnHour_andOutlivesARestart() {
        Principal root = root();
        CreatedToken job = access.createToken(root, Optional.empty(), "a job", 0);
        String id = job.about().id();
        assertThat(access.lastUses()).isEmpty();
        for (int call = 0; call < 10; call++) {
            clock.advance(Duration.ofMinutes(1));
            shown(job.token());
            assertThat(access.lastUses()).containsEntry(id, clock.wallMillis());
        }
        await().until(() -> details(root, "token-used").size() == 1);

        clock.advance(TokenUses.PAUSE);
        shown(job.token());
        await().until(() -> details(root, "token-used").size() > 1);
        reopen(CHEAP);
        assertThat(details(root, "token-used")).containsExactly("token " + id, "token " + id);
        assertThat(access.lastUses()).containsEntry(id, clock.wallMillis());
    }

    @Test
    void refusal_isNotedOnce_andNamesNothingThatMayBeAPassword() {
        Principal root = root();
        CreatedToken job = access.createToken(root, Optional.empty(), "a job", 1);
        for (String token : List.of(job.token(), job.token(), "correct horse")) {
            clock.advance(AuditTrail.PAUSE);
            assertThatThrownBy(() -> shown(token)).isInstanceOf(UnauthenticatedException.class);
        }
        await().untilAsserted(() -> assertThat(details(root, "token-refused"))
                .containsExactly(
                        "the token is wrong or was revoked",
                        "the token " + job.about().id() + " has expired"));
    }
}
