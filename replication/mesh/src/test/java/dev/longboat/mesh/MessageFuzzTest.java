package dev.longboat.mesh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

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

    @Test
    void shareWithHalfACharacter_isRefused() {
        String push = FuzzCorpus.at(Path.of("src/test/resources/fuzz/MESSAGE")).stream()
                .filter(MessageFuzz::accepts)
                .map(input -> new String(input, UTF_8))
                .filter(text -> text.contains("\"share\":[\""))
                .findFirst()
                .orElseThrow();
        byte[] half = push.replace("\"share\":[\"", "\"share\":[\"\\ud83d").getBytes(UTF_8);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> MessageCodec.decode(half))
                .withMessageContaining("half of a surrogate pair");
    }
}
