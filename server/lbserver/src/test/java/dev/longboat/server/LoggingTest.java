package dev.longboat.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.read.ListAppender;
import ch.qos.logback.core.spi.FilterReply;
import dev.longboat.testkit.HangTimeout;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/// Strangers cannot fill the log, and real errors still reach it.
final class LoggingTest {
    @Test
    void brokenConnection_isNoError() {
        assertThat(isLogged(new Http2Exception(Http2Error.INTERNAL_ERROR))).isFalse();
    }

    @Test
    void failureOfOurOwnListener_isAnError() {
        assertThat(isLogged(new IllegalStateException("a test"))).isTrue();
    }

    @Test
    void eventBelowTheLevel_thatWasAdmittedEarlier_isNotWritten() {
        Logger netty = (Logger) LoggerFactory.getLogger(DefaultHttp2Connection.class);
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        Appender<ILoggingEvent> console = root.iteratorForAppenders().next();
        assertThat(console.getFilterChainDecision(new LoggingEvent("", netty, Level.DEBUG, "early", null, null)))
                .isEqualTo(FilterReply.DENY);
        assertThat(console.getFilterChainDecision(new LoggingEvent("", netty, Level.ERROR, "early", null, null)))
                .isEqualTo(FilterReply.NEUTRAL);
    }

    private static boolean isLogged(Throwable failure) {
        Logger logger = (Logger) LoggerFactory.getLogger(DefaultHttp2Connection.class);
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.addAppender(events);
        logger.error("it failed", failure);
        logger.detachAppender(events);
        return !events.list.isEmpty();
    }

    @Test
    void blockedStandardError_holdsUpNoThread_andWhatIsDroppedIsCounted() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        ByteArrayOutputStream written = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                released.join();
                super.write(bytes, offset, length);
            }
        };
        PrintStream usual = System.err;
        Logger logger = (Logger) LoggerFactory.getLogger(LoggingTest.class);
        System.setErr(new PrintStream(written, true, UTF_8));
        try {
            assertThat(CompletableFuture.runAsync(() -> {
                        for (int i = 0; i < 200; i++) {
                            logger.error("event {} {}", i, "x".repeat(10_000));
                        }
                    }))
                    .succeedsWithin(Duration.ofSeconds(HangTimeout.SECONDS));
            released.complete(null);
            await().until(() -> written.toString(UTF_8).contains("were dropped"));
        } finally {
            released.complete(null);
            System.setErr(usual);
        }

        String log = written.toString(UTF_8);
        long kept = log.lines().filter(line -> line.contains("] event ")).count();
        assertThat(log)
                .contains("] event 0 ", "] event " + (kept - 1) + " ", "] " + (200 - kept) + " events of the log");
    }
}
