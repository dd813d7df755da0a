package dev.longboat.cli.contexts;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import org.jspecify.annotations.Nullable;

/// Holds the client's connection and reuses it for all lines of a shell. Confined to the main
/// thread.
public final class Connections implements AutoCloseable {
    private final Libraries libraries;
    private @Nullable Open open;

    private record Open(Servers servers, ClientOptions options, LongboatClient client) {}

    public Connections() {
        this(Libraries.onDemand());
    }

    public Connections(Libraries libraries) {
        this.libraries = libraries;
    }

    /// Must be called before a connection is made that this object does not hold.
    public void awaitLibraries() {
        libraries.await();
    }

    /// Returns a client for these servers, which this object closes. It is the previous client if
    /// the servers and the options are the same.
    public LongboatClient to(Servers servers, ClientOptions options) {
        Open known = open;
        if (known == null
                || !known.servers().equals(servers)
                || !known.options().equals(options)) {
            close();
            libraries.await();
            known = new Open(servers, options, LongboatClient.connectBriefly(servers.toString(), options));
            open = known;
        }
        return known.client();
    }

    @Override
    public void close() {
        if (open != null) {
            open.client().close();
            open = null;
        }
    }
}
