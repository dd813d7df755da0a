package dev.longboat.server;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LevelToSyslogSeverity;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import ch.qos.logback.core.net.SyslogConstants;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The log of systemd. It makes an entry of each line, and takes a beginning such as `<4>` for the
/// priority of that line alone. Immutable.
final class SystemdJournal {
    private static final Pattern WARNING = Pattern.compile("(?i)(lbserver: )?warning:");

    private SystemdJournal() {}

    /// Whether standard error leads there. The variable alone does not say so, because a process
    /// inherits it even if its output is redirected.
    static boolean isStandardError() {
        String stream = System.getenv("JOURNAL_STREAM");
        if (stream == null) {
            return false;
        }
        try {
            Map<String, Object> own = Files.readAttributes(Path.of("/proc/self/fd/2"), "unix:dev,ino");
            return stream.equals(own.get("dev") + ":" + own.get("ino"));
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }

    /// Returns an encoder that gives each line of an event the priority of its level.
    static Encoder<ILoggingEvent> withPriorities(Encoder<ILoggingEvent> plain) {
        return new EncoderBase<>() {
            @Override
            public byte[] encode(ILoggingEvent event) {
                String text = new String(plain.encode(event), StandardCharsets.UTF_8);
                return prefixed(LevelToSyslogSeverity.convert(event), text).getBytes(StandardCharsets.UTF_8);
            }

            @Override
            public byte[] headerBytes() {
                return new byte[0];
            }

            @Override
            public byte[] footerBytes() {
                return new byte[0];
            }
        };
    }

    /// Returns a stream whose printed lines are errors, unless they call themselves warnings. The
    /// refusal of a start is such a line. The log writes bytes, which pass unchanged.
    static PrintStream withPriorities(PrintStream errors) {
        return new PrintStream(errors, true, errors.charset()) {
            @Override
            public void println(@Nullable String line) {
                String text = String.valueOf(line);
                boolean isWarning = WARNING.matcher(text).lookingAt();
                print(prefixed(isWarning ? SyslogConstants.WARNING_SEVERITY : SyslogConstants.ERROR_SEVERITY, text));
            }

            @Override
            public void println(@Nullable Object line) {
                println(String.valueOf(line));
            }
        };
    }

    private static String prefixed(int priority, String text) {
        return text.lines().map(line -> "<" + priority + ">" + line + "\n").collect(Collectors.joining());
    }
}
