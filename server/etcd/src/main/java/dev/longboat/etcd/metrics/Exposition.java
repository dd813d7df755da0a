package dev.longboat.etcd.metrics;

import dev.longboat.calls.LatencyHistogram;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;

/// Metrics in the text format of Prometheus. A series is a name with its labels, which need no
/// escapes. Confined to one thread.
public final class Exposition {
    private final Map<String, StringBuilder> families = new LinkedHashMap<>();

    public void gauge(String series, long value) {
        family(series, "gauge").append(series + " " + value + "\n");
    }

    void counter(String series, long value) {
        family(series, "counter").append(series + " " + value + "\n");
    }

    /// @param labels without braces; may be empty
    void histogram(String name, String labels, LatencyHistogram histogram) {
        StringBuilder family = family(name, "histogram");
        long count = 0;
        for (int bucket = 0; bucket <= LatencyHistogram.BOUNDS; bucket++) {
            count += histogram.count(bucket);
            String bound = bucket == LatencyHistogram.BOUNDS ? "+Inf" : seconds(LatencyHistogram.boundNanos(bucket));
            family.append(name + "_bucket{" + (labels.isEmpty() ? "" : labels + ",") + "le=\"" + bound + "\"} " + count
                    + "\n");
        }
        String braced = labels.isEmpty() ? " " : "{" + labels + "} ";
        family.append(name + "_sum" + braced + seconds(histogram.nanosTotal()) + "\n");
        family.append(name + "_count" + braced + count + "\n");
    }

    private static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, 9).stripTrailingZeros().toPlainString();
    }

    private StringBuilder family(String series, String type) {
        return families.computeIfAbsent(
                series.split("\\{", 2)[0], name -> new StringBuilder("# TYPE " + name + " " + type + "\n"));
    }

    public String text() {
        return String.join("", families.values());
    }
}
