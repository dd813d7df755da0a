package dev.longboat.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Notes which warnings and errors of this module are logged. One that no test reaches marks a rare
/// path that has never run. Safe for concurrent use.
final class WarningProbe extends Handler implements AutoCloseable {
    private static final Logger LOGGER = Logger.getLogger("dev.longboat.raft");
    private static final Path SOURCES = Path.of("src/main/java/dev/longboat/raft");
    private static final Pattern WARNING =
            Pattern.compile("LOGGER\\.log\\(\\s*+(?![\\w.]*(?:INFO|DEBUG))[^\"]*\"([^\"]*)");
    private static final AtomicBoolean IS_REPORTING = new AtomicBoolean();

    private final Set<String> reached = ConcurrentHashMap.newKeySet();

    WarningProbe() {
        LOGGER.addHandler(this);
    }

    /// If `-Dlongboat.unreached` names a file, it gets the unreached warnings when the JVM ends.
    static void reportIfAsked() {
        String file = System.getProperty("longboat.unreached");
        if (file != null && !IS_REPORTING.getAndSet(true)) {
            WarningProbe probe = new WarningProbe();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> probe.report(Path.of(file))));
        }
    }

    private void report(Path file) {
        try {
            Files.write(file, unreached());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the place and the first text of each warning that has not been logged.
    List<String> unreached() throws IOException {
        List<String> unreached = new ArrayList<>();
        try (Stream<Path> files = Files.list(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String source = Files.readString(file);
                WARNING.matcher(source).results().forEach(call -> {
                    String place = file.getFileName() + ":"
                            + source.substring(0, call.start() + 1).lines().count();
                    if (!reached.contains(place)) {
                        unreached.add(place + "  " + call.group(1));
                    }
                });
            }
        }
        return unreached;
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getLevel().intValue() >= Level.WARNING.intValue()) {
            StackWalker.getInstance()
                    .walk(frames -> frames.skip(1)
                            .filter(frame -> frame.getClassName().startsWith("dev.longboat."))
                            .findFirst())
                    .ifPresent(frame -> reached.add(frame.getFileName() + ":" + frame.getLineNumber()));
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        LOGGER.removeHandler(this);
    }
}
