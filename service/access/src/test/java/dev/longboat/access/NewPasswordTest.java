package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.testkit.SimRandomness;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A new password ends what the old one has opened (A4).
final class NewPasswordTest extends AccessGround {
    private static final String OLD = "the old password";
    private static final Optional<String> NEW = Optional.of("the new password");

    @Test
    void newPassword_endsTheLoginsOfItsUser_inTheSameCommit_andNoOtherToken() {
        Principal root = root();
        access.putUser(root, "ada", Optional.of(OLD), Optional.empty());
        access.putUser(root, "adam", Optional.of(OLD), Optional.empty());
        List<String> logins = List.of(logIn("ada"), logIn("ada"));
        String other = logIn("adam");
        String program = access.createToken(root, Optional.of("ada"), "", 0).token();
        access.putUser(root, "ada", Optional.empty(), Optional.of(List.of(Role.ROOT)));

        access.putUser(shown(logins.getFirst()).principal(), "ada", NEW, Optional.empty());

        for (String login : logins) {
            assertThatThrownBy(() -> shown(login)).isInstanceOf(UnauthenticatedException.class);
        }
        assertThat(shown(other).principal().name()).isEqualTo("adam");
        assertThat(shown(program).principal().name()).isEqualTo("ada");
        long changed = store.get(AccessKeys.user("ada")).orElseThrow().version().revision();
        try (Snapshot then = store.snapshot(View.at(changed))) {
            assertThat(then.count(AccessKeys.tokens("ada"))).isOne();
        }
    }

    @Test
    void loginThatCheckedTheOldPassword_getsNoTokenAfterTheChange() {
        Principal root = root();
        access.putUser(root, "ada", Optional.of(OLD), Optional.empty());
        try (Register register = new Register(store, new AuditTrail(store, clock), clock, People::read)) {
            Tokens tokens = new Tokens(store, register, clock, new Secrets(new SimRandomness(1)));
            StoredUser checked = tokens.owner("ada");

            access.putUser(root, "ada", NEW, Optional.empty());

            assertThatThrownBy(() -> tokens.create("ada", checked, "", 0, true))
                    .isInstanceOf(UnauthenticatedException.class);
        }
        assertThat(access.tokens(root, Optional.of("ada"))).isEmpty();
    }

    private String logIn(String user) {
        return access.login(user, OLD, 0, HOST, Optional.empty()).token();
    }
}
