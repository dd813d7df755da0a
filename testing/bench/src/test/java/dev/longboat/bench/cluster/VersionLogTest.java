package dev.longboat.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.bench.checking.Tally;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.MemoryServer;
import dev.longboat.client.TestClients;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that what a caller does to a sound store passes all checks, and that other bytes, a gap in
/// a watch and a node that differs do not.
final class VersionLogTest {
    private static final String KEY = VersionLog.PREFIX + "k";

    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = TestClients.connect(server.endpoint());
    private final Tally tally = new Tally();
    private final CallHistory history = new CallHistory(tally);
    private final ClusterClient caller = new ClusterClient("a client", client, history, tally);

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private VersionLog held() {
        return VersionLog.of(client, client.stat().revision());
    }

    @Test
    @Tag("ci")
    void callsAtASoundStore_passTheAudit() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 200; i++) {
            caller.act(random);
        }
        caller.put(Version.LONG_KEY);
        VersionLog held = held();
        assertThat(HistoryChecker.check(history.calls(), held.versions(), tally))
                .isGreaterThan(4);
        assertThat(tally.violations()).isEmpty();
        assertThat(history.takeFailures()).isEmpty();
        assertThat(held.versions()).hasSize((int) tally.writes());
        assertThat(held.isShownBy(client, client.stat().revision())).isTrue();
    }

    @Test
    void valueWithAWrongByte_belongsToNoWrite() {
        byte[] bytes = Version.value(KEY, 7).bytes();
        bytes[bytes.length - 1]++;
        client.put(Key.of(KEY), Version.value(KEY, 7));
        client.put(Key.of(KEY), Value.wrap(bytes));
        assertThat(held().versions()).extracting(Version::write).containsExactly(7L, Version.NO_WRITE);
    }

    @Test
    void chronicleThatLacksAVersion_differsFromTheStore() {
        caller.put(KEY);
        VersionLog behind = held();
        caller.put(KEY);
        held().expectSame(behind, "n2", tally);
        assertThat(tally.violations()).singleElement().asString().startsWith("n2 has nothing more in place of");
        assertThat(behind.isShownBy(client, client.stat().revision())).isFalse();
    }
}
