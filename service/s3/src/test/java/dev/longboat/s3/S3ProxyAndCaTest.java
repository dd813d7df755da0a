package dev.longboat.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The way to a bucket: through which proxy, and with trust in which CA.
@Tag("ci")
final class S3ProxyAndCaTest {
    @AutoClose
    private final MockS3 service;

    @AutoClose
    private final ServerSocket proxy = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    S3ProxyAndCaTest(@TempDir Path directory) throws Exception {
        service = new MockS3(directory);
    }

    /// Responds to one request at the proxy, and then passes all bytes on to the service.
    ///
    /// @return the lines of that request
    private List<String> serveAtProxy(String status) {
        List<String> lines = new CopyOnWriteArrayList<>();
        var _ = threads.submit(() -> {
            try (Socket client = proxy.accept();
                    Socket target = new Socket(proxy.getInetAddress(), service.port())) {
                new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                        .lines()
                        .takeWhile(line -> !line.isEmpty())
                        .forEach(lines::add);
                client.getOutputStream()
                        .write(("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n").getBytes(UTF_8));
                var _ = threads.submit(() -> target.getInputStream().transferTo(client.getOutputStream()));
                return client.getInputStream().transferTo(target.getOutputStream());
            }
        });
        return lines;
    }

    @Test
    void httpsProxy_tunnels_andAloneGetsItsPassword() throws IOException {
        service.variables.put("HTTPS_PROXY", "http://ada:p%40ss@127.0.0.1:" + proxy.getLocalPort());
        List<String> lines = serveAtProxy("200 OK");

        service.request();

        assertThat(lines)
                .contains(
                        "CONNECT 127.0.0.1:" + service.port() + " HTTP/1.1", "Proxy-Authorization: Basic YWRhOnBAc3M=");
        assertThat(service.headers.getFirst().containsKey("Proxy-Authorization"))
                .isFalse();
    }

    @Test
    void httpProxy_getsTheRequestsOfAPlainEndpoint() throws IOException {
        service.variables.put("AWS_ENDPOINT_URL", "http://127.0.0.1:" + service.port());
        service.variables.put("http_proxy", "127.0.0.1:" + proxy.getLocalPort());
        List<String> lines = serveAtProxy("200 OK");

        service.request();

        assertThat(lines.getFirst()).startsWith("DELETE http://127.0.0.1:" + service.port() + "/bucket/");
    }

    @ParameterizedTest
    @CsvSource({"http,refuses the login", "socks5,HTTPS_PROXY is not of the form"})
    void unusableProxy_isNamed_withoutItsPassword(String scheme, String message) {
        service.variables.put("HTTPS_PROXY", scheme + "://ada:hidden@127.0.0.1:" + proxy.getLocalPort());
        serveAtProxy("407 Proxy Authentication Required");

        assertThatThrownBy(service::request).hasMessageContaining(message).hasMessageNotContaining("hidden");
        assertThat(service.methods).isEmpty();
    }

    @Test
    void proxy_isChosenBySchemeAndHost() {
        assertThat(isProxied(Map.of("HTTP_PROXY", "proxy.test"))).isFalse();
        assertThat(List.of("*", "s3.shop.test", "shop.test", ".shop.test", "*.SHOP.test", "a, s3.shop.test:9000"))
                .noneMatch(exempt -> isProxied(Map.of("HTTPS_PROXY", "proxy.test", "NO_PROXY", exempt)));
        assertThat(List.of(",", "hop.test", "s3", "s3.shop.test:9001"))
                .allMatch(exempt -> isProxied(Map.of("https_proxy", "proxy.test", "no_proxy", exempt)));
    }

    /// Sends nothing.
    private static boolean isProxied(Map<String, String> variables) {
        return new ProxyVariables(name -> Optional.ofNullable(variables.get(name)))
                .proxyFor(URI.create("https://s3.shop.test:9000/b"))
                .isPresent();
    }

    @Test
    void unknownCa_isRefusedWithAdvice() {
        service.variables.remove("AWS_CA_BUNDLE");

        assertThatThrownBy(service::request).hasMessageContainingAll("not trusted", "AWS_CA_BUNDLE");
    }

    @Test
    void certificateOfAnotherHost_isRefused() {
        service.variables.put("AWS_ENDPOINT_URL", "https://localhost:" + service.port());

        assertThatThrownBy(service::request).hasMessageContainingAll("not trusted", "matching localhost");
    }

    @Test
    void bundleWithoutCertificates_isNamed(@TempDir Path directory) throws IOException {
        service.variables.put(
                "AWS_CA_BUNDLE",
                Files.createFile(directory.resolve("empty.pem")).toString());

        assertThatThrownBy(service::request).hasMessageContainingAll("AWS_CA_BUNDLE", "empty.pem has no certificate");
    }
}
