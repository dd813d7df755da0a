package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5BlockingClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.Installed;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import dev.longboat.testkit.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tries the line with a real Mosquitto, and with a broker that refuses.
final class BrokerConnectionTest {
    private static final byte GRANTED = 1;
    private static final byte QUOTA_EXCEEDED = (byte) 0x97;

    private final Semaphore heard = new Semaphore(0);
    private long millis;

    @TempDir
    Path folder;

    @Test
    @Tag("ci")
    void strangerWithLongMessages_makesNoSiteDeaf() throws Exception {
        BrokerOptions options =
                new BrokerOptions("127.0.0.1", TestPorts.free(), "longboat", Optional.empty(), Optional.empty());
        Process mosquitto = start(options.port(), "");
        try (BrokerConnection bergen =
                        BrokerConnection.open(options, "bergen", Optional.empty(), Listening.USUAL, _ -> {});
                BrokerConnection oslo = BrokerConnection.open(
                        options, "oslo", Optional.empty(), Listening.USUAL, _ -> heard.release())) {
            assertThat(isHeard(bergen, oslo)).isTrue();

            sendLongMessages(options, 20, 300_000);
            heard.drainPermits();

            assertThat(isHeard(bergen, oslo)).isTrue();

            for (int seconds = 0; seconds < 20; seconds++) { // Silence alone ends no connection.
                millis += 1000;
                oslo.watch(millis);
                var _ = heard.tryAcquire(200, TimeUnit.MILLISECONDS);
                assertThat(oslo.isOpen()).isTrue();
            }
        } finally {
            mosquitto.destroyForcibly().onExit().join();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void portThatClosesWithoutAnAnswer_mayExpectTls(boolean resets) throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                BrokerConnection bergen = BrokerConnection.open(
                        new BrokerOptions(
                                "127.0.0.1", port.getLocalPort(), "longboat", Optional.empty(), Optional.empty()),
                        "bergen",
                        Optional.empty(),
                        Listening.USUAL,
                        _ -> {})) {
            try (Socket first = port.accept()) {
                var _ = resets
                        ? first.getInputStream().read()
                        : first.getInputStream().read(new byte[1000]);
            }
            try (Socket _ = port.accept()) { // It has noted the failure before it tries again.
                assertThat(bergen.trouble().orElseThrow()).endsWith("use mqtts://");
            }
        }
    }

    /// Mosquitto 2.0.11 passes on a packet that is one byte longer than its receiver allows.
    @Test
    @Tag("ci")
    void strangerWhoseMessageEndsTheConnection_makesNoFragmentsShorter() throws Exception {
        BrokerOptions options =
                new BrokerOptions("127.0.0.1", TestPorts.free(), "longboat", Optional.empty(), Optional.empty());
        Process mosquitto = start(options.port(), "");
        try (BrokerConnection bergen =
                        BrokerConnection.open(options, "bergen", Optional.empty(), Listening.USUAL, _ -> {});
                BrokerConnection oslo = BrokerConnection.open(
                        options, "oslo", Optional.empty(), Listening.USUAL, _ -> heard.release())) {
            assertThat(isHeard(bergen, oslo)).isTrue();
            sendLongMessages(options, 1, 262_508);
            heard.drainPermits();
            assertThat(isHeard(bergen, oslo)).isTrue();

            Mqtt5BlockingClient reader = connect(options);
            try (Mqtt5BlockingClient.Mqtt5Publishes messages = reader.publishes(MqttGlobalPublishFilter.ALL)) {
                var _ = reader.subscribeWith()
                        .topicFilter("longboat/from/oslo/all/#")
                        .send();
                Optional<Mqtt5Publish> first = Optional.empty();
                while (first.isEmpty()) {
                    oslo.send(Optional.empty(), new byte[200_000]);
                    first = messages.receive(1, TimeUnit.SECONDS);
                }

                assertThat(first.get().getPayloadAsBytes().length).isEqualTo(200_000);
            }
            reader.disconnect();
        } finally {
            mosquitto.destroyForcibly().onExit().join();
        }
    }

    /// Each step takes longer than a tick, as when thousands of keys are to be tidied.
    @Test
    @Tag("ci")
    void siteWhoseOwnWorkIsSlow_takesMoreThanOneLetterInBetween() throws Exception {
        BrokerOptions options =
                new BrokerOptions("127.0.0.1", TestPorts.free(), "longboat", Optional.empty(), Optional.empty());
        Process mosquitto = start(options.port(), "");
        Slow slow = new Slow(new AtomicInteger());
        StorePorts ports = new StorePorts(new SimDisk(), Clock.system(), new SimRandomness(1), true);
        try (Store store = Store.open(ports, StoreOptions.tiny());
                SiteDriver oslo = SiteDriver.start(
                        store, new SiteOptions("oslo", Share.ALL, options, SiteOptions.HEARTBEAT_USUAL, slow));
                BrokerConnection stranger =
                        BrokerConnection.open(options, "stranger", Optional.empty(), Listening.USUAL, _ -> {})) {
            while (lettersOfStrangers(oslo) < 40) {
                if (lettersOfStrangers(oslo) == 0) {
                    slow.steps().set(0);
                }
                stranger.send(Optional.empty(), new byte[1]);
                var _ = heard.tryAcquire(10, TimeUnit.MILLISECONDS);
            }

            assertThat(slow.steps().get()).isLessThan(30);
        } finally {
            mosquitto.destroyForcibly().onExit().join();
        }
    }

    private static long lettersOfStrangers(SiteDriver site) {
        return site.status().strangers().stream().mapToLong(Stranger::letters).sum();
    }

    /// Makes each step of a site slow, and counts them.
    private record Slow(AtomicInteger steps) implements SiteOptions.Surroundings {
        @Override
        public boolean speaks() {
            return true;
        }

        @Override
        public boolean acceptsAnybody() {
            return false;
        }

        @Override
        public List<Introduction> exchange(Introduction own) {
            steps.incrementAndGet();
            var _ = new CompletableFuture<Boolean>()
                    .completeOnTimeout(true, UpdatePublisher.HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            return List.of();
        }
    }

    @Test
    @Tag("ci")
    void brokerThatConfirmsNothing_carriesLetters() throws Exception {
        BrokerOptions options =
                new BrokerOptions("127.0.0.1", TestPorts.free(), "longboat", Optional.empty(), Optional.empty());
        Process mosquitto = start(options.port(), "max_qos 0\n");
        try (BrokerConnection bergen =
                        BrokerConnection.open(options, "bergen", Optional.empty(), Listening.USUAL, _ -> {});
                BrokerConnection oslo = BrokerConnection.open(
                        options, "oslo", Optional.empty(), Listening.USUAL, _ -> heard.release())) {
            for (int envelopes = 0; envelopes < 30; envelopes++) {
                assertThat(isHeard(bergen, oslo)).isTrue();
                assertThat(oslo.trouble()).isEmpty();
            }
        } finally {
            mosquitto.destroyForcibly().onExit().join();
        }
    }

    @Test
    @Tag("ci")
    void subscriptionThatIsRefusedOnce_isAskedForAgain() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                BrokerConnection oslo = BrokerConnection.open(
                        new BrokerOptions(
                                "127.0.0.1", listener.getLocalPort(), "longboat", Optional.empty(), Optional.empty()),
                        "oslo",
                        Optional.empty(),
                        Listening.USUAL,
                        _ -> {})) {
            var _ = Thread.ofVirtual().start(() -> {
                answer(listener, QUOTA_EXCEEDED);
                answer(listener, GRANTED);
            });
            for (int seconds = 0; seconds < 150 && !oslo.isOpen(); seconds++) {
                millis += 1000;
                oslo.watch(millis);
                var _ = heard.tryAcquire(200, TimeUnit.MILLISECONDS);
            }

            assertThat(oslo.isOpen()).isTrue();
        }
    }

    @Test
    @Tag("ci")
    void firstLook_beforeTheSubscriptionIsGranted_findsNoDeafBroker() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                BrokerConnection oslo = BrokerConnection.open(
                        new BrokerOptions(
                                "127.0.0.1", listener.getLocalPort(), "longboat", Optional.empty(), Optional.empty()),
                        "oslo",
                        Optional.empty(),
                        Listening.USUAL,
                        _ -> {});
                Socket line = listener.accept()) {
            InputStream in = line.getInputStream();
            assertThat(in.read() >> 4).as("CONNECT").isEqualTo(1);
            var _ = ScriptedBroker.body(in);
            line.getOutputStream().write(new byte[] {0x20, 3, 0, 0, 0});
            assertThat(in.read() >> 4).as("SUBSCRIBE").isEqualTo(8);

            oslo.watch(TimeUnit.DAYS.toMillis(1));
            assertThat(oslo.trouble().orElse("")).doesNotContain("delivers nothing");
        }
    }

    /// Plays the broker for one connection.
    private static void answer(ServerSocket listener, byte subscribed) {
        try (Socket line = listener.accept()) {
            InputStream in = line.getInputStream();
            for (int type = in.read(); type >= 0; type = in.read()) {
                byte[] body = ScriptedBroker.body(in);
                byte[] answer = switch (type >> 4) {
                    case 1 -> new byte[] {0x20, 3, 0, 0, 0}; // CONNECT
                    case 8 ->
                        new byte[] {(byte) 0x90, 7, body[0], body[1], 0, subscribed, subscribed, subscribed, subscribed
                        };
                    case 12 -> new byte[] {(byte) 0xd0, 0}; // PINGREQ
                    default -> new byte[0];
                };
                line.getOutputStream().write(answer);
            }
        } catch (IOException _) {
            // The site has hung up, or the test is over.
        }
    }

    private Process start(int port, String settings) throws IOException {
        Path file = Files.writeString(
                folder.resolve("mosquitto.conf"), "listener " + port + " 127.0.0.1\nallow_anonymous true\n" + settings);
        return new ProcessBuilder(Installed.program("mosquitto", "mosquitto").toString(), "-c", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("mosquitto.log").toFile())
                .start();
    }

    private static Mqtt5BlockingClient connect(BrokerOptions options) {
        Mqtt5BlockingClient client = Mqtt5Client.builder()
                .serverHost(options.host())
                .serverPort(options.port())
                .buildBlocking();
        var _ = client.connect();
        return client;
    }

    private static void sendLongMessages(BrokerOptions options, int count, int bytes) {
        Mqtt5BlockingClient stranger = connect(options);
        for (int i = 0; i < count; i++) {
            var _ = stranger.publishWith()
                    .topic("longboat/from/stranger/all")
                    .qos(MqttQos.AT_LEAST_ONCE)
                    .payload(new byte[bytes])
                    .send();
        }
        stranger.disconnect();
    }

    /// Sends messages until one has arrived. Time runs five times as fast for the receiver.
    private boolean isHeard(BrokerConnection sender, BrokerConnection receiver) throws InterruptedException {
        for (int seconds = 0; seconds < 150; seconds++) {
            sender.send(Optional.empty(), new byte[1]);
            millis += 1000;
            receiver.watch(millis);
            if (heard.tryAcquire(200, TimeUnit.MILLISECONDS)) {
                return true;
            }
        }
        return false;
    }
}
