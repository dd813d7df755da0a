package dev.longboat.server.listen;

import dev.longboat.transport.ConnectionSlots;
import dev.longboat.transport.FirstBytes;
import dev.longboat.transport.SparseLog;
import dev.longboat.web.Entrance;
import io.netty.channel.Channel;
import java.util.Optional;

/// Gives connections of HTTP their places, and looks whether they speak TLS where they must. Safe
/// for concurrent use.
///
/// @param slots those of the connections on all ports
/// @param encrypted whether the port speaks TLS
record WebEntrance(ConnectionSlots slots, boolean encrypted, SparseLog log) implements Entrance {
    @Override
    public boolean admits(Channel connection) {
        Optional<String> full = slots.take(connection);
        full.ifPresent(why -> log.warn("a browser at " + connection.remoteAddress() + " was rejected: " + why));
        return full.isEmpty();
    }

    @Override
    public void prepare(Channel connection) {
        connection.pipeline().addFirst(new FirstBytes(encrypted, FirstBytes.Protocol.HTTP, log));
    }
}
