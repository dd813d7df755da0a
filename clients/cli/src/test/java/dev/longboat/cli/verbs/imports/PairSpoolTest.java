package dev.longboat.cli.verbs.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.formats.Pair;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A spool with little memory behaves as one does for a very large file.
final class PairSpoolTest {
    private static void fill(PairSpool spool) throws IOException {
        for (int line = 1; line <= 500; line++) {
            spool.accept(new Pair(("k" + line).getBytes(UTF_8), new byte[line], line));
        }
    }

    @Test
    void pairsBeyondTheMemory_comeBackInTheirOrder() throws IOException {
        try (PairSpool spool = new PairSpool(1000, 10_000)) {
            fill(spool);
            spool.requireDistinctKeys();
            List<String> pairs = new ArrayList<>();
            spool.replay(spool.count(), pair -> pairs.add(new String(pair.key(), UTF_8) + " " + pair.value().length));
            assertThat(pairs)
                    .isEqualTo(IntStream.rangeClosed(1, 500)
                            .mapToObj(i -> "k" + i + " " + i)
                            .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 77, 500})
    void keyThatComesTwice_isFoundInAnyPart(int line) throws IOException {
        try (PairSpool spool = new PairSpool(1000, 10_000)) {
            fill(spool);
            spool.accept(new Pair(("k" + line).getBytes(UTF_8), new byte[0], 501));
            assertThatThrownBy(spool::requireDistinctKeys)
                    .hasMessage(
                            "line 501: the key 'k%d' is in line %d too; --lists keeps all its values, and --last-wins takes the later one",
                            line, line);
        }
    }
}
