package dev.longboat.bench.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/// The options that say where the [Results] of an experiment go, and whether it goes on from
/// earlier ones. Confined to the main thread.
public final class ResultOptions {
    @Option(names = "--out", paramLabel = "DIR", description = "Where the results go (default ${DEFAULT-VALUE}).")
    private Path out = Path.of("target", "bench");

    @Option(names = "--resume", description = "Keep what was measured there before, and measure the rest.")
    private boolean resume;

    /// Returns the place for the results of an experiment. Its earlier results are removed unless
    /// `--resume` was given.
    public Results open(String experiment) throws IOException {
        Results results = new Results(Files.createDirectories(out));
        if (!resume) {
            results.forget(experiment);
        }
        return results;
    }
}
