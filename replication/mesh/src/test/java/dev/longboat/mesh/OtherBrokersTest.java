package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tries a site with what MQTT allows a broker to do, and Mosquitto does not do.
final class OtherBrokersTest {
    /// Where the body of a CONNECT has the low byte of the keep-alive.
    private static final int KEEP_ALIVE_OFFSET = 9;

    private final Semaphore heard = new Semaphore(0);
    private final ScriptedBroker played = new ScriptedBroker();
    private final BrokerConnection oslo = BrokerConnection.open(
            played.options(), "oslo", Optional.of("oslo1"), Listening.USUAL, _ -> heard.release());

    OtherBrokersTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        oslo.close();
        played.close();
    }

    @Test
    void site_givesItsClientId_andSubscribesToParentsWithoutOverlap() throws IOException {
        assertThat(ScriptedBroker.text(played.accept())).endsWith("oslo1");
        assertThat(ScriptedBroker.text(played.admit(1)).split("[^a-z/+#]+"))
                .filteredOn(part -> part.startsWith("longboat"))
                .containsExactly(
                        "longboat/from/+/all",
                        "longboat/from/+/all/+",
                        "longboat/from/+/to/oslo",
                        "longboat/from/+/to/oslo/+");
    }

    @ParameterizedTest
    @CsvSource({"0x84, speaks MQTT 5", "0x85, --mqtt-client-id", "0x86, login", "0x87, login", "0x89, keeps trying"})
    void refusal_getsTheAdviceForItsCode(String code, String advice) throws IOException {
        played.accept();
        played.send(0x20, 0, Integer.decode(code), 0);
        played.accept();

        assertThat(oslo.trouble().orElseThrow()).contains(advice);
    }

    @Test
    void nameWithADot_isHeard_whenTheBrokerTurnsItIntoASlash() throws Exception {
        Listening dotted = new Listening(true, Set.of(0, 1), UpdatePublisher.HEARTBEAT_MILLIS);
        try (ScriptedBroker splitting = new ScriptedBroker();
                BrokerConnection _ = BrokerConnection.open(
                        splitting.options(), "hub.example", Optional.empty(), dotted, _ -> heard.release())) {
            splitting.accept();
            splitting.admit(1);
            assertThat(ScriptedBroker.text(splitting.await(ScriptedBroker.SUBSCRIBE)))
                    .contains("from/+/+/all");

            splitting.publish("longboat/from/shop4/example/to/hub/example");
            heard.acquire();
        }
    }

    @Test
    void brokerOfMqtt3_isNamedAsSuch() throws IOException {
        played.accept();
        played.send(0x20, 0, 1);
        played.accept();

        assertThat(oslo.trouble().orElseThrow()).endsWith("sites need a broker that speaks MQTT 5");
    }

    @Test
    void messagesWithTheQosThatWasGranted_countAsHeard() throws Exception {
        played.accept();
        played.admit(0);
        await().until(() -> oslo.trouble().isEmpty());

        for (int seconds = 0; seconds < 40; seconds++) {
            played.publish("longboat/from/bergen/all");
            heard.acquire();
            oslo.watch(1000L * seconds);
            assertThat(oslo.isOpen()).isTrue();
        }
    }

    /// The broker sets a keep-alive of one second, and answers no ping.
    @Test
    @Tag("ci")
    void timeouts_makeTheNextConnectionsMorePatient() throws IOException {
        assertThat(played.accept()[KEEP_ALIVE_OFFSET]).isEqualTo((byte) 4);
        played.send(0x20, 0, 0, 3, 0x13, 0, 1);
        assertThat(played.accept()[KEEP_ALIVE_OFFSET]).isEqualTo((byte) 16);
        assertThat(oslo.trouble().orElseThrow()).endsWith("down or very slow");
        played.admit(1);
        played.send(0xe0, 0x8d, 0);
        assertThat(played.accept()[KEEP_ALIVE_OFFSET]).isEqualTo((byte) 64);
    }

    @Test
    void connectionThatHasLasted_makesTheNextOneImpatientAgain() {
        AdaptiveKeepAlive keepAlive = new AdaptiveKeepAlive();
        keepAlive.ended(1000, true);
        keepAlive.ended(1000, false);
        assertThat(keepAlive.deafMillis()).isGreaterThan(2 * 16_000);

        keepAlive.ended(3_600_000, true);

        assertThat(keepAlive.seconds()).isEqualTo(4);
    }

    @Test
    void renewedLogin_isUsedForLaterConnections() throws IOException {
        played.accept();
        BrokerOptions.Login login = new BrokerOptions.Login("oslo", "renewed");
        oslo.renew(new BrokerOptions("127.0.0.1", 1, "longboat", Optional.empty(), Optional.of(login)));
        played.send(0x20, 0, 0x86, 0);

        assertThat(ScriptedBroker.text(played.accept())).endsWith("renewed");
    }
}
