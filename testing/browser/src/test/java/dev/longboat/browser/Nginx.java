package dev.longboat.browser;

import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Child;
import dev.longboat.rig.Tool;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Starts nginx as a single process with all its files in one directory. Holds no state.
final class Nginx {
    private Nginx() {}

    /// Returns when it listens.
    ///
    /// @param servers what stands in its block `http`
    static Child start(Path directory, String servers) throws IOException {
        Path program = Tool.find("nginx").orElseGet(() -> Installed.tool("nginx", "nginx"));
        Path settings = Files.writeString(directory.resolve("nginx.conf"), """
                daemon off;
                master_process off;
                pid nginx.pid;
                error_log stderr;
                events {}
                http {
                    access_log off;
                    client_body_temp_path body;
                    proxy_temp_path proxy;
                    fastcgi_temp_path fastcgi;
                    uwsgi_temp_path uwsgi;
                    scgi_temp_path scgi;
                    %s
                }
                """.formatted(servers));
        Child nginx = new Child(
                List.of(program.toString(), "-p", directory.toString(), "-c", settings.toString()),
                Map.of(),
                directory.resolve("nginx.log"));
        await().atMost(HangTimeout.DURATION)
                .until(() -> !nginx.isAlive() || Files.exists(directory.resolve("nginx.pid")));
        if (!nginx.isAlive()) {
            throw nginx.failure("ended");
        }
        return nginx;
    }
}
