package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Value;
import dev.longboat.client.AccessCalls.CreatedToken;
import dev.longboat.client.AccessCalls.Login;
import dev.longboat.client.AccessCalls.Token;
import dev.longboat.client.AccessCalls.User;
import dev.longboat.client.AccessCalls.WhoAmI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A client shows its token with every call, and never repeats one that was refused for it (K10).
class AccessTest {
    private static final String PASSWORD = "correct horse";

    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient nobody = LongboatClient.connect(server.endpoint(), Faults.quick());

    @AfterEach
    void close() {
        nobody.close();
        server.close();
    }

    private LongboatClient root() {
        nobody.access().putUser("root", Optional.of(PASSWORD), Optional.of(List.of("root")));
        return with(nobody.access().login("root", PASSWORD, Duration.ZERO).token());
    }

    private LongboatClient with(String token) {
        return LongboatClient.connect(server.endpoint(), Faults.quick().withToken(token));
    }

    @Test
    void token_isSentWithEveryKindOfCall() throws Exception {
        try (LongboatClient root = root()) {
            assertThat(root.put("a", "1").author()).isEqualTo("root");
            assertThat(root.async().get(Key.of("a")).get()).isPresent();
            assertThat(root.count(RangeQuery.prefix(""))).isEqualTo(1);
            try (RangeCursor pairs = root.prefix("")) {
                assertThat(pairs.next().version().author()).isEqualTo("root");
            }
            try (Session session = root.session()) {
                assertThat(session.put(Key.of("b"), Value.of("2")).get()).isNotNull();
            }
        }
    }

    /// On the wire, an empty text says that none is given.
    @Test
    void emptyPasswordOrUser_isNotTakenForNone() {
        try (LongboatClient root = root()) {
            assertThatThrownBy(() -> root.access().putUser("root", Optional.of(""), Optional.empty()))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> root.access().createToken(Optional.of(""), "", Duration.ZERO))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> root.access().tokens(Optional.of("")))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void refusedCall_isNotRepeated() {
        try (LongboatClient root = root();
                LongboatClient stranger = with("lbt_wrong")) {
            int before = server.calls();
            assertThatThrownBy(() -> stranger.get("a"))
                    .isInstanceOfSatisfying(
                            LongboatException.NotPermitted.class,
                            refused -> assertThat(refused.reason()).isEqualTo("UNAUTHENTICATED"));
            server.order(new Fault.Refuse(Faults.denied()));
            assertThatThrownBy(() -> root.put("a", "1")).isInstanceOf(LongboatException.NotPermitted.class);
            assertThat(server.calls()).isEqualTo(before + 2);
            assertThat(root.get("a")).isEmpty();
        }
    }

    @Test
    void usersRolesAndTokens_comeBackAsTheyWereSent() {
        try (LongboatClient root = root()) {
            AccessCalls access = root.access();
            Role role = new Role(
                    "app",
                    List.of(
                            new Grant(Grant.Right.READ, KeyRange.prefix("")),
                            new Grant(Grant.Right.WRITE, KeyRange.only(Key.of("app"))),
                            new Grant(Grant.Right.ADMIN, KeyRange.between("a", "b"))));
            assertThat(access.putRole(role)).isTrue();
            assertThat(access.roles()).containsExactly(role);
            assertThat(access.putUser("ada", Optional.empty(), Optional.of(List.of("app"))))
                    .isTrue();
            assertThat(access.users())
                    .containsExactly(new User("ada", List.of("app"), false), new User("root", List.of("root"), true));
            CreatedToken made = access.createToken(Optional.of("ada"), "ci", Duration.ofDays(1));
            assertThat(access.tokens(Optional.of("ada"))).containsExactly(made.about());
            try (LongboatClient ada = with(made.token())) {
                assertThat(ada.access().whoAmI()).isEqualTo(new WhoAmI("ada", List.of("app"), role.grants()));
                assertThatThrownBy(() -> ada.access().users())
                        .isInstanceOf(LongboatException.NotPermitted.class)
                        .hasMessage("the user ada may not list users");
                assertThat(access.revokeToken(made.about().id())).isTrue();
                assertThatThrownBy(() -> ada.access().whoAmI()).isInstanceOf(LongboatException.NotPermitted.class);
            }
            assertThat(access.deleteUser("ada")).isTrue();
            assertThat(access.deleteUser("ada")).isFalse();
            assertThat(access.deleteRole("app")).isTrue();
            assertThat(access.audit(0, 1))
                    .singleElement()
                    .satisfies(newest -> assertThat(newest.what()).isEqualTo("user"));
        }
    }

    /// A program that logs its options or an answer does not give its token away (K10).
    @Test
    void secrets_areInNoText() {
        Token about = new Token("t1", "ada", "", 0, 0);
        assertThat(ClientOptions.DEFAULTS.withToken("lbt_secret").toString()).doesNotContain("lbt_secret");
        assertThat(new Login("lbt_secret", "3f", 1).toString()).doesNotContain("lbt_secret");
        assertThat(new CreatedToken("lbt_secret", about).toString()).doesNotContain("lbt_secret");
        assertThatThrownBy(() -> ClientOptions.DEFAULTS.withToken("lbt secret"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("lbt secret");
    }
}
