package dev.longboat.testkit;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A SeaweedFS that serves S3 on the loopback, with one empty bucket. Safe for concurrent use.
/// Lifetime: owns its process until closed.
public final class SeaweedFs implements AutoCloseable {
    public static final String BUCKET = "backups";

    private static final String KEY = "test-key";
    private static final String SECRET = "test-secret";
    private static final String IDENTITIES = """
            {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
              "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
            """.formatted(KEY, SECRET);
    private static final List<String> SERVICES = List.of("master", "volume", "filer", "s3");
    private static final Duration PATIENCE = HangTimeout.DURATION;
    private static final int LOOK_MILLIS = 250;

    private final Process process;
    private final Path log;
    private final String filer;
    private final String endpoint;

    private SeaweedFs(Path directory) throws IOException {
        List<Integer> ports =
                Stream.generate(TestPorts::free).limit(2L * SERVICES.size()).toList();
        List<String> command = new ArrayList<>(List.of(
                Installed.tool("weed", "seaweedfs").toString(),
                "-logtostderr",
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=1000",
                "-volume.minFreeSpace=0",
                "-filer.localSocket=filer.sock",
                "-s3",
                "-s3.config=identities.json",
                "-s3.localSocket=s3.sock",
                "-s3.port.iceberg=0"));
        for (int i = 0; i < SERVICES.size(); i++) {
            command.add("-" + SERVICES.get(i) + ".port=" + ports.get(2 * i));
            command.add("-" + SERVICES.get(i) + ".port.grpc=" + ports.get(2 * i + 1));
        }
        Files.writeString(Files.createDirectories(directory).resolve("identities.json"), IDENTITIES);
        this.log = directory.resolve("log");
        this.filer = "http://127.0.0.1:" + ports.get(2 * SERVICES.indexOf("filer"));
        this.endpoint = "http://127.0.0.1:" + ports.get(2 * SERVICES.indexOf("s3"));
        ProcessBuilder weed = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        weed.environment().clear();
        weed.environment().put("HOME", directory.toString());
        this.process = weed.start();
    }

    /// Starts it with its files in a directory, and waits until it serves the bucket.
    public static SeaweedFs start(Path directory) throws IOException, InterruptedException {
        SeaweedFs service = new SeaweedFs(directory);
        try {
            service.await("POST", service.filer + "/buckets/" + BUCKET + "/");
            service.await("GET", service.endpoint + "/healthz");
            return service;
        } catch (IOException | InterruptedException e) {
            service.close();
            throw e;
        }
    }

    private void await(String method, String url) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!succeeds(method, url)) {
            if (process.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS) || System.nanoTime() - deadline > 0) {
                throw new IOException("SeaweedFS does not answer " + url + ":\n" + Files.readString(log));
            }
        }
    }

    private static boolean succeeds(String method, String url) throws IOException {
        HttpURLConnection request = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        try {
            request.setRequestMethod(method);
            request.setReadTimeout((int) PATIENCE.toMillis());
            return request.getResponseCode() < HttpURLConnection.HTTP_MULT_CHOICE;
        } catch (IOException _) {
            return false;
        } finally {
            request.disconnect();
        }
    }

    /// Returns the variables with which a program reaches it.
    public Map<String, String> variables() {
        return Map.of("AWS_ENDPOINT_URL", endpoint, "AWS_ACCESS_KEY_ID", KEY, "AWS_SECRET_ACCESS_KEY", SECRET);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
