package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs a server with a new store in a process of its own. Confined to one thread. Closing it ends
/// the process.
final class ServedStore implements AutoCloseable {
    private static final Pattern READY = Pattern.compile("ready on \\S+:(\\d+) .*");

    private final ProcessBuilder builder;
    private final String endpoint;
    private Process process;

    private ServedStore(ProcessBuilder builder, Process process, String endpoint) {
        this.builder = builder;
        this.process = process;
        this.endpoint = endpoint;
    }

    static ServedStore start(Path data, String... options) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.longboat.server.LbServer",
                "--port=0",
                "--memory=16MiB",
                "--data=" + data);
        builder.command().addAll(List.of(options));
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String port = awaitPort(process);
        builder.command().replaceAll(word -> word.equals("--port=0") ? "--port=" + port : word);
        return new ServedStore(builder, process, "localhost:" + port);
    }

    /// Kills the server, and starts it again on the same port.
    void restart(Runnable meanwhile) throws IOException {
        close();
        meanwhile.run();
        process = builder.start();
        awaitPort(process);
    }

    private static String awaitPort(Process process) throws IOException {
        BufferedReader lines = process.inputReader();
        Matcher ready = READY.matcher("");
        while (!ready.matches()) {
            String line = lines.readLine();
            assertThat(line).as("the server ends before it is ready").isNotNull();
            ready.reset(line);
        }
        return ready.group(1);
    }

    String endpoint() {
        return endpoint;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
