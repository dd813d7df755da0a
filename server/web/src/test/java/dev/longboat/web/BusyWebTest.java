package dev.longboat.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Visitors ask for more than the server can do. It has two threads for their requests here, and a
/// site whose work does not end by itself.
final class BusyWebTest {
    private static final int THREADS = 2;
    private static final String REQUEST = "GET /endless HTTP/1.1\r\nHost: localhost\r\n\r\n";

    private final Semaphore begun = new Semaphore(0);
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private final OpenWeb web;

    BusyWebTest(@TempDir Path directory) throws IOException {
        web = new OpenWeb(
                directory,
                Map.of("/", request -> request.visitor().longWork().take(this::work)),
                100 << 20,
                WebTimes.USUAL,
                Executors.newFixedThreadPool(THREADS));
    }

    @AfterEach
    void stop() {
        web.close();
    }

    private Answer work() {
        begun.release();
        while (!Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
        interrupted.countDown();
        return new Answer.Bytes(200, "text/plain", new byte[0], Map.of());
    }

    /// Asks for the work that does not end, and returns when it has begun.
    private Socket ask() throws Exception {
        Socket socket = web.connect();
        socket.getOutputStream().write(REQUEST.getBytes(UTF_8));
        assertThat(begun.tryAcquire(HangTimeout.SECONDS, TimeUnit.SECONDS)).isTrue();
        return socket;
    }

    @Test
    void requestThatOutlastsTheServer_endsQuietly(@TempDir Path directory) throws Exception {
        BlockingQueue<Runnable> held = new LinkedBlockingQueue<>();
        ExecutorService holding = new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>()) {
            @Override
            public void execute(Runnable request) {
                held.add(request);
            }
        };
        Site empty = _ -> new Answer.Bytes(200, "text/plain", new byte[0], Map.of());
        Runnable request;
        try (OpenWeb stopping = new OpenWeb(
                        directory.resolve("other"), Map.of("/", empty), 100 << 20, WebTimes.USUAL, holding);
                Socket socket = stopping.connect()) {
            socket.getOutputStream().write(REQUEST.getBytes(UTF_8));
            held.take().run(); // The service prepares itself at the first connection.
            request = held.take();
        }

        assertThatNoException().isThrownBy(request::run);
    }

    /// Tests invariant W7.
    @Test
    void health_isAnswered_whileNoThreadIsFree() throws Exception {
        List<Socket> visitors = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            visitors.add(ask());
        }
        assertThat(web.get("/health/live").body()).isEqualTo("live\n");
        assertThat(web.get("/health/ready").body()).isEqualTo("ready\n");
        for (Socket visitor : visitors) {
            visitor.close();
        }
    }

    @Test
    void work_isInterrupted_whenNobodyWaitsForItAnyMore() throws Exception {
        ask().close();
        assertThat(interrupted.await(HangTimeout.SECONDS, TimeUnit.SECONDS)).isTrue();
    }
}
