package dev.longboat.bench.etcd;

import dev.longboat.rig.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The program `benchmark` of etcd. Immutable.
record EtcdBenchmark(Path program) {
    /// The key that [Load#RANGE] reads.
    static final String READ_KEY = "object";

    /// The length of the values that are written and read.
    static final int VALUE_BYTES = 256;

    private static final String WRITES = " --key-size=32 --key-space-size=100000 --val-size=" + VALUE_BYTES;
    private static final Pattern RATE = Pattern.compile("Requests/sec:\\s+([\\d.]+)");

    /// What the clients do. In its words, `%1$d` is the number of requests and `%2$d` of clients.
    enum Load {
        PUT("put", "put --total=%1$d" + WRITES),
        TXN_PUT("txn-put", "txn-put --total=%1$d" + WRITES),
        RANGE("range", "range " + READ_KEY + " --total=%1$d"),
        /// All clients write one key and watch it, so each put counts as an event for each client.
        WATCH("watch", "watch --put-total=%1$d --put-rate=1000000000 --streams=%2$d --watch-per-stream=1");

        private final String title;
        private final String words;

        Load(String title, String words) {
            this.title = title;
            this.words = words;
        }

        /// Returns how many of the operations that the program counts follow from one request.
        int operationsPerRequest(int clients) {
            return this == WATCH ? clients : 1;
        }

        @Override
        public String toString() {
            return title;
        }
    }

    /// Makes so many requests, and returns the operations per second.
    double run(int port, Load load, int clients, long requests) throws IOException {
        return run(port, clients, load.words.formatted(requests, clients));
    }

    /// Writes so many different keys, rounded up to hundreds.
    void fill(int port, long objects, int valueBytes) throws IOException {
        long transactions = Math.ceilDiv(objects, 100);
        run(
                port,
                4,
                "txn-put --txn-ops=100 --key-size=64 --total=%d --key-space-size=%d --val-size=%d"
                        .formatted(transactions, 100 * transactions, valueBytes));
    }

    private double run(int port, int clients, String words) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                program.toString(), "--endpoints=127.0.0.1:" + port, "--clients=" + clients, "--conns=" + clients));
        command.addAll(List.of(words.split(" ")));
        return rate(new Tool(command).run());
    }

    /// Returns the rate of the last summary in the program's output.
    ///
    /// @throws IOException when a request has failed, which the exit code does not tell
    static double rate(String output) throws IOException {
        List<String> rates =
                RATE.matcher(output).results().map(found -> found.group(1)).toList();
        if (rates.isEmpty() || output.contains("Error distribution")) {
            throw new IOException("benchmark has failed: " + output);
        }
        return Double.parseDouble(rates.getLast());
    }
}
