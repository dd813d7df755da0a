package dev.longboat.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.console.ConsoleSites;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Visits a server that other machines can reach, and that has no TLS.
final class WebSideTest {
    private RunningServer server;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        Map<Setting, Given> given = Map.of(
                Setting.DATA, new Given(folder.resolve("data").toString(), "test"),
                Setting.PORT, new Given("0", "test"),
                Setting.LISTEN, new Given("0.0.0.0", "test"),
                Setting.INSECURE, new Given("true", "test"),
                Setting.HTTP_PORT, new Given("0", "test"),
                Setting.CONNECTIONS_MAX, new Given("2", "test"),
                Setting.MEMORY, new Given("32MiB", "test"),
                Setting.BALLAST, new Given("0", "test"),
                Setting.DRAIN_SECONDS, new Given("1", "test"));
        server = RunningServer.start(
                ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here()), "test");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Socket connect() throws IOException {
        int port = server.web().orElseThrow().listening().port();
        Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port);
        socket.setSoTimeout(HangTimeout.MILLIS);
        return socket;
    }

    /// Returns the answer to a `GET`; an empty text if the connection was turned away.
    ///
    /// @param host the name by which the server is called
    private String ask(String host, String path) {
        try (Socket socket = connect()) {
            String request = "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    private boolean isAlive() {
        return ask("localhost", "/health/live").startsWith("HTTP/1.1 200 ");
    }

    /// HTTP shares the connections that the server may have with all other ports. So one machine,
    /// which gets a quarter of them, cannot keep others from asking whether the server is alive.
    @Test
    void connectionsOfHttp_takePlaces_untilTheyEnd() throws IOException {
        try (Socket first = connect();
                Socket second = connect()) {
            assertThat(first.isConnected() && second.isConnected()).isTrue();
            await().until(() -> !isAlive());
        }
        await().until(this::isAlive);
    }

    /// Otherwise any page could read and change the store, under a name of its own that leads here.
    @Test
    void serverWithoutTls_isNotCalledByForeignNames() {
        assertThat(status("localhost", "/api/v1/status")).isEqualTo("200");
        assertThat(status("evil.example", "/api/v1/status")).isEqualTo("403");
        assertThat(status("evil.example", "/health/live")).isEqualTo("200");
    }

    @Test
    @Tag("ci")
    void training_asksOnlyForWhatTheConsoleAnswers() {
        assertThat(ConsoleSites.firstPaths(1))
                .allMatch(path -> status("localhost", path).equals("200"));
    }

    /// Asks until there is a place, because the one before may still be taken for a moment.
    private String status(String host, String path) {
        return await().until(() -> ask(host, path), answer -> !answer.isEmpty()).split(" ", 3)[1];
    }
}
