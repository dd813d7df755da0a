package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.access.AccountException.Reason;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Users and roles by etcd's rules.
final class AccountsTest extends AccessGround {
    private static final Key KEY = Key.of("logs/1");
    private static final Transaction PUT = Transaction.of(new Operation.Put(KEY, NewValue.of(new byte[1])));

    private Principal enforced() {
        Accounts accounts = access.accounts();
        accounts.addUser(stranger(), "root", Optional.of("pw"));
        accounts.grantRole(stranger(), "root", Role.ROOT);
        accounts.enforce(stranger());
        return certified("root").principal();
    }

    private static Reason broken(Runnable call) {
        return catchThrowableOfType(AccountException.class, call::run).reason();
    }

    private boolean isOpen() {
        return access.withoutCredentials().principal().rights() == Rights.ALL;
    }

    private String token(String user, String password) {
        return access.accounts().login(user, password, HOST, Optional.empty()).token();
    }

    @Test
    void users_areEnforcedOnlyFromEnforceUntilSuspend_alsoAfterARestart() {
        access.accounts().addUser(stranger(), "ada", Optional.empty());
        assertThat(broken(() -> access.accounts().enforce(stranger()))).isEqualTo(Reason.ROOT_NOT_FOUND);
        access.accounts().addUser(stranger(), "root", Optional.of("pw"));
        assertThat(broken(() -> access.accounts().enforce(stranger()))).isEqualTo(Reason.ROOT_LACKS_ROLE);
        access.accounts().grantRole(stranger(), "root", Role.ROOT);
        reopen(CHEAP);
        assertThat(isOpen()).isTrue();
        assertThat(broken(() -> token("root", "pw"))).isEqualTo(Reason.NOT_ENFORCED);

        access.accounts().enforce(stranger());
        reopen(CHEAP);
        assertThat(isOpen()).isFalse();
        assertThatThrownBy(() -> access.accounts().suspend(stranger())).isInstanceOf(DeniedException.class);
        assertThatThrownBy(() -> access.accounts().suspend(certified("ada").principal()))
                .isInstanceOf(DeniedException.class);

        access.accounts().suspend(certified("root").principal());
        assertThat(isOpen()).isTrue();
    }

    @Test
    void addUser_toAStoreWithEnforcedUsers_doesNotOpenIt() {
        access.accounts().addUser(root(), "ada", Optional.of("pw"));

        assertThat(isOpen()).isFalse();
    }

    /// A8.
    @Test
    void serverThatRequiresUsers_refusesTheMarkAndShortPasswords_andIgnoresAStoredMark() {
        access.accounts().suspend(enforced());
        access.requireUsers();
        Principal root = certified("root").principal();

        assertThat(isOpen()).isFalse();
        assertThatThrownBy(() -> access.accounts().suspend(root)).hasMessageContaining("--secure");
        assertThatThrownBy(() -> access.accounts().addUser(root, "ada", Optional.of("pw")))
                .hasMessageContaining("8 to 1024 bytes");
    }

    @Test
    void putUser_ofAnAdministratorWithAPassword_enforcesUsers_untilItIsTakenBack() {
        access.accounts().addUser(stranger(), "ada", Optional.empty());
        user(stranger(), "bob");
        assertThat(isOpen()).isTrue();

        root();
        assertThat(isOpen()).isFalse();

        access.takeBackFirstUser("root");
        assertThat(access.isSuspended()).isTrue();
    }

    @Test
    void putUser_afterAllSuspendedUsersWereDeleted_enforcesTheFirstOne() {
        access.accounts().addUser(stranger(), "ada", Optional.empty());
        access.accounts().deleteUser(stranger(), "ada");

        root();

        assertThat(isOpen()).isFalse();
    }

    /// A6.
    @Test
    void lastAdministrator_isKept_whateverTheirName() {
        user(stranger(), "boss", Role.ROOT);
        Principal boss = certified("boss").principal();

        assertThat(broken(() -> access.accounts().deleteUser(boss, "boss"))).isEqualTo(Reason.ROOT_NEEDED);
        assertThat(broken(() -> access.accounts().revokeRole(boss, "boss", Role.ROOT)))
                .isEqualTo(Reason.ROOT_NEEDED);
        assertThat(broken(() -> access.accounts().deleteRole(boss, Role.ROOT))).isEqualTo(Reason.ROOT_NEEDED);
    }

    @Test
    void rootWithoutAPassword_logsInByCertificate_andIsKept() {
        access.accounts().addUser(stranger(), "root", Optional.empty());
        access.accounts().grantRole(stranger(), "root", Role.ROOT);
        access.accounts().enforce(stranger());
        Principal root = certified("root").principal();

        user(root, "ada");
        assertThatThrownBy(() -> token("root", "")).isInstanceOf(UnauthenticatedException.class);
        assertThat(refused(() -> access.deleteUser(root, "root"))).isEqualTo(RefusedChangeException.Reason.INVALID);
    }

    @Test
    void addUser_namedGuest_isRefused() {
        assertThatThrownBy(() -> access.accounts().addUser(stranger(), "guest", Optional.of("pw")))
                .hasMessageContaining("everybody without credentials");
    }

    @Test
    void writeOnly_neverReads_andCountsOnlyWhereItIsAskedFor() {
        Principal root = enforced();
        Permission permission = new Permission(Permission.Kind.WRITE_ONLY, KeyRange.prefix("logs/"));
        access.accounts().addRole(root, "logger");
        access.accounts().grantPermission(root, "logger", permission);
        user(root, "ada", "logger");
        reopen(CHEAP);
        GuardedStore ada = certified("ada");

        assertThat(access.accounts().permissionsOf(ada.principal(), "logger")).containsExactly(permission);
        assertThat(ada.withWriteOnly().commit(PUT).succeeded()).isTrue();
        assertThatThrownBy(() -> ada.withWriteOnly().get(KEY)).isInstanceOf(DeniedException.class);
        assertThatThrownBy(() -> ada.commit(PUT)).isInstanceOf(DeniedException.class);

        access.changeGrants(root, new Role("logger", List.of()), _ -> true);
        assertThat(access.writeOnly(root)).containsEntry("logger", List.of(permission.keys()));

        access.putRole(root, new Role("logger", List.of()));
        assertThatThrownBy(() -> certified("ada").withWriteOnly().commit(PUT)).isInstanceOf(DeniedException.class);
    }

    @Test
    void repeatedLogins_shareAToken_untilItIsOldOrRevoked() {
        Principal root = enforced();
        String first = token("root", "pw");

        assertThat(token("root", "pw")).isEqualTo(first);
        assertThat(access.tokens(root, Optional.empty())).hasSize(1);

        clock.advance(SharedLogins.AGE_MAX);
        String second = token("root", "pw");
        assertThat(second).isNotEqualTo(first);
        assertThat(shown(first).principal().name()).isEqualTo("root");

        access.logout(root, Authorization.of("Bearer " + second));
        assertThat(shown(token("root", "pw")).principal().name()).isEqualTo("root");
    }

    @Test
    void changePassword_endsLogins_andTheOldPasswordFindsNoSharedToken() {
        Principal root = enforced();
        String login = token("root", "pw");
        String program = access.createToken(root, Optional.empty(), "", 0).token();

        access.accounts().changePassword(root, "root", "other");

        assertThatThrownBy(() -> shown(login)).isInstanceOf(UnauthenticatedException.class);
        assertThatThrownBy(() -> token("root", "pw")).isInstanceOf(UnauthenticatedException.class);
        assertThat(shown(program).principal().name()).isEqualTo("root");
    }

    @Test
    void sharedLogin_afterWrongGuesses_waitsLikeAnyOther() {
        enforced();
        token("root", "pw");
        for (int i = 0; i < Attempts.WITHOUT_DELAY; i++) {
            assertThatThrownBy(() -> token("root", "guess")).hasMessageContaining("wrong");
        }

        assertThatThrownBy(() -> token("root", "pw")).hasMessageContaining("too many attempts");
    }
}
