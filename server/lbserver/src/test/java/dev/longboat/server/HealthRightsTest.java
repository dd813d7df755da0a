package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.KeyRange;
import dev.longboat.calls.ConditionType;
import dev.longboat.client.ClusterCalls.HealthCondition;
import dev.longboat.client.Grant;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Role;
import dev.longboat.server.config.Setting;
import dev.longboat.server.health.HealthFinding;
import dev.longboat.server.node.RunningServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests who learns what of the conditions of a server.
@Tag("ci")
final class HealthRightsTest {
    private static final String PASSWORD = "a long enough password";

    @Test
    void sentences_areOnlyForThoseWhoReadAllKeys(@TempDir Path folder) throws Exception {
        try (EtcdServers servers = new EtcdServers(folder)) {
            RunningServer server = servers.start(Map.of(Setting.HTTP_PORT, "0"));
            server.health()
                    .add(() -> List.of(
                            new HealthFinding(ConditionType.BACKUP_OLD, "A secret bucket.", "Act."),
                            new HealthFinding(ConditionType.DAMAGE, "A secret key.", "Act.")));
            try (LongboatClient stranger = connect(server, "")) {
                stranger.access()
                        .addRole(new Role("shop", List.of(new Grant(Grant.Right.READ, KeyRange.prefix("shop/")))));
                stranger.access().addUser("root", Optional.of(PASSWORD), List.of("root"));
                try (LongboatClient root = connect(
                        server,
                        stranger.access().login("root", PASSWORD, Duration.ZERO).token())) {
                    root.access().addUser("ada", Optional.of(PASSWORD), List.of("shop"));
                    assertThat(root.cluster().health())
                            .extracting(HealthCondition::message)
                            .containsExactly("A secret key.", "A secret bucket.");
                }
                String token =
                        stranger.access().login("ada", PASSWORD, Duration.ZERO).token();
                try (LongboatClient ada = connect(server, token)) {
                    assertThatThrownBy(ada.cluster()::health).isInstanceOf(LongboatException.NotPermitted.class);
                }
                assertThatThrownBy(stranger.cluster()::health).isInstanceOf(LongboatException.NotPermitted.class);
                assertThat(byHttp(server, token).strip())
                        .isEqualTo(
                                "{\"conditions\":[{\"name\":\"damage\",\"severity\":\"critical\"}],\"partial\":true}");
            }
        }
    }

    private static LongboatClient connect(RunningServer server, String token) {
        return LongboatClient.connect("127.0.0.1:" + server.listening().port(), TestClients.OPTIONS.withToken(token));
    }

    private static String byHttp(RunningServer server, String token) throws IOException {
        URLConnection call = URI.create("http://127.0.0.1:"
                        + server.web().orElseThrow().listening().port() + "/api/v1/health")
                .toURL()
                .openConnection();
        call.setRequestProperty("Authorization", "Bearer " + token);
        try (InputStream body = call.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
