package dev.longboat.transport;

import dev.longboat.access.Origin;
import io.netty.channel.Channel;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Counts the open connections of all ports, up to a limit. Another machine gets a quarter of them
/// at most, so that it cannot lock out everybody else. Safe for concurrent use.
public final class ConnectionSlots {
    private static final int SHARES = 4;

    private final int most;
    private final int mostOfOne;
    private final TlsHandshakes handshakes;
    private final AtomicInteger open = new AtomicInteger();
    private final Map<String, Integer> openOfOne = new ConcurrentHashMap<>();

    /// @param handshakes limits the handshakes of the connections that get a place
    public ConnectionSlots(int most, TlsHandshakes handshakes) {
        this.handshakes = handshakes;
        this.most = most;
        this.mostOfOne = Math.max(1, most / SHARES);
    }

    /// Gives a place to a connection until it is closed.
    ///
    /// @return why there is none; empty if it has got one
    public Optional<String> take(Channel connection) {
        if (open.incrementAndGet() > most) {
            open.decrementAndGet();
            return Optional.of("the server has its " + most + " connections (--connections-max) and takes no more");
        }
        Optional<String> machine = Optional.of(Origin.of(connection.remoteAddress()))
                .filter(from -> !from.isLocal())
                .map(Origin::machine);
        if (machine.isPresent() && openOfOne.merge(machine.get(), 1, Integer::sum) > mostOfOne) {
            giveBack(machine);
            return Optional.of("the server has " + mostOfOne
                    + " connections from this address, a quarter of --connections-max, and takes no more from there");
        }
        var _ = connection.closeFuture().addListener(_ -> giveBack(machine));
        handshakes.expect(connection);
        return Optional.empty();
    }

    private void giveBack(Optional<String> machine) {
        open.decrementAndGet();
        machine.ifPresent(from -> openOfOne.computeIfPresent(from, (_, count) -> count == 1 ? null : count - 1));
    }
}
