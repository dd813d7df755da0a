package dev.longboat.classic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.FuzzCorpus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Runs [TextFuzz] again with inputs that fuzzers found worth keeping, and with inputs near them.
final class TextCorpusTest {
    @Test
    void corpus_isReadOrRefused() {
        List<byte[]> corpus = FuzzCorpus.at(Path.of("src/test/resources/fuzz/TEXT"));
        assertThat(corpus).isNotEmpty();
        FuzzCorpus.neighbours(corpus, 4_000).forEach(TextFuzz::fuzzerTestOneInput);
    }
}
