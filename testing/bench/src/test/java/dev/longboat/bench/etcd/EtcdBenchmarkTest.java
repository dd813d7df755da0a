package dev.longboat.bench.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class EtcdBenchmarkTest {
    @Test
    void rate_ofWatches_isThatOfTheEvents() throws IOException {
        assertThat(EtcdBenchmark.rate("""
                Watch creation summary:
                  Requests/sec:\t12.5000
                Watch events received summary:
                  Requests/sec:\t8000.2500
                """)).isEqualTo(8000.25);
    }

    @Test
    void rate_withFailedRequests_isRefused() {
        assertThatIOException().isThrownBy(() -> EtcdBenchmark.rate("""
                  Requests/sec:\t9000.0000
                Error distribution:
                  [3]\tetcdserver: too many requests
                """)).withMessageContaining("too many requests");
    }
}
