package dev.longboat.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/// Sends the requests of the AWS SDK with the JDK's `HttpClient`, and ends those that stall (SB3).
/// Safe for concurrent use. Lifetime: owns its connections until closed.
///
/// The SDK's blocking clients have no timeout for writing to a socket. Here the caller never
/// touches one: it watches the bytes move, and can always cancel.
final class HttpTransport implements SdkHttpClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int CONTINUE = 100;
    private static final int PROXY_AUTHENTICATION_REQUIRED = 407;

    /// A service that refuses a longer upload may close the connection before it has read the body,
    /// and its response would be lost. So these ask first, by `Expect: 100-continue`.
    private static final int UNASKED_BYTES_MAX = 64 << 10;

    /// The headers that the JDK writes itself.
    private static final Set<String> RESTRICTED = Set.of("connection", "content-length", "expect", "host", "upgrade");

    static {
        // By default the JDK sends no password to a proxy for HTTPS. It reads this property once.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    private final HttpClient client;
    private final ProxyVariables proxies;
    private final S3Timeouts timeouts;
    private volatile boolean asksFirst = true;

    HttpTransport(AwsSettings settings, S3Timeouts timeouts) {
        this.proxies = new ProxyVariables(settings::variable);
        this.timeouts = timeouts;
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .proxy(proxies);
        settings.trust().ifPresent(builder::sslContext);
        this.client = builder.build();
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new Exchange(request.httpRequest(), request.contentStreamProvider());
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    /// One request, and its whole response.
    private final class Exchange implements ExecutableHttpRequest {
        private final SdkHttpRequest request;
        private final Optional<ContentStreamProvider> content;
        private final Optional<URI> proxy;
        private final Queue<InputStream> received = new ConcurrentLinkedQueue<>();
        private volatile CompletableFuture<HttpResponse<Void>> pending = new CompletableFuture<>();
        private volatile long progressNanos;

        Exchange(SdkHttpRequest request, Optional<ContentStreamProvider> content) {
            this.request = request;
            this.content = content;
            this.proxy = proxies.proxyFor(request.getUri());
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            pending = client.sendAsync(translated(), this::receiver);
            HttpResponse<Void> response = awaitResponse();
            if (response.statusCode() == CONTINUE) {
                throw new IOException(route() + ": it has sent 100 Continue twice");
            }
            if (response.statusCode() == PROXY_AUTHENTICATION_REQUIRED) {
                throw new IllegalArgumentException(
                        "the proxy refuses the login (407): give it as http://USER:PASSWORD@HOST:PORT");
            }
            return HttpExecuteResponse.builder()
                    .response(SdkHttpResponse.builder()
                            .statusCode(response.statusCode())
                            .headers(response.headers().map())
                            .build())
                    .responseBody(
                            AbortableInputStream.create(new SequenceInputStream(Collections.enumeration(received))))
                    .build();
        }

        /// HTTP allows `100 Continue` several times, but the JDK takes a second one for the
        /// response. That attempt fails, and [S3Retries] repeats it without the question.
        private HttpResponse.BodySubscriber<Void> receiver(HttpResponse.ResponseInfo response) {
            if (response.statusCode() == CONTINUE) {
                asksFirst = false;
                return HttpResponse.BodySubscribers.mapping(
                        HttpResponse.BodySubscribers.ofInputStream(), Exchange::hangUp);
            }
            return HttpResponse.BodySubscribers.ofByteArrayConsumer(bytes -> {
                noteProgress();
                bytes.map(ByteArrayInputStream::new).ifPresent(received::add);
            });
        }

        /// Closing a body before its end closes the connection, on which the real response is due.
        private static @Nullable Void hangUp(InputStream body) {
            try (body) {
                return null;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private HttpRequest translated() {
            long length = request.firstMatchingHeader("Content-Length")
                    .map(Long::parseLong)
                    .orElse(0L);
            HttpRequest.BodyPublisher body = length == 0
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.fromPublisher(
                            HttpRequest.BodyPublishers.ofInputStream(this::openContent), length);
            HttpRequest.Builder builder = HttpRequest.newBuilder(request.getUri())
                    .method(request.method().name(), body)
                    .expectContinue(asksFirst && length > UNASKED_BYTES_MAX);
            request.forEachHeader((name, values) -> {
                if (!RESTRICTED.contains(name.toLowerCase(Locale.ROOT))) {
                    values.forEach(value -> builder.header(name, value));
                }
            });
            proxy.map(URI::getUserInfo)
                    .ifPresent(login -> builder.header(
                            "Proxy-Authorization",
                            "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8))));
            return builder.build();
        }

        /// The JDK reads on only as the socket takes bytes, so a read is progress.
        private InputStream openContent() {
            return new FilterInputStream(content.orElseThrow().newStream()) {
                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    noteProgress();
                    return super.read(target, offset, length);
                }
            };
        }

        private void noteProgress() {
            progressNanos = System.nanoTime();
        }

        private HttpResponse<Void> awaitResponse() throws IOException {
            noteProgress();
            long startNanos = progressNanos;
            try {
                while (true) {
                    try {
                        return pending.get(nanosLeft(startNanos), TimeUnit.NANOSECONDS);
                    } catch (TimeoutException _) {
                        // Bytes may have moved meanwhile.
                    }
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            } catch (ExecutionException e) {
                throw new IOException(route() + ": " + describe(e), e.getCause());
            } finally {
                abort();
            }
        }

        private long nanosLeft(long startNanos) throws HttpTimeoutException {
            long now = System.nanoTime();
            long untilStall = timeouts.stall().toNanos() - (now - progressNanos);
            long untilEnd = timeouts.attempt().toNanos() - (now - startNanos);
            if (untilStall <= 0) {
                throw new HttpTimeoutException(route() + ": stalled: no byte has moved for "
                        + timeouts.stall().toSeconds() + " s");
            }
            if (untilEnd <= 0) {
                throw new HttpTimeoutException(route() + ": too slow: not done after "
                        + timeouts.attempt().toSeconds() + " s");
            }
            return Math.min(untilStall, untilEnd);
        }

        private String route() {
            return request.host()
                    + proxy.map(url -> " through the proxy " + url.getHost() + ":" + ProxyVariables.port(url))
                            .orElse("");
        }

        /// The JDK's exceptions for a failed connection have no message.
        private static String describe(ExecutionException failure) {
            if (S3Failure.find(failure, UnresolvedAddressException.class).isPresent()) {
                return "unknown host";
            }
            Throwable cause = Objects.requireNonNull(failure.getCause());
            return Objects.requireNonNullElse(
                    cause.getMessage(), cause instanceof ConnectException ? "connection refused" : cause.toString());
        }

        @Override
        public void abort() {
            if (!pending.isDone()) {
                pending.cancel(true);
            }
        }
    }
}
