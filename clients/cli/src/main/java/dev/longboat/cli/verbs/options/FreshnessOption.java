package dev.longboat.cli.verbs.options;

import dev.longboat.api.Freshness;
import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import picocli.CommandLine.Option;

/// The option that lets a node of a cluster answer a read without asking the leader. Confined to
/// the main thread.
public final class FreshnessOption {
    @Option(
            names = "--fresh",
            paramLabel = "HOW",
            description = "How fresh the answer of a cluster must be: newest (default), at most as old as a time such"
                    + " as 500ms or 5s, or at least at a revision such as r42.")
    private String how = "newest";

    public boolean isNewest() {
        return how.equalsIgnoreCase("newest");
    }

    /// Returns the call with a client that reads as the option says.
    public Call apply(Call call) {
        return call.reading(freshness());
    }

    private Freshness freshness() {
        if (isNewest()) {
            return Freshness.NEWEST;
        }
        if (how.matches("[rR]\\d{1,18}")) {
            return Freshness.atLeast(Long.parseLong(how.substring(1)));
        }
        // A bare number might be meant as a revision.
        return Freshness.within(TimeoutConverter.withUnit("--fresh", how)
                .orElseThrow(() -> new UsageException(
                        "--fresh: '%s' is not newest, a time such as 5s, or a revision such as r42", how)));
    }
}
