package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.CorruptionException;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Changes of users, roles and tokens that are committed while damage keeps them from being read
/// back.
final class UnreadChangesTest extends AccessGround {
    private volatile boolean isDamaged;
    private Principal root;

    @BeforeEach
    void openWithTwoUsers() {
        access.close();
        access = new Access(store, clock, new Secrets(new SimRandomness(7)), CHEAP, snapshot -> {
            if (isDamaged) {
                throw new CorruptionException("for this test", new IOException());
            }
            return People.read(snapshot);
        });
        root = root();
        user(root, "eva");
    }

    @Test
    void change_isToldAsDone_andCountsOnceItCanBeRead() {
        isDamaged = true;
        assertUnread(() -> access.deleteUser(root, "eva"));

        isDamaged = false;
        await().until(() -> access.users(root).size() == 1);
    }

    @Test
    void changes_areInTheAuditTrail() {
        String id = access.createToken(root, Optional.empty(), "", 0).about().id();

        isDamaged = true;
        assertUnread(() -> user(root, "ida"));
        assertUnread(() -> access.putRole(root, reader("guest", "a/")));
        assertUnread(() -> access.createToken(root, Optional.of("eva"), "", 0));
        assertUnread(() -> access.revokeToken(root, id));
        assertUnread(() -> access.deleteUser(root, "eva"));

        List<String> expected = List.of("made ida", "made guest", " for eva", "revoked " + id, "deleted eva");
        await().untilAsserted(
                        () -> assertThat(access.audit(root, 0, 10).toString()).contains(expected));
    }

    /// A token that nobody has been given is no login.
    @Test
    void login_isToldAsRefused() {
        isDamaged = true;
        assertUnread(() -> user(root, "ida"));

        assertThatThrownBy(() -> login("eva", "password of eva")).isInstanceOf(CorruptionException.class);
    }

    /// The removal of the expired token is committed, but it is not what the caller has asked for.
    @Test
    @Tag("ci")
    void tokenForWhichAnotherMustLeave_isToldAsRefused() {
        for (int i = 0; i < Tokens.OF_A_USER_MAX; i++) {
            access.createToken(root, Optional.of("eva"), "", HOUR);
        }
        clock.advance(Duration.ofHours(2));
        isDamaged = true;
        assertUnread(() -> user(root, "ida"));

        assertThatThrownBy(() -> access.createToken(root, Optional.of("eva"), "", 0))
                .isInstanceOf(CorruptionException.class);
    }

    private static void assertUnread(ThrowingCallable change) {
        assertThatThrownBy(change).isInstanceOf(UnreadChangeException.class);
    }
}
