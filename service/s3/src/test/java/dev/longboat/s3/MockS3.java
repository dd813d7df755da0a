package dev.longboat.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// A bucket and an STS on the loopback, over TLS with a private CA, that fail as they are told.
/// Safe for concurrent use.
final class MockS3 implements AutoCloseable {
    @SuppressWarnings("TimeInStaticInitializer") // The CA only has to be valid while the tests run.
    private static final Authority CA = Authority.create("test", Instant.now());

    /// What the service makes of `If-None-Match`.
    enum Conditions {
        HONOURED,
        IGNORED,
        REFUSED
    }

    /// The variables of a process that reaches this service.
    final Map<String, String> variables = new HashMap<>();

    /// Each of these takes the place of one normal response.
    final Queue<HttpHandler> faults = new ConcurrentLinkedQueue<>();

    final LoggedLines log = new LoggedLines();
    final List<String> methods = new CopyOnWriteArrayList<>();
    final List<Headers> headers = new CopyOnWriteArrayList<>();
    final List<String> stsRequests = new CopyOnWriteArrayList<>();
    volatile Conditions conditions = Conditions.HONOURED;
    volatile Duration keysLifetime = Duration.ofHours(1);

    private final Map<String, byte[]> objects = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpsServer server;
    private final String prefix;

    MockS3(Path directory) throws IOException, GeneralSecurityException {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls()));
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
        // What a process has learnt of a place must not reach a later test with the same port.
        prefix = directory.getFileName() + "/";
        Path bundle = Files.writeString(
                directory.resolve("ca.pem"), Certificates.pem(CA.own().certificate()));
        variables.putAll(Map.of(
                "AWS_ENDPOINT_URL",
                "https://127.0.0.1:" + port(),
                "AWS_CA_BUNDLE",
                bundle.toString(),
                "AWS_ACCESS_KEY_ID",
                "id",
                "AWS_SECRET_ACCESS_KEY",
                "secret"));
    }

    private static SSLContext tls() throws IOException, GeneralSecurityException {
        KeyedCertificate own = CA.server(List.of("127.0.0.1"), Instant.now());
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    int port() {
        return server.getAddress().getPort();
    }

    S3Bucket open() throws IOException {
        return open(S3Timeouts.DEFAULTS);
    }

    S3Bucket open(S3Timeouts timeouts) throws IOException {
        return S3Bucket.open("bucket", prefix, new S3Options(variables, Optional.empty(), false), timeouts, log);
    }

    /// Opens the bucket for one request.
    void request() throws IOException {
        try (S3Bucket bucket = open()) {
            bucket.delete("f/x");
        }
    }

    /// Keeps a connection open, and neither reads nor writes.
    void hang() {
        closed.join();
    }

    static HttpHandler error(int status, String code) {
        return exchange -> respond(exchange, status, "<Error><Code>" + code + "</Code><Message>no</Message></Error>");
    }

    static void respond(HttpExchange exchange, int status, String text) throws IOException {
        respond(exchange, status, text.getBytes(UTF_8));
    }

    private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            methods.add(exchange.getRequestMethod());
            headers.add(exchange.getRequestHeaders());
            HttpHandler fault = faults.poll();
            if (fault != null) {
                fault.handle(exchange);
                return;
            }
            switch (exchange.getRequestMethod()) {
                case "GET" -> get(exchange);
                case "PUT" -> put(exchange);
                case "POST" -> issueKeys(exchange);
                default -> respond(exchange, 204, "");
            }
        }
    }

    private void get(HttpExchange exchange) throws IOException {
        byte[] object = objects.get(exchange.getRequestURI().getPath());
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        if (query.contains("list-type=")) {
            list(exchange, parameter(query, "prefix"), parameter(query, "start-after"));
        } else if (object == null) {
            error(404, "NoSuchKey").handle(exchange);
        } else {
            respond(exchange, 200, object);
        }
    }

    private static String parameter(String query, String name) {
        return query.contains(name + "=") ? query.replaceFirst(".*" + name + "=([^&]*).*", "$1") : "";
    }

    private void list(HttpExchange exchange, String folder, String after) throws IOException {
        StringBuilder page = new StringBuilder("<ListBucketResult><IsTruncated>false</IsTruncated>");
        new TreeMap<>(objects).forEach((path, bytes) -> {
            String key = path.substring("/bucket/".length());
            if (key.startsWith(folder) && key.compareTo(after) > 0) {
                page.append("<Contents><Key>%s</Key><Size>%s</Size></Contents>".formatted(key, bytes.length));
            }
        });
        respond(exchange, 200, page + "</ListBucketResult>");
    }

    private void put(HttpExchange exchange) throws IOException {
        Conditions applied =
                exchange.getRequestHeaders().containsKey("If-None-Match") ? conditions : Conditions.IGNORED;
        if (applied == Conditions.REFUSED) {
            error(501, "NotImplemented").handle(exchange);
        } else if (applied == Conditions.HONOURED
                && objects.containsKey(exchange.getRequestURI().getPath())) {
            error(412, "PreconditionFailed").handle(exchange);
        } else {
            store(exchange);
            respond(exchange, 200, "");
        }
    }

    void store(HttpExchange exchange) throws IOException {
        objects.put(
                exchange.getRequestURI().getPath(), exchange.getRequestBody().readAllBytes());
    }

    private void issueKeys(HttpExchange exchange) throws IOException {
        String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        stsRequests.add(form);
        respond(exchange, 200, """
                <%1$sResponse><%1$sResult><Credentials>
                <AccessKeyId>issued</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
                <SessionToken>session</SessionToken><Expiration>%2$s</Expiration>
                </Credentials></%1$sResult></%1$sResponse>""".formatted(
                form.replaceFirst(".*Action=(\\w+).*", "$1"), Instant.now().plus(keysLifetime)));
    }

    @Override
    public void close() {
        closed.complete(true);
        server.stop(0);
        threads.shutdownNow();
    }
}
