package dev.longboat.server.listen;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.longboat.etcd.metrics.Exposition;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/// The figures of the process under the names that programs in Go give them, and so etcd. Holds no
/// state.
final class ProcessMetrics {
    private ProcessMetrics() {}

    static String text() {
        Exposition out = new Exposition();
        out.gauge(
                "process_start_time_seconds",
                ManagementFactory.getRuntimeMXBean().getStartTime() / 1000);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            out.gauge("process_open_fds", unix.getOpenFileDescriptorCount());
            out.gauge("process_max_fds", unix.getMaxFileDescriptorCount());
        }
        try {
            Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .forEach(line -> out.gauge(
                            "process_resident_memory_bytes", Long.parseLong(line.replaceAll("\\D", "")) << 10));
        } catch (IOException _) {
            // Only Linux tells it.
        }
        return out.text();
    }
}
