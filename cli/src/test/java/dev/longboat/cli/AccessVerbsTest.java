package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.Access;
import dev.longboat.access.CertifiedUser;
import dev.longboat.access.Grant;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.KeyRange;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `user`, `role` and `token` give nobody a right that was not meant. The tests run the program
/// against a real store, as a guest who may do everything.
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
}
