package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.answered;
import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Users keep their rights and get no others, and one who was removed stays out. Immutable.
record UsersUse() implements Use {
    @Override
    public String name() {
        return "users";
    }

    @Override
    public void prepare(Deployment store) throws IOException {
        requireLogins(store);
    }

    static void requireLogins(Deployment store) throws IOException {
        store.set(
                "--root-password-file",
                Files.writeString(store.directory().resolve("password"), Deployment.ROOT_PASSWORD));
    }

    @Override
    public Check work(Deployment store, Round round) {
        String prefix = round.prefix("home");
        String name = "user" + round.number();
        eventually(() -> store.run("role set " + name + " --read prefix:" + prefix));
        String token = addUser(store, name, name);
        String removed = addUser(store, "former-" + name, name);
        answered(() -> store.client().access().deleteUser("former-" + name));
        return (cell, _) -> {
            if (store.fate().isLost(round)) {
                assertThat(read(store, token, prefix)).isEqualTo("UNAUTHENTICATED");
                cell.refused(Reason.AFTER_THE_BACKUP);
                return;
            }
            eventually(() -> assertThat(read(store, token, prefix)).isEqualTo("OK"));
            assertThat(read(store, token, "elsewhere")).isEqualTo("PERMISSION_DENIED");
            eventually(() -> assertThat(read(store, removed, prefix)).isEqualTo("UNAUTHENTICATED"));
            assertThat(read(store, "", prefix)).isIn("UNAUTHENTICATED", "PERMISSION_DENIED");
            eventually(() -> assertThat(store.run("audit --limit 1000").out()).contains("former-" + name));
            if (round.number() == 0) {
                answered(() -> store.client().access().login("root", Deployment.ROOT_PASSWORD, Duration.ofHours(1)));
            }
        };
    }

    private static String addUser(Deployment store, String name, String role) {
        answered(() -> store.client().access().putUser(name, Optional.empty(), Optional.of(List.of(role))));
        return answered(() -> store.client().access().createToken(Optional.of(name), "", Duration.ofDays(1)))
                .token();
    }

    private static String read(Deployment store, String token, String key) {
        try (LongboatClient user = store.connect(token)) {
            user.get(key);
            return "OK";
        } catch (LongboatException e) {
            return e.reason();
        }
    }
}
