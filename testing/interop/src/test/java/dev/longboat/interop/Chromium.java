package dev.longboat.interop;

import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.Installed;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A browser without a window, driven by the WebDriver protocol. It accepts the certificate that
/// `lbserver --secure` makes, as its user would. Confined to one thread.
final class Chromium implements Closeable {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = Ports.free();
    private final Child driver;
    private final String session;

    Chromium(Path directory) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "--headless=new",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--disable-background-networking",
                "--lang=en",
                "--user-data-dir=" + directory.resolve("chromium")));
        if ("root".equals(System.getProperty("user.name"))) {
            arguments.add("--no-sandbox"); // Chromium has no sandbox for root.
        }
        Map<String, Object> options =
                Map.of("binary", Installed.program("chromium", "chromium").toString(), "args", arguments);
        Map<String, Object> wanted = Map.of(
                "acceptInsecureCerts", true, "timeouts", Map.of("implicit", 60_000), "goog:chromeOptions", options);
        driver = Program.of(Installed.program("chromedriver", "chromium-driver"))
                .with("--port=" + port)
                .start(directory.resolve("chromedriver.log"));
        try {
            await("chromedriver")
                    .atMost(HangTimeout.DURATION)
                    .ignoreExceptions()
                    .until(() -> call("GET", "/status", Map.of()).has("ready"));
            session = "/session/"
                    + call("POST", "/session", Map.of("capabilities", Map.of("alwaysMatch", wanted)))
                            .path("sessionId")
                            .asString();
        } catch (IOException | RuntimeException e) {
            driver.close();
            throw e;
        }
    }

    void open(String url) throws IOException {
        call("POST", session + "/url", Map.of("url", url));
    }

    void type(String field, String text) throws IOException {
        call("POST", find("//input[@name='" + field + "']") + "/value", Map.of("text", text));
    }

    void click(String xpath) throws IOException {
        call("POST", find(xpath) + "/click", Map.of());
    }

    String text(String xpath) throws IOException {
        return call("GET", find(xpath) + "/text", Map.of()).asString();
    }

    /// Waits for an element, and returns its path.
    private String find(String xpath) throws IOException {
        JsonNode element = call("POST", session + "/element", Map.of("using", "xpath", "value", xpath));
        return session + "/element/" + element.iterator().next().asString();
    }

    private JsonNode call(String method, String path, Map<String, ?> body) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(
                        method,
                        BodyPublishers.ofString(
                                method.equals("POST") ? JsonMapper.shared().writeValueAsString(body) : ""))
                .build();
        HttpResponse<String> response =
                http.sendAsync(request, BodyHandlers.ofString()).join();
        JsonNode value = JsonMapper.shared().readTree(response.body()).path("value");
        if (response.statusCode() != 200) {
            throw new IOException(value.path("message").asString(""));
        }
        return value;
    }

    @Override
    public void close() throws IOException {
        try (driver;
                http) {
            call("DELETE", session, Map.of());
        }
    }
}
