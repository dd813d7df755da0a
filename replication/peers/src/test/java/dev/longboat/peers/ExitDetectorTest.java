package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.proto.v1.NodeState;
import java.io.Closeable;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Real connections tell a dead leader from a living one. The clocks stand still, so no election
/// comes from a timeout.
@Tag("ci")
final class ExitDetectorTest extends MemberFixture {
    private Member stopClocksUnderLeader(List<Member> members) {
        members.forEach(member -> awaitVerdict(member, "Healthy. One more node may fail."));
        stoppedNanos = OptionalLong.of(System.nanoTime());
        return members.stream().filter(ExitDetectorTest::leads).findAny().orElseThrow();
    }

    private static boolean leads(Member member) {
        return member.here().getRole() == NodeState.Role.LEADER;
    }

    @Test
    void leaderWhosePortIsClosed_isReplacedWithoutATimeout() throws IOException {
        List<Member> three = three();
        Member leader = stopClocksUnderLeader(three);
        long term = leader.here().getTerm();

        leader.close();

        await(() ->
                three.stream().anyMatch(member -> leads(member) && member.here().getTerm() == term + 1));
    }

    @Test
    void leaderWhoseProxyIsDown_stays() throws Exception {
        List<Member> three = new ArrayList<>();
        List<PortProxy> proxies = new ArrayList<>();
        try {
            for (String name : List.of("n1", "n2", "n3")) {
                Address inner = Samples.freeAddress();
                three.add(open(
                        name,
                        new Entrance.Listed(name, plan, false),
                        Optional.empty(),
                        PeerOptions.DEFAULTS.withListenAddress(inner)));
                proxies.add(new PortProxy(three.getLast().address(), inner));
            }
            Member leader = stopClocksUnderLeader(three);
            long term = leader.here().getTerm();

            proxies.get(three.indexOf(leader)).close();
            for (int i = 0; i < 3; i++) { // Each status makes a member dial the closed port again.
                three.forEach(member -> member.status().join());
            }

            assertThat(three).allMatch(member -> member.here().getTerm() == term);
        } finally {
            for (PortProxy proxy : proxies) {
                proxy.close();
            }
        }
    }

    /// Passes the connections to one address on to another. Safe for concurrent use.
    private static final class PortProxy implements Closeable {
        private final ServerSocket port = new ServerSocket();
        private final List<Socket> sockets = new CopyOnWriteArrayList<>();

        PortProxy(Address outer, Address inner) throws IOException {
            port.bind(outer.resolve());
            Thread.startVirtualThread(() -> accept(inner));
        }

        private void accept(Address inner) {
            try {
                while (true) {
                    Socket near = port.accept();
                    Socket far = new Socket();
                    sockets.addAll(List.of(near, far));
                    far.connect(inner.resolve());
                    Thread.startVirtualThread(() -> carry(near, far));
                    Thread.startVirtualThread(() -> carry(far, near));
                }
            } catch (IOException _) {
                // The proxy has been closed.
            }
        }

        private static void carry(Socket from, Socket to) {
            try (to) {
                from.getInputStream().transferTo(to.getOutputStream());
            } catch (IOException _) {
                // One end is gone.
            }
        }

        @Override
        public void close() throws IOException {
            port.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
