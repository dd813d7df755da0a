package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.Effort;
import dev.longboat.testkit.FuzzCorpus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Gives each decoder the inputs that fuzzers have found worth keeping, also cut at every length
/// and with every byte changed. Each input must be decoded or refused (Q1). `make fuzz` tries more
/// of them.
final class FuzzCorpusTest {
    @ParameterizedTest
    @EnumSource
    void corpus_isDecodedOrRefused(FuzzTarget target) {
        List<byte[]> corpus = FuzzCorpus.at(Path.of("src/test/resources/fuzz", target.name()));
        assertThat(corpus).isNotEmpty();
        FuzzCorpus.neighbours(corpus, Effort.of(500, 4_000)).forEach(target::eat);
    }
}
