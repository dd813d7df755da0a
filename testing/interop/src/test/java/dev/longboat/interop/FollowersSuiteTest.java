package dev.longboat.interop;

import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Runs Traefik 3.7.1 and CoreDNS 1.8.4, which take their configuration from the store.
final class FollowersSuiteTest {
    private static final Duration WAIT_MAX = HangTimeout.DURATION;

    /// What Traefik's service `noop@internal` answers.
    private static final int ROUTED = 418;

    private static final int NOT_ROUTED = 404;

    /// A DNS message that asks for the IPv4 address of `web.shop.test`.
    private static final byte[] QUERY =
            "\0\1\0\0\0\1\0\0\0\0\0\0\3web\4shop\4test\0\0\1\0\1".getBytes(StandardCharsets.US_ASCII);

    private static final String NO_ADDRESS = "none";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void traefik_acrossARestartOfTheStore_followsItsRoutes() throws IOException {
        int port = Ports.free();
        try (Servers servers = Servers.start(Product.underTest(), directory, 1);
                HttpClient http = HttpClient.newHttpClient()) {
            Program etcdctl = servers.first().etcdctl();
            String router = "traefik/http/routers/shop/";
            etcdctl.run("put", router + "service", "noop@internal");
            etcdctl.run("put", router + "rule", "Path(`/first`)");
            try (Child _ = Program.of(Installed.tool("traefik", "traefik"))
                    .with("--providers.etcd.endpoints=127.0.0.1:"
                            + servers.first().port())
                    .with("--entrypoints.web.address=127.0.0.1:" + port)
                    .with("--global.checknewversion=false", "--global.sendanonymoususage=false")
                    .start(directory.resolve("traefik.log"))) {
                awaitAnswer(() -> status(http, port, "/first"), ROUTED);

                etcdctl.run("put", router + "rule", "Path(`/second`)");
                awaitAnswer(() -> status(http, port, "/second"), ROUTED);
                awaitAnswer(() -> status(http, port, "/first"), NOT_ROUTED);

                servers.first().kill();
                servers.first().restart();
                etcdctl.run("put", router + "rule", "Path(`/third`)");
                awaitAnswer(() -> status(http, port, "/third"), ROUTED);
            }
        }
    }

    @Test
    void coreDns_acrossARestartOfTheStore_followsItsRecords() throws IOException {
        int port = Ports.free();
        try (Servers servers = Servers.start(Product.underTest(), directory, 1)) {
            Path corefile = Files.writeString(directory.resolve("Corefile"), """
                    test:%d {
                        bind 127.0.0.1
                        etcd {
                            endpoint %s
                        }
                    }
                    """.formatted(port, servers.urls()));
            Program etcdctl = servers.first().etcdctl();
            String key = "/skydns/test/shop/web";
            try (Child _ = Program.of(Installed.tool("coredns", "coredns"))
                    .with("-conf", corefile.toString())
                    .start(directory.resolve("coredns.log"))) {
                etcdctl.run("put", key, "{\"host\": \"127.0.0.2\"}");
                awaitAnswer(() -> address(port), "127.0.0.2");

                servers.first().kill();
                servers.first().restart();
                etcdctl.run("put", key, "{\"host\": \"127.0.0.3\"}");
                awaitAnswer(() -> address(port), "127.0.0.3");

                etcdctl.run("del", key);
                awaitAnswer(() -> address(port), NO_ADDRESS);
            }
        }
    }

    private static int status(HttpClient http, int port, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .build();
        return http.send(request, BodyHandlers.discarding()).statusCode();
    }

    private static String address(int port) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            socket.setSoTimeout(1000);
            socket.send(new DatagramPacket(QUERY, QUERY.length, InetAddress.getLoopbackAddress(), port));
            byte[] answer = new byte[512];
            DatagramPacket packet = new DatagramPacket(answer, answer.length);
            socket.receive(packet);
            int end = packet.getLength();
            return switch (answer[3] & 0xf) {
                case 0 ->
                    InetAddress.getByAddress(Arrays.copyOfRange(answer, end - 4, end))
                            .getHostAddress();
                case 3 -> NO_ADDRESS;
                default -> throw new IOException("CoreDNS has failed");
            };
        }
    }

    private static <T> void awaitAnswer(Callable<T> question, T expected) {
        await().atMost(WAIT_MAX).ignoreExceptionsInstanceOf(IOException.class).until(question, expected::equals);
    }
}
