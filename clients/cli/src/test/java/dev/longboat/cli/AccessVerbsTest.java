package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.longboat.access.Access;
import dev.longboat.access.CertifiedUser;
import dev.longboat.access.Grant;
import dev.longboat.access.Permission;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.access.User;
import dev.longboat.api.KeyRange;
import dev.longboat.cli.contexts.Contexts;
import dev.longboat.cli.contexts.LoginContext;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.AccessGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `user`, `role` and `token` give nobody a right that was not meant. The tests run the program
/// against a real store, as a guest who may do everything.
@Tag("ci")
final class AccessVerbsTest {
    private final ServedStore served;
    private final Access access;
    private final Principal root;

    AccessVerbsTest(@TempDir Path directory) throws IOException {
        served = new ServedStore(directory, StoreOptions.defaults().withMemoryBytes(8 << 20));
        access = served.access();
        access.putUser(Principal.EVERYBODY, "root", Optional.of("correct horse"), Optional.of(List.of("root")));
        root = access.by(new CertifiedUser("root", 0, Long.MAX_VALUE)).principal();
        access.putRole(root, new Role("boss", List.of(new Grant(Right.ADMIN, KeyRange.all()))));
        giveRoles("guest", "boss");
    }

    @AfterEach
    void close() throws Exception {
        served.close();
    }

    private void giveRoles(String user, String... roles) {
        access.putUser(root, user, Optional.empty(), Optional.of(List.of(roles)));
    }

    /// The name is empty when a script takes it from a variable that is not set.
    @Test
    void tokenForAnEmptyName_isNotOneOfTheCaller() {
        assertThat(served.lbclient("token", "add", "")).isEqualTo(2);
        assertThat(access.tokens(root, Optional.empty())).isEmpty();
    }

    @Test
    void grantWithAnEmptyPrefixOrRange_isNotOneOnAllKeys() {
        for (String keys : List.of("prefix:", "range:..")) {
            assertThat(served.lbclient("role", "set", "tenant", "--admin", keys))
                    .isEqualTo(2);
        }
        assertThat(access.roles(root)).extracting(Role::name).doesNotContain("tenant");
    }

    @Test
    void writeOnlyPermissionOfEtcd_isShown_andNamedWhenItIsTaken() {
        access.putRole(root, new Role("w", List.of()));
        access.accounts()
                .grantPermission(root, "w", new Permission(Permission.Kind.WRITE_ONLY, KeyRange.prefix("logs/")));

        served.lbclient("role", "get", "w", "-o", "csv");
        assertThat(served.out()).isEqualTo("role,right,keys\nw,write-only,prefix:logs/\n");
        served.lbclient("role", "set", "w", "--read", "all");
        assertThat(served.err()).contains("taken from the role w: write-only prefix:logs/");
        assertThat(access.writeOnly(root)).containsEntry("w", List.of());
    }

    @Test
    void grantThatIsTakenMeanwhile_doesNotComeBack() {
        Grant secrets = new Grant(Right.READ, KeyRange.prefix("secret/"));
        Role without = new Role("ops", List.of(new Grant(Right.WRITE, KeyRange.prefix("app/"))));
        for (String action : List.of("grant-permission", "revoke-permission")) {
            access.putRole(
                    root, new Role("ops", List.of(secrets, without.grants().getFirst())));
            served.before(AccessGrpc.getPutRoleMethod(), () -> access.putRole(root, without));

            assertThat(served.lbclient("role", action, "ops", "--write", "prefix:app/"))
                    .isEqualTo(5);
            assertThat(served.err()).contains("nothing was changed").doesNotContain("taken from");
            assertThat(access.roles(root)).contains(without);
        }
    }

    @Test
    void roleThatIsTakenMeanwhile_doesNotComeBack() {
        giveRoles("ada", "boss", "root");
        served.before(AccessGrpc.getPutUserMethod(), () -> giveRoles("ada", "boss"));

        assertThat(served.lbclient("user", "revoke-role", "ada", "boss")).isEqualTo(5);
        assertThat(access.users(root)).contains(new User("ada", List.of("boss"), false));
    }

    @Test
    void userWhoIsRemovedMeanwhile_doesNotComeBack() {
        giveRoles("ada");
        served.before(AccessGrpc.getPutUserMethod(), () -> access.deleteUser(root, "ada"));

        assertThat(served.lbclient("user", "grant-role", "ada", "boss")).isEqualTo(5);
        assertThat(access.users(root)).extracting(User::name).doesNotContain("ada");
    }

    @Test
    void userWhoIsRemovedBeforeTheNewPassword_doesNotComeBack(@TempDir Path directory) throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "battery staple");
        giveRoles("ada");
        served.before(AccessGrpc.getPutUserMethod(), () -> access.deleteUser(root, "ada"));

        assertThat(served.lbclient("user", "set", "ada", "--roles", "boss", "--password-file", password.toString()))
                .isEqualTo(5);
        assertThat(access.users(root)).extracting(User::name).doesNotContain("ada");
    }

    @Test
    void userWhoIsAddedMeanwhile_isNotReplaced() {
        served.before(AccessGrpc.getPutUserMethod(), () -> giveRoles("ada"));

        assertThat(served.lbclient("user", "add", "ada", "--roles", "boss", "--no-password"))
                .isEqualTo(5);
        assertThat(access.users(root)).contains(new User("ada", List.of(), false));
    }

    @Test
    void roleThatIsAddedMeanwhile_isNotReplaced() {
        Role first = new Role("ops", List.of());
        served.before(AccessGrpc.getPutRoleMethod(), () -> access.putRole(root, first));

        assertThat(served.lbclient("role", "add", "ops", "--admin", "all")).isEqualTo(5);
        assertThat(access.roles(root)).contains(first);
    }

    @Test
    void contextThatIsRemovedDuringALogin_doesNotComeBack(@TempDir Path home) throws IOException {
        Map<String, String> env = Map.of("HOME", home.toString());
        String password =
                Files.writeString(home.resolve("password"), "correct horse").toString();
        assertThat(served.lbclient(env, "login", "root", "--password-file", password, "--context", "old"))
                .isZero();
        served.before(
                AccessGrpc.getLoginMethod(),
                () -> assertThatCode(() -> Files.delete(home.resolve(".config/longboat/contexts.yaml")))
                        .doesNotThrowAnyException());

        assertThat(served.lbclient(env, "login", "root", "--password-file", password, "--context", "new"))
                .isZero();
        assertThat(Contexts.of(env).all()).extracting(LoginContext::name).containsExactly("new");
    }

    @Test
    void roleThatNobodyElseChanges_isChanged_whateverItsKeys() {
        access.putRole(root, new Role("ops", List.of()));
        for (String keys : List.of("all", "key:k", "prefix:a", "range:a..c", "range:b..", "range:..b", "key:z")) {
            assertThat(served.lbclient("role", "grant-permission", "ops", "--read", keys))
                    .describedAs(served.err())
                    .isZero();
        }
    }
}
