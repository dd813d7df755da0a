package dev.longboat.bench.load;

import dev.longboat.client.ClientOptions;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Door;
import dev.longboat.rig.LongboatConnection;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Stores many pairs in a running server, to try how it works with them, and may read some.
/// Confined to the main thread.
@Command(
        name = "fill",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Stores many pairs durably in a server that runs, and may read some of them.")
public final class Fill implements Callable<Integer> {
    private static final int WINDOW = 4096;

    @Parameters(paramLabel = "HOST:PORT", description = "Where the server listens.")
    private String endpoint = "";

    @Option(names = "--pairs", paramLabel = "N", description = "How many (default ${DEFAULT-VALUE}).")
    private long pairs = 100_000;

    @Option(names = "--key-bytes", paramLabel = "N", description = "Length of a key (default ${DEFAULT-VALUE}).")
    private int keyBytes = 128;

    @Option(names = "--value-bytes", paramLabel = "SIZE", description = "Length of a value (default ${DEFAULT-VALUE}).")
    private String valueBytes = "100";

    @Option(names = "--prefix", paramLabel = "TEXT", description = "What every key starts with (default fill/).")
    private String prefix = "fill/";

    @Option(
            names = "--gets",
            paramLabel = "N",
            description = "Then read and check this many, a call for each (default ${DEFAULT-VALUE}).")
    private long gets = 0;

    @Override
    public Integer call() throws Exception {
        Dataset dataset = new Dataset(prefix, pairs, keyBytes, Math.toIntExact(Bytes.parse(valueBytes)));
        store(dataset, endpoint);
        try (Connection connection = LongboatConnection.calls(endpoint, ClientOptions.DEFAULTS)) {
            for (long turn = 0; turn < gets; turn++) {
                Pair pair = dataset.pick(0, turn);
                pair.check(connection.read(pair.key()).join());
            }
        }
        return 0;
    }

    /// Stores all pairs of a dataset durably, through one session.
    public static void store(Dataset dataset, String endpoint) throws IOException {
        Deque<CompletableFuture<Answer>> underWay = new ArrayDeque<>();
        LiveLine line = LiveLine.here();
        line.begin("loading");
        try (Connection connection = Door.SESSION.open(endpoint, WINDOW)) {
            for (long i = 0; i < dataset.pairs() || !underWay.isEmpty(); i++) {
                if (i < dataset.pairs()) {
                    underWay.add(connection.write(List.of(dataset.pair(i).change())));
                    line.show(i, dataset.pairs());
                }
                if (i >= dataset.pairs() || underWay.size() == WINDOW) {
                    Answer answer = underWay.remove().join();
                    if (!(answer instanceof Answer.Done)) {
                        throw new IOException("a write is answered with " + answer);
                    }
                }
            }
        }
        line.end();
    }
}
