package dev.longboat.bench.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.bench.Launcher;
import dev.longboat.bench.LbBench;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.junit.EtcdExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The scenes and jobs of `lbbench aged` at a small size, and how their figures are judged.
@Tag("ci")
final class AgedExperimentTest {
    @RegisterExtension
    static final EtcdExtension SERVER = new EtcdExtension();

    private final int port = SERVER.endpoint().getPort();

    @ParameterizedTest
    @EnumSource
    void jobs_acceptTheirScene_andNoticeAKeyThatShouldBeDead(AgedScene scene) {
        AgedKeys keys = scene.keys("/scenes/", 600);
        try (EtcdClient client = new EtcdClient(port)) {
            scene.load(client, keys, 0.001);
            for (AgedJob job : scene.jobs()) {
                try (AgedSeries series = new AgedSeries(port, job, keys)) {
                    series.call();
                    Row times = series.finish();
                    assertThat(List.of("first_ms", "p50_ms", "writer_max_ms")).allMatch(name -> times.number(name) > 0);
                }
            }

            client.put(keys.key(keys.liveCount()), keys.value(0));

            assertThat(scene.jobs()).noneMatch(job -> job.run(client, keys, 0));
        }
    }

    @Test
    void allPages_areFollowed_andAnOldValueIsNoticed() {
        AgedKeys keys = new AgedKeys("/pages", 10_050, 8);
        try (EtcdClient client = new EtcdClient(port)) {
            AgedScene.OBJECTS.load(client, keys, 0.0001);
            assertThat(AgedJob.ALL_PAGES.run(client, keys, 0)).isTrue();

            client.put(client.range(keys.all()).getKvsList().getLast().getKey(), keys.value(10_050));

            assertThat(AgedJob.ALL_PAGES.run(client, keys, 0)).isFalse();
        }
    }

    @Test
    void wrongResponse_endsTheRun() {
        try (EtcdClient client = new EtcdClient(port)) {
            AgedKeys neverWritten = new AgedKeys("/none", 1, 8);
            assertThatThrownBy(() -> client.nanosOf("list", () -> AgedJob.LIST.run(client, neverWritten, 0)))
                    .hasMessageContaining("wrong response");
        }
    }

    @Test
    void aims_holdUpToTheirBounds() {
        assertThat(misses(times(8, 22), times(3, 10), times(4, 4))).isEmpty();
        assertThat(misses(times(9, 22), times(3, 10), times(5, 5)))
                .singleElement()
                .asString()
                .contains("p50");
        assertThat(misses(times(8, 23), times(3, 10), times(4, 4)))
                .singleElement()
                .asString()
                .contains("p95");
        assertThat(misses(times(8, 22), times(3, 10), times(3, 3)))
                .singleElement()
                .asString()
                .contains("tenth");
    }

    @Test
    void systemThatIsLeftOut_setsNoAim() {
        Row ours = times(900, 900).with("system", AgedExperiment.LONGBOAT);

        assertThat(AgedExperiment.misses(new Rows(List.of(ours)))).isEmpty();
    }

    @Test
    void without_leavesOutItsParts(@TempDir Path directory) throws IOException {
        String line = "aged --scenes=lock --days=0.001 --seconds=0 --warm-up=0 --out=" + directory + " --without=";
        try (Launcher launcher = new Launcher(directory)) {
            assertThat(LbBench.program().execute((line + "lock").split(" "))).isEqualTo(2);
            assertThat(LbBench.program().execute((line + "etcd,tenth,restart").split(" ")))
                    .isZero();

            assertThat(launcher.starts()).hasSize(1);
        }
        assertThat(new Results(directory).rows(Sheet.AGED))
                .map(row -> row.text("system") + " " + row.text("phase"))
                .containsExactly("Longboat warm");
    }

    private static List<String> misses(Row ours, Row etcd, Row tenth) {
        return AgedExperiment.misses(new Rows(List.of(
                ours.with("system", AgedExperiment.LONGBOAT),
                etcd.with("system", AgedExperiment.ETCD),
                tenth.with("system", AgedExperiment.TENTH))));
    }

    private static Row times(int median, int p95) {
        return Row.EMPTY.with("job", "job").with("p50_ms", median).with("p95_ms", p95);
    }
}
