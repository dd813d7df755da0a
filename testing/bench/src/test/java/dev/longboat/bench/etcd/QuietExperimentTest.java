package dev.longboat.bench.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.junit.EtcdExtension;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The jobs of `lbbench quiet`, and its table.
@Tag("ci")
final class QuietExperimentTest {
    @RegisterExtension
    static final EtcdExtension SERVER = new EtcdExtension();

    @Test
    void jobs_acceptTheirKeys_andNoticeAnotherValue() {
        try (EtcdClient client = new EtcdClient(SERVER.endpoint().getPort())) {
            AgedScene.HOT.load(client, QuietExperiment.KEYS, 0);
            assertThat(QuietExperiment.Job.values()).allMatch(job -> job.run(client, 7));

            client.put(new AgedKeys("/quiet", 0, 0).key(7), ByteString.copyFromUtf8("another"));

            assertThat(QuietExperiment.Job.values()).noneMatch(job -> job.run(client, 7));
        }
    }

    @Test
    void table_hasAColumnForEachSystemAndSlice() {
        Rows figures = new Rows(List.of(
                row(60, "Longboat", "get", 3),
                row(60, "Longboat", "list", 8),
                row(60, "etcd", "get", 1),
                row(60, "etcd", "list", 4),
                row(120, "Longboat", "get", 1),
                row(120, "etcd", "get", 2)));

        assertThat(QuietExperiment.table(figures).markdown())
                .contains(
                        "| figure | Longboat, until 60 s | etcd, until 60 s | Longboat, until 120 s | etcd, until 120 s |",
                        "| server: get, median ms | 3.00 | 1.00 | 1.00 | 2.00 |");
    }

    private static Row row(int second, String system, String job, double millis) {
        return Row.EMPTY
                .with("layout", "server")
                .with("second", second)
                .with("system", system)
                .with("job", job)
                .with("p50_ms", millis);
    }
}
