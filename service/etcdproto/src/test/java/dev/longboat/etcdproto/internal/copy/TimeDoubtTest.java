package dev.longboat.etcdproto.internal.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A time is judged by the records of `docs/formats/live-copy.md`. In these histories, revision N
/// is dated at second N, changes the key `/k`, and has a heartbeat if N is a multiple of ten.
final class TimeDoubtTest implements CopyRecords {
    private static final String EARLIER = "SERVER 1 heartbeat";
    private static final String RECORDING = "SERVER 2 records heartbeat";

    private final List<StoredKey> versions = new ArrayList<>();

    TimeDoubtTest() {
        for (int revision = 1; revision <= 100; revision++) {
            put("checkpoint", revision, "stage=following revision=7 events=0 cluster=a checked=1 version=" + revision);
            if (revision % 10 == 0) {
                put("heartbeat", revision, "");
            }
        }
    }

    private void put(String name, long revision, String text) {
        versions.add(new StoredKey(
                Sides.stateKey(name, ByteString.EMPTY),
                revision,
                1,
                1,
                0,
                1000 * revision,
                text.length(),
                ByteString.copyFromUtf8(text)));
    }

    @Override
    public List<StoredKey> folder(String name) {
        return versions.stream()
                .filter(it -> it.key().toStringUtf8().startsWith(name))
                .toList();
    }

    @Override
    public Optional<StoredKey> at(ByteString key, long revision) {
        return versions.reversed().stream()
                .filter(it -> it.key().equals(key) && it.revision() <= revision)
                .findFirst();
    }

    private Optional<String> judge(long second) {
        return TimeDoubt.of(this, ByteString.EMPTY, Instant.ofEpochSecond(second), second)
                .flatMap(doubt -> {
                    for (int revision = 1; revision <= 100; revision++) {
                        doubt.add(revision, "/k");
                    }
                    return doubt.judge();
                });
    }

    @Test
    void recordedOutage_refusesOnlyTheTimesWithinIt() {
        put("lock", 1, RECORDING);
        put("outage/42", 45, "from=35500 after=42 until=44 to=45000 later=field");

        assertThat(judge(35)).isEmpty();
        assertThatThrownBy(() -> judge(36))
                .isInstanceOf(EtcdException.class)
                .hasMessageContainingAll("42 is before the outage, and 44 is after it", ": 43 (/k), 44 (/k)");
        assertThat(judge(44)).isEmpty();
    }

    @Test
    void openOutage_reachesToTheNewestRevision() {
        put("lock", 1, RECORDING);
        put("outage/42", 43, "from=35500 after=42");

        assertThatThrownBy(() -> judge(80)).hasMessageContainingAll("80 is before", "100 is after", "90 (/k), ...");
    }

    @Test
    void historyOfAnEarlierRelease_namesTheChangesUpToTheHeartbeatThatProvesThem() {
        put("lock", 1, EARLIER);
        put("lock", 31, RECORDING);
        put("lock", 66, EARLIER);

        assertThat(judge(14)).contains("15 (/k), 16 (/k), 17 (/k), 18 (/k), 19 (/k), 20 (/k)");
        assertThat(judge(40)).isEmpty();
        assertThat(judge(64)).hasValueSatisfying(it -> assertThat(it).startsWith("65 (/k)"));
    }

    @Test
    void salvage_thatMayHaveLostAnOutage_leavesEarlierTimesInDoubt() {
        put("lock", 1, RECORDING);
        put("lost/50", 50, "some::");

        assertThat(judge(14)).isPresent();
        assertThat(judge(60)).isEmpty();
    }
}
