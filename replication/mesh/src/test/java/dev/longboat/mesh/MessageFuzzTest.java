package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.FuzzCorpus;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Gives [MessageFuzz] its known inputs, and variations of them.
final class MessageFuzzTest {
    @Test
    void corpus_hasAValidPushRequestAndPage() {
        assertThat(FuzzCorpus.at(Path.of("src/test/resources/fuzz/MESSAGE")))
                .filteredOn(MessageFuzz::accepts)
                .map(input -> MessageCodec.decode(input).message().getClass().getSimpleName())
                .contains("Push", "PullRequest", "PullPage");
    }

    @Test
    void corpusAndItsNeighbours_areDecodedOrRefused() {
        Set<Boolean> outcomes = new HashSet<>();
        for (byte[] input : FuzzCorpus.neighbours(FuzzCorpus.at(Path.of("src/test/resources/fuzz/MESSAGE")), 500)) {
            outcomes.add(MessageFuzz.accepts(input));
        }
        assertThat(outcomes).contains(true, false);
    }
}
