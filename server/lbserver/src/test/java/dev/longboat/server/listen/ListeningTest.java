package dev.longboat.server.listen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests that a free port stays free for the server that has chosen it.
final class ListeningTest {
    @Test
    void freePorts_areHeld_untilTheServerListensOnThem() throws Exception {
        Listening services = listening("0,0");
        Listening text = services.withPort(0);
        List<InetSocketAddress> sockets = List.of(
                services.sockets().getFirst(),
                services.sockets().getLast(),
                text.sockets().getFirst());
        assertThat(sockets).doesNotHaveDuplicates();
        for (InetSocketAddress socket : sockets) {
            assertThatThrownBy(() -> bind(socket)).isInstanceOf(BindException.class);
        }
        services.free().close();
        for (InetSocketAddress socket : sockets) {
            bind(socket);
        }
    }

    /// The configuration names every port, so there is none to choose.
    @Test
    void portThatTheConfigurationNames_isNeverChosen() throws Exception {
        Set<Integer> all = IntStream.range(1, 1 << 16).boxed().collect(Collectors.toSet());
        try (FreePorts free = new FreePorts(all)) {
            assertThatThrownBy(() -> free.choose(List.of(InetAddress.getLoopbackAddress())))
                    .isInstanceOf(BindException.class)
                    .hasMessageContaining("no port is free");
        }
    }

    private static Listening listening(String ports) throws Exception {
        Map<Setting, Given> given =
                Map.of(Setting.PORT, new Given(ports, "test"), Setting.LISTEN, new Given("127.0.0.1", "test"));
        return Listening.of(ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here()));
    }

    private static void bind(InetSocketAddress address) throws Exception {
        try (SocketChannel socket = SocketChannel.open()) {
            socket.bind(address);
        }
    }
}
