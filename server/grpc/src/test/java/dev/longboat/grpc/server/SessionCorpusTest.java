package dev.longboat.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.FuzzCorpus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Runs [SessionFuzz] again with inputs that fuzzers found worth keeping, and with inputs near
/// them.
final class SessionCorpusTest {
    @Test
    void corpus_isReadOrRefused() {
        List<byte[]> corpus = FuzzCorpus.at(Path.of("src/test/resources/fuzz/SESSION"));
        assertThat(corpus).isNotEmpty();
        FuzzCorpus.neighbours(corpus, 4_000).forEach(SessionFuzz::fuzzerTestOneInput);
    }
}
