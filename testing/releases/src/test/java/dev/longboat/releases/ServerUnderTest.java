package dev.longboat.releases;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The `lbserver` of a build, as a process on free ports of the loopback. Confined to one thread.
///
/// @param port the port of gRPC
record ServerUnderTest(Process process, int port, int httpPort) implements AutoCloseable {
    private static final Pattern PORTS = Pattern.compile("(?s).*http://\\S+:(\\d+)/.*\nready on \\S+:(\\d+) .*");
    private static final int USAGE = 2;

    /// Starts a server with its data below a directory, and waits until it is ready. The result is
    /// empty if the build does not know one of the options.
    static Optional<ServerUnderTest> start(Build build, Path directory, String... options)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(
                "--listen=127.0.0.1", "--port=0", "--http-port=0", "--data=data", "--ballast=0", "--scrub-hours=0"));
        arguments.addAll(List.of(options));
        Path log = directory.resolve("server.log");
        Process process = build.program(directory, "dev.longboat.server.LbServer", arguments)
                .redirectError(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        BufferedReader screen = process.inputReader(StandardCharsets.UTF_8);
        StringBuilder shown = new StringBuilder();
        for (String line = screen.readLine(); line != null; line = screen.readLine()) {
            Matcher ports = PORTS.matcher(shown.append('\n').append(line));
            if (ports.matches()) {
                return Optional.of(new ServerUnderTest(
                        process, Integer.parseInt(ports.group(2)), Integer.parseInt(ports.group(1))));
            }
        }
        if (process.waitFor() == USAGE) {
            return Optional.empty();
        }
        throw new IOException("lbserver did not start:" + shown + "\n" + Files.readString(log));
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build()) {
            URI address = URI.create("http://127.0.0.1:" + httpPort + path);
            return client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
        }
    }

    /// Stops the server as a signal does, and waits for its end.
    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
