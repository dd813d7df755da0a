package dev.longboat.cli.contexts;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/// Holds the client's connection and reuses it for all lines of a shell. Confined to the main
/// thread.
public final class Connections implements AutoCloseable {
    /// The loggers of gRPC and Netty, which would write failures with stack traces. They are turned
    /// off, because the program reports each failure itself. The field keeps them reachable: an
    /// unreachable logger loses its level.
    private final List<Logger> transport = List.of(Logger.getLogger("io.grpc"), Logger.getLogger("io.netty"));

    private @Nullable Open open;

    private record Open(Servers servers, ClientOptions options, LongboatClient client) {
        boolean is(Servers otherServers, ClientOptions otherOptions) {
            return servers.equals(otherServers) && options.equals(otherOptions);
        }
    }

    /// Also silences the transport for connections that this object does not hold.
    public Connections() {
        transport.forEach(logger -> logger.setLevel(Level.OFF));
    }

    /// Returns a client for these servers, which this object closes. It is the previous client if
    /// the servers and the options are the same.
    public LongboatClient to(Servers servers, ClientOptions options) {
        Open known = open;
        if (known == null || !known.is(servers, options)) {
            close();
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
