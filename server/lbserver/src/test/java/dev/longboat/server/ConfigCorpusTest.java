package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.FuzzCorpus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Gives [ConfigFuzz] the inputs that fuzzers have found worth keeping, and similar ones.
final class ConfigCorpusTest {
    @Test
    @Tag("ci")
    void corpus_isReadOrRefused() {
        List<byte[]> corpus = FuzzCorpus.at(Path.of("src/test/resources/fuzz/CONFIG"));
        assertThat(corpus).isNotEmpty();
        FuzzCorpus.neighbours(corpus, 4_000).forEach(ConfigFuzz::fuzzerTestOneInput);
    }
}
