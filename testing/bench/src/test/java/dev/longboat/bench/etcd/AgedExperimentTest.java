package dev.longboat.bench.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.longboat.junit.EtcdExtension;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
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
        try (EtcdKvClient client = new EtcdKvClient(port)) {
            scene.load(client, keys, 0.001, _ -> {});
            for (AgedJob job : scene.jobs()) {
                try (AgedSeries series = new AgedSeries(port, job, keys)) {
                    assertThat(List.of(series.call(), series.call(), series.call()))
                            .containsOnly(true);
                    AgedSeries.Times times = series.finish();
                    assertThat(times.refusals()).isEmpty();
                    assertThat(times.later().count()).isEqualTo(2);
                    assertThat(times.writer().count()).isPositive();
                }
            }

            client.put(keys.key(keys.liveCount()), keys.value(0));

            assertThat(scene.jobs()).noneMatch(job -> job.run(client, keys, 0));
        }
    }

    @Test
    void allPages_areFollowed_andAnOldValueIsNoticed() {
        AgedKeys keys = new AgedKeys("/pages", 10_050, 8);
        try (EtcdKvClient client = new EtcdKvClient(port)) {
            AgedScene.OBJECTS.load(client, keys, 0.0001, _ -> {});
            assertThat(AgedJob.ALL_PAGES.run(client, keys, 0)).isTrue();

            client.put(client.range(keys.all()).getKvsList().getLast().getKey(), keys.value(10_050));

            assertThat(AgedJob.ALL_PAGES.run(client, keys, 0)).isFalse();
        }
    }

    @Test
    void refusal_hasNoTime_andMissesAnAim() {
        AgedSeries.Times times = times();
        try (EtcdKvClient client = new EtcdKvClient(port)) {
            times.later().measure(client, () -> client.put(ByteString.EMPTY, ByteString.EMPTY));
        }
        AgedReport report = new AgedReport();

        assertThat(report.addWarm("job", Map.of(AgedReport.LONGBOAT, times))).isEqualTo("job: Longboat - ms");
        assertThat(report.misses()).singleElement().asString().contains("refused", "key is not provided");
    }

    @Test
    void aims_holdUpToTheirBounds() {
        assertThat(misses(times(8, 8, 22), times(3, 3, 10), times(4))).isEmpty();
        assertThat(misses(times(9, 9, 22), times(3, 3, 10), times(5)))
                .singleElement()
                .asString()
                .contains("p50");
        assertThat(misses(times(8, 8, 23), times(3, 3, 10), times(4)))
                .singleElement()
                .asString()
                .contains("p95");
        assertThat(misses(times(8, 8, 22), times(3, 3, 10), times(3)))
                .singleElement()
                .asString()
                .contains("tenth");
    }

    private static List<String> misses(AgedSeries.Times ours, AgedSeries.Times etcd, AgedSeries.Times tenth) {
        AgedReport report = new AgedReport();
        report.addWarm("job", Map.of(AgedReport.LONGBOAT, ours, AgedReport.ETCD, etcd, AgedReport.TENTH, tenth));
        return report.misses();
    }

    private static AgedSeries.Times times(long... millis) {
        CallTimes calls = new CallTimes();
        Arrays.stream(millis).map(TimeUnit.MILLISECONDS::toNanos).forEach(calls::add);
        return new AgedSeries.Times(new CallTimes(), calls, new CallTimes());
    }
}
