package dev.longboat.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.spi.FilterReply;
import dev.longboat.server.config.ServerConfig;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/// Writes the logs to standard error, one event a line, as text or as JSON. Until a format and a
/// level are chosen, it writes warnings as text. Events of the JDK's loggers, which the engine and
/// gRPC use, are written in the same way. In the [SystemdJournal], a line begins with its priority
/// in place of the time.
///
/// Logback finds this class as a service when the first logger is requested, so no event is written
/// in any other way. Safe for concurrent use.
@ConfiguratorRank(ConfiguratorRank.CUSTOM_TOP_PRIORITY)
public final class Logging extends ContextAwareBase implements Configurator {
    private static final String TIME = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} ";
    private static final String PATTERN = "%-5level %logger{0} [%thread] %msg%n%ex";

    private static final LogQueue QUEUE = new LogQueue(
            () -> System.err,
            events -> LoggerFactory.getLogger(Logging.class)
                    .error("{} events of the log were dropped, because standard error took no output", events));

    private static ServerConfig.LogFormat format = ServerConfig.LogFormat.TEXT;
    private static String level = "warn";
    private static @Nullable LoggerContext started;

    /// Finds and starts the logging libraries on a separate thread, because the search through
    /// every jar takes a tenth of a second. Events that are logged meanwhile wait for it.
    static void begin() {
        if (SystemdJournal.isStandardError()) {
            System.setErr(SystemdJournal.withPriorities(System.err));
        }
        System.setProperty("slf4j.internal.verbosity", "ERROR"); // It would warn about events that waited.
        Thread.ofPlatform().daemon().name("lb-logging").start(LoggerFactory::getILoggerFactory);
    }

    /// Lets the last events leave before the process ends.
    static void end() {
        QUEUE.drain(Duration.ofSeconds(2));
    }

    /// Chooses the format and the lowest level of the events that are written from now on.
    static synchronized void choose(ServerConfig.LogFormat format, String level) {
        Logging.format = format;
        Logging.level = level;
        if (started != null) {
            set(started);
        }
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        synchronized (Logging.class) {
            started = context;
            set(context);
        }
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static void set(LoggerContext context) {
        context.reset();
        OutputStreamAppender<ILoggingEvent> console = new OutputStreamAppender<>();
        console.setContext(context);
        console.setEncoder(
                SystemdJournal.isStandardError()
                        ? SystemdJournal.withPriorities(encoder(context, PATTERN))
                        : encoder(context, TIME + PATTERN));
        console.setOutputStream(QUEUE);
        console.addFilter(atPresentLevels(context));
        console.start();
        ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(level));
        if (root.getLevel().isGreaterOrEqual(Level.DEBUG)) {
            // Callers are told about their own mistakes; these libraries would log each of them,
            // mostly with a stack trace.
            context.getLogger("io.grpc").setLevel(Level.ERROR);
            context.getLogger("io.netty").setLevel(Level.ERROR);
            context.getLogger("reactor").setLevel(Level.ERROR);
            context.addTurboFilter(new BrokenConnections());
            // Below errors it speaks of ids and indexes. A node says the same in plain sentences.
            context.getLogger(RaftFailures.LOGGER).setLevel(Level.ERROR);
        }
        context.addTurboFilter(new RaftFailures());
        // Last, because the reset has set the level to DEBUG, and other threads log meanwhile.
        root.addAppender(console);
    }

    /// Checks the level of an event once more when it is written. It may have been admitted while
    /// the levels were reset, or before there were any.
    private static Filter<ILoggingEvent> atPresentLevels(LoggerContext loggers) {
        return new Filter<>() {
            @Override
            public FilterReply decide(ILoggingEvent event) {
                Level lowest = loggers.getLogger(event.getLoggerName()).getEffectiveLevel();
                return event.getLevel().isGreaterOrEqual(lowest) ? FilterReply.NEUTRAL : FilterReply.DENY;
            }
        };
    }

    private static Encoder<ILoggingEvent> encoder(LoggerContext context, String pattern) {
        return switch (format) {
            case TEXT -> {
                PatternLayoutEncoder text = new PatternLayoutEncoder();
                text.setContext(context);
                text.setPattern(pattern);
                text.start();
                yield text;
            }
            case JSON -> {
                JsonEncoder json = new JsonEncoder();
                json.setContext(context);
                json.start();
                yield json;
            }
        };
    }
}
