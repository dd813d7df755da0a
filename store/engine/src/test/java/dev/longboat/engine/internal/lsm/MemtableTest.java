package dev.longboat.engine.internal.lsm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Finds rows whether or not they are the newest of their keys. `Aa` and `BB` have the same hash.
final class MemtableTest {
    private final Memtable memtable = new Memtable(new SegmentPins().pin());

    private void put(String key, long revision) {
        Moment at = new Moment(revision, 0, revision, revision, 0, 0);
        memtable.add(bytes(key), new Change.Put(at, 1, 1, 0, new Stored.Inline(new byte[0])));
    }

    private Optional<Long> find(String key, long revision) throws IOException {
        return Optional.ofNullable(memtable.find(new Probe(bytes(key), revision, true)))
                .map(change -> change.at().revision());
    }

    private static byte[] bytes(String key) {
        return key.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void readFromBeforeTheLatestRow_findsTheOneBeforeIt() throws IOException {
        put("Aa", 2);
        put("Aa", 4);

        assertThat(find("Aa", 1)).isEmpty();
        assertThat(find("Aa", 3)).contains(2L);
        assertThat(find("Aa", 4)).contains(4L);
    }

    @Test
    void keysWithTheSameHash_areToldApart() throws IOException {
        put("Aa", 1);
        assertThat(find("BB", 2)).isEmpty();

        put("BB", 2);
        assertThat(find("Aa", 2)).contains(1L);
        assertThat(find("BB", 2)).contains(2L);
    }
}
