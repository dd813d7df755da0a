package dev.longboat.access;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// From where a caller comes. Immutable.
///
/// @param address their address, for people to read
/// @param machine what stands for their machine, however many addresses that has; empty for the
///     machine of the server
public record Origin(String address, String machine) {
    /// The first half of an IPv6 address. It stands for a network, in which one machine can have as
    /// many addresses as it likes.
    private static final int NETWORK_BYTES = 8;

    /// Returns the origin of a connection. The port does not matter, because each connection has
    /// another one.
    public static Origin of(@Nullable SocketAddress remote) {
        if (!(remote instanceof InetSocketAddress internet) || internet.getAddress() == null) {
            return new Origin(String.valueOf(remote), "");
        }
        InetAddress host = internet.getAddress();
        byte[] bytes = host.getAddress();
        String network = HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, NETWORK_BYTES));
        return new Origin(host.getHostAddress(), host.isLoopbackAddress() ? "" : network);
    }

    /// Whether the caller is on the machine of the server.
    public boolean isLocal() {
        return machine.isEmpty();
    }
}
