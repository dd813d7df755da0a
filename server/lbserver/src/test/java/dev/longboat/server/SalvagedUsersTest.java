package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.KeyRange;
import dev.longboat.client.Grant;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Role;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows the users of a real server through damage, a salvage, a restore and their confirmation.
@Tag("ci")
final class SalvagedUsersTest {
    private static final String OLD = "the old password";
    private static final String VERB = "lbclient user confirm";

    @TempDir
    Path folder;

    @Test
    void onlyTheNewPasswordOfRoot_getsIn_untilTheUsersAreConfirmed() throws IOException {
        String passwordFile = "--root-password-file=" + Files.writeString(folder.resolve("password"), OLD);
        String token;
        try (ServerChild server = ServerChild.start(folder.resolve("old"), passwordFile);
                LongboatClient root = login(server, "root", OLD)) {
            root.put("greeting", "hello");
            root.access().addUser("ada", Optional.of(OLD), List.of("root"));
            token = root.access()
                    .createToken(Optional.of("ada"), "", Duration.ZERO)
                    .token();
            // A long value lies outside the tables, so its damage spares the other rows.
            root.access()
                    .addRole(new Role("long", List.of(new Grant(Grant.Right.READ, KeyRange.prefix("z".repeat(900))))));
        }
        assertThat(LostRows.salvage(folder.resolve("old"), "7a".repeat(900), folder.resolve("salvaged")))
                .anyMatch(advice -> advice.contains(VERB));
        try (Store store = Store.open(folder.resolve("salvaged"), StoreOptions.defaults())) {
            store.backup(folder.resolve("backup"));
        }
        Path data = folder.resolve("restored");
        StoreRestore.restore(folder.resolve("backup"), data);

        String password;
        try (ServerChild server = ServerChild.start(data, passwordFile)) {
            await().untilAsserted(() -> assertThat(server.log()).contains(VERB, "--root-password-file is ignored"));
            password = Files.readString(data.resolve("root-password")).strip();
            assertThat(server.screen() + server.log())
                    .contains("/root-password")
                    .doesNotContain(password);
            assertThat(Files.getPosixFilePermissions(data.resolve("root-password")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
        try (ServerChild server = ServerChild.start(data);
                LongboatClient stranger = TestClients.connect(server.endpoint());
                LongboatClient program = connect(server, token);
                LongboatClient root = login(server, "root", password)) {
            assertThat(server.screen()).anyMatch(line -> line.endsWith("user confirm"));
            assertThatThrownBy(() -> stranger.get("greeting")).hasMessageContaining(VERB);
            assertThatThrownBy(() -> program.get("greeting")).hasMessageContaining(VERB);
            assertThatThrownBy(() -> login(server, "ada", OLD)).hasMessageContaining(VERB);
            assertThatThrownBy(() -> login(server, "root", OLD)).hasMessageContaining(VERB);

            assertThat(root.access().confirmUsers()).isTrue();
            try (LongboatClient ada = login(server, "ada", OLD)) {
                assertThat(ada.get("greeting")).isPresent();
            }
            assertThatThrownBy(() -> program.get("greeting")).hasMessageContaining("was revoked");

            root.access().setAuthEnabled(false);
            List.of("ada", "root").forEach(root.access()::deleteUser);
            assertThat(stranger.get("greeting")).isPresent();
        }
    }

    private static LongboatClient login(ServerChild server, String user, String password) {
        try (LongboatClient stranger = TestClients.connect(server.endpoint())) {
            return connect(
                    server,
                    stranger.access().login(user, password, Duration.ZERO).token());
        }
    }

    private static LongboatClient connect(ServerChild server, String token) {
        return LongboatClient.connect(server.endpoint(), TestClients.OPTIONS.withToken(token));
    }
}
