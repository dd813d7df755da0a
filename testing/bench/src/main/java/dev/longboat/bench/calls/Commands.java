package dev.longboat.bench.calls;

import dev.longboat.api.RangeQuery;
import dev.longboat.bench.results.Row;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Peer;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BinaryOperator;

/// Times whole runs of `lbclient`, each beside the command that does the same for a peer, at
/// servers that have just started. Confined to the main thread.
final class Commands {
    static final String LBCLIENT = "lbclient";
    private static final int SHORT_RUNS = 9;
    private static final int VALUE_BYTES = 100;

    private final Servers servers;
    private final Row cell;
    private final List<Row> rows = new ArrayList<>();

    /// @param cell what all rows have in common
    Commands(Servers servers, Row cell) {
        this.servers = servers;
        this.cell = cell.with("clients", 1).with("value_bytes", VALUE_BYTES);
    }

    /// Returns a row for each command and program.
    ///
    /// @param pairs how many pairs are imported; a script has a line for each hundred of them
    List<Row> measure(int pairs) throws IOException {
        everyday();
        script(Math.ceilDiv(pairs, 100));
        bulk(pairs);
        return rows;
    }

    private void everyday() throws IOException {
        String[][] commands = {
            {"set", "set user/7 Ada", "put user/7 Ada"},
            {"get", "get user/7", "get user/7"},
            {"getprefix", "getprefix user/", "get --prefix user/"},
            {"txn", "txn 'then set user/8 Bob'", ""},
            {"incr", "incr visits", ""},
            {"history", "history user/7", ""},
            {"diff", "diff --prefix user/ --rev 1", ""},
            {"lock", "lock report -- true", "lock report true"},
            {"del", "del user/9 || test $? = 3", "del user/9"}
        };
        for (String[] command : commands) {
            time(command[0], LBCLIENT, 1, SHORT_RUNS, lbclient() + command[1]);
            if (!command[2].isEmpty() && Peer.ETCD.missing().isEmpty()) {
                String etcdctl = client(Peer.ETCD, "etcdctl") + " --endpoints localhost:"
                        + servers.peer(Peer.ETCD).port();
                time(command[0], "etcdctl", 1, SHORT_RUNS, etcdctl + " " + command[2]);
            }
        }
    }

    private void script(int lines) throws IOException {
        write("script", "", lines, (key, value) -> "set " + key + " " + value + "\n");
        time("shell", LBCLIENT, lines, 1, lbclient() + "shell <script");
        timeRedis("shell", lines, "<script");
    }

    private void bulk(int pairs) throws IOException {
        write("pairs.csv", "key,value\n", pairs, (key, value) -> "bulk/" + key + "," + value + "\n");
        write(
                "pairs.resp",
                "",
                pairs,
                (key, value) -> "*3\r\n$3\r\nSET\r\n$16\r\nbulk/" + key + "\r\n$100\r\n" + value + "\r\n");
        time("import", LBCLIENT, pairs, 1, lbclient() + "import pairs.csv");
        timeRedis("import", pairs, "--pipe <pairs.resp");
        time("export", LBCLIENT, pairs, 1, lbclient() + "export bulk/ -o csv");
        time("del --prefix", LBCLIENT, pairs, 1, lbclient() + "del --prefix bulk/");
        try (LongboatClient client = LongboatClient.connect(servers.longboat().endpoint())) {
            time("undo", LBCLIENT, pairs, 1, lbclient() + "undo " + client.revision());
            Calls.check(client.count(RangeQuery.prefix("bulk/")) == pairs);
        }
        // With this history, a million pairs take about 300 MB.
        time("backup", LBCLIENT, pairs, 1, lbclient() + "backup --to backup");
        time("backup", "cp", pairs, 1, "cp -r --reflink=never backup copy && sync -f copy");
        time("restore", LBCLIENT, pairs, 1, lbclient() + "restore --from backup --data restored");
        time("restore", "cp", pairs, 1, "cp -r --reflink=never backup restored-copy && sync -f restored-copy");
        time("get --backup", LBCLIENT, pairs, 1, lbclient() + "get --backup backup user/7");
    }

    /// Writes a file with a record for each pair, in an order that is not that of the keys.
    private void write(String name, String head, int pairs, BinaryOperator<String> record) throws IOException {
        SplittableRandom random = new SplittableRandom(pairs);
        try (Writer file = Files.newBufferedWriter(servers.directory().resolve(name))) {
            file.write(head);
            for (long number = 0; number < pairs; number++) {
                String key = Long.toString(10_000_000_000L + number * 2_654_435_761L % (1L << 32));
                file.write(record.apply(
                        key, new String(random.ints(VALUE_BYTES, 'a', 'z' + 1).toArray(), 0, VALUE_BYTES)));
            }
        }
    }

    private String lbclient() throws IOException {
        return quoted(ServerSettings.ours().toAbsolutePath().resolveSibling(LBCLIENT)) + " --port "
                + servers.longboat().port() + " ";
    }

    private void timeRedis(String job, int pairs, String arguments) throws IOException {
        if (Peer.REDIS.missing().isEmpty()) {
            String cli = client(Peer.REDIS, "redis-cli") + " -p "
                    + servers.peer(Peer.REDIS).port();
            time(job, "redis-cli", pairs, 1, cli + " " + arguments);
        }
    }

    private static String client(Peer peer, String name) {
        return quoted(Path.of(peer.executable()).resolveSibling(name));
    }

    private static String quoted(Path path) {
        return "'" + path.toString().replace("'", "'\\''") + "'";
    }

    /// Keeps the median time of a line for the shell, without the writes that were left before it.
    private void time(String job, String program, int pairs, int times, String line) throws IOException {
        Tool.of("sync", "-f", servers.directory().toString()).run();
        double[] seconds = new double[times];
        for (int i = 0; i < times; i++) {
            long start = System.nanoTime();
            Tool.of("sh", "-c", "cd " + quoted(servers.directory()) + " && { " + line + "; } >output")
                    .run();
            seconds[i] = (System.nanoTime() - start) / 1e9;
        }
        Arrays.sort(seconds);
        rows.add(cell.with("job", job)
                .with("system", program)
                .with("pairs", pairs)
                .with("call_ms", seconds[times / 2] * 1000));
    }
}
