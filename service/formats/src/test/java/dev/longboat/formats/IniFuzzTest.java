package dev.longboat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.FuzzCorpus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Gives [IniFuzz] its known inputs, and variations of them.
final class IniFuzzTest {
    @Test
    void corpusAndItsNeighbours_areDecodedOrRefused() throws IOException {
        Set<Boolean> outcomes = new HashSet<>();
        for (byte[] input : FuzzCorpus.neighbours(FuzzCorpus.at(Path.of("src/test/resources/fuzz/INI")), 500)) {
            outcomes.add(IniFuzz.accepts(input));
        }
        assertThat(outcomes).contains(true, false);
    }
}
