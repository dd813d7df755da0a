package dev.longboat.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests that nobody else gets a port that was given out.
final class TestPortsTest {
    /// So many ports need several blocks.
    private static final int COUNT = 250;

    /// Prints ports, one on each line. It looks for them from the port of its argument on.
    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] arguments) {
            TestPorts ports = new TestPorts(Integer.parseInt(arguments[0]));
            Stream.generate(ports::next).limit(COUNT).forEach(System.out::println);
        }
    }

    @Test
    void twoProcessesThatBeginAtTheSamePort_getDifferentPorts() throws Exception {
        List<Integer> ours = Stream.generate(TestPorts::free).limit(COUNT).toList();
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherProcess.class.getName(),
                        "" + ours.getFirst())
                .start();
        List<Integer> theirs = other.inputReader().lines().map(Integer::valueOf).toList();

        assertThat(other.waitFor()).isZero();
        assertThat(ours).doesNotHaveDuplicates().allMatch(port -> port < 32_768, "not one that Linux gives out");
        assertThat(theirs).hasSize(COUNT).doesNotContainAnyElementsOf(ours);
    }

    @Test
    void portOnWhichAStrangerListens_isLeftOut() throws IOException {
        TestPorts ports = new TestPorts(0);
        int first = ports.next();
        try (ServerSocket stranger = new ServerSocket(first + 1, 1, InetAddress.getLoopbackAddress())) {
            assertThat(ports.next()).isNotIn(first, stranger.getLocalPort());
        }
    }
}
