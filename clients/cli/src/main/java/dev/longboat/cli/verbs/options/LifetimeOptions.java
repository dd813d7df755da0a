package dev.longboat.cli.verbs.options;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Lifetime;
import dev.longboat.cli.process.TimeoutConverter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that limit how long a key lives after it is set. Confined to the main thread.
public final class LifetimeOptions {
    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "The key ends by itself after this time, such as 500ms, 30s, 5m, 2h or 7d.")
    private @Nullable String ttl;

    @Option(names = "--lease", paramLabel = "ID", description = "The key ends with this lease; see lbclient lease.")
    private @Nullable Long lease;

    /// Returns the options as the parser sets them for `--ttl`, or for none.
    public static LifetimeOptions ofTtl(@Nullable String ttl) {
        LifetimeOptions options = new LifetimeOptions();
        options.ttl = ttl;
        return options;
    }

    public Lifetime lifetime() {
        if (ttl == null) {
            return lease == null ? Lifetime.UNLIMITED : ofLease(lease);
        }
        refuseIf(lease != null, "give either --ttl or --lease, not both");
        return Lifetime.of(TimeoutConverter.time("--ttl", ttl));
    }

    /// Returns the lifetime that `--lease` means. The client would take a 0 for no end.
    public static Lifetime ofLease(long lease) {
        refuseIf(lease < 1, "--lease: a lease has an id from 1, not %d", lease);
        return Lifetime.ofLease(lease);
    }

    /// Returns the refusal of a lease that does not exist.
    public static InvalidRequestException missingLease(long lease) {
        return new InvalidRequestException(
                InvalidRequestException.Reason.LEASE_NOT_FOUND, "there is no lease " + lease);
    }
}
